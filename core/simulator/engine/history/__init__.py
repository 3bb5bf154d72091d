"""Earlier states of a cluster: checkpoints, rewinding, forks, retention, and export to a file.

`past.py` reads the state at an earlier time, and `rewind.py` turns that state into a checkpoint. `forks.py` creates or
resets a cluster from a checkpoint. `checkpoints.py` and `retention.py` decide what is saved, and for how long.

Start with: `checkpoints.py`.
"""
