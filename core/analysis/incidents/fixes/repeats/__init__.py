"""Repeats the last call that a user typed on a copy of the cluster.

Only the call is repeated, and not the command line that made it. `model.py` collects what the journal has recorded,
`origins.py` finds the Pods that take the place of replaced or deleted ones, `transports.py` sends one message, and
`sending.py` judges the call.

Start with: `sending.py`.
"""
