"""Turns a cluster and its history into manifests and a script, for links, labs, drills and demos.

    starts, recording, demos   the entry points: the start of an exercise, a recorded step, and a whole demo
    capture, user_objects      the objects of a start, with the fields that their users wrote
    original, history          read the cluster, its writes and its faults
    writes, faults             a write or a fault as a command
    timeline                   the order of the commands, and the waits between them

Start with: `starts.py`.
"""
