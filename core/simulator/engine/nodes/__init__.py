"""Stores the state of simulated nodes: their disks, the contents of their volumes, and their cloud machines.

These modules load rows into the plain objects of `core.kubernetes.runtime` and `core.kubernetes.cloud`, and save what
changed.

Start with: `disks.py`.
"""
