"""Keeps what a learner did in place of the cluster or the simulator from earning points.

override    one such change, and how to undo it
statuses    statuses, endpoints and Pods that a controller should have written
simulation  image descriptions, replaced images and the simulator's annotations
protection  finds all of them in the copy that a check runs on, and undoes them

Start with: `protection.py`.
"""
