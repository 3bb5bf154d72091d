"""Runs clusters in virtual time, and manages their lifecycle and history.

The engine is a library. It takes a cluster's rows and a clock, runs the components that have work to do, and commits
their writes. `core.simulator.processes` decides which process calls it, and when. Only these two packages read the wall
clock.

Each subpackage imports only those listed after it:

- `analysis`: impact reports, estimates and scheduling previews
- `creation`: creating and deleting clusters
- `loop`: the discrete-event loop, and the controls of the clock
- `host_calls`: what programs such as `systemctl` and `etcdctl` ask of the engine
- `injection`: faults and chaos experiments
- `history`: checkpoints, forks, past states and cluster files
- `lifecycle`: the status of clusters, and copying and suspending them
- `nodes`: the stored state of nodes

Start with: `loop/drive.py`.
"""
