"""Applies faults to a running cluster, one at a time or from a chaos experiment.

`dispatch.py` takes a verb and a target, and returns a message. Most faults only change rows (`core.simulator.faults`).
The other modules here implement the faults that need work in the event loop, such as draining a node or dropping a watch
event.

Start with: `dispatch.py`.
"""
