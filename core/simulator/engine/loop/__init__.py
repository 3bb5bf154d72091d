"""The discrete-event loop that runs a cluster's control loops in virtual time, and the controls of its clock.

A `Host` holds what one process has in memory for a cluster. A `Driver` runs the host's ready reconciliations and due
timers, commits their writes, and returns the time of the next timer.

Upstream: the nearest counterpart is controller-runtime's `pkg/manager`, which starts shared caches, leader election and
controllers. There, each controller has its own goroutines. Here, the loops of all components are coroutines in one
thread, and their API requests go in batches, so a run with a manual clock is deterministic.

Start with: `drive.py`.
"""
