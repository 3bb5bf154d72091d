"""Runs the Kubernetes components in virtual time, injects faults, and manages an instance's processes.

Start with: `engine/loop/drive.py`.
"""
