"""The part of systemd that runs a node's two units, the kubelet and containerd.

`unit_files.py` reads a unit's definition, `manager.py` starts, stops and restarts it, and `status.py` describes it.
`core.simulator.engine.nodes.systemd` keeps the units' `Component` rows in step.

Start with: `manager.py`.
"""
