"""Injects faults, recovers from them, and adds or removes etcd members and nodes.

`act(cluster, verb, target, peer)` applies a verb. It bypasses the Kubernetes API, so it works while that API
is down. `VERBS` and `targets` list the valid arguments. `pods.py` injects the faults of an experiment into several Pods.

Start with: `verbs.py`.
"""

from core.simulator.faults.acts import NothingToDo
from core.simulator.faults.target_kinds import ELECTING, UnknownTarget, targets
from core.simulator.faults.verbs import VERBS, Done, act

__all__ = ["ELECTING", "VERBS", "Done", "NothingToDo", "UnknownTarget", "act", "targets"]
