"""The discrete-event loop that runs a cluster's control loops in virtual time, and the controls of its clock.

A `Host` holds what one process has in memory for a cluster. A `Driver` runs the host's ready reconciliations and due
timers, commits their writes, and returns the time of the next timer.

Start with: `drive.py`.
"""
