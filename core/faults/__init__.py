"""What can be broken, and how; what can join and leave: the one out-of-band door, open while the cluster's API is down.

`act(cluster, verb, target, peer)` is the only entry; `VERBS` and `targets` say what there is. May import: `etcd`,
`journal`, `kube`, `language`, `models`. Start with: `verbs.py`.
"""

from core.faults.acts import NothingToDo
from core.faults.verbs import ELECTING, VERBS, Done, UnknownTarget, act, targets

__all__ = ["ELECTING", "VERBS", "Done", "NothingToDo", "UnknownTarget", "act", "targets"]
