"""The kubelet: registers its node, keeps its Lease, runs the pods bound to it through the container runtime, and reports.

Two control loops a node: `podworker` (the pods) and `heartbeat` (the Node and its Lease). What is done for a pod is in
`pod/`: a look, rules, actions, and their performance. Around it pure modules, one idea each: `admission` (does it fit),
`backoff`, `prober`, `environment`, `node`; and what others ask of a kubelet, `serving` (logs) and `inspection`. May import:
`client`, `journal`, `kube`, `language`, `network`, `runtime`. Start with: `podworker.py`.
"""

from core.client import Reconciler
from core.kubelet.heartbeat import NodeHeartbeat
from core.kubelet.podworker import PodWorkers

LOOPS: tuple[type[Reconciler], ...] = (PodWorkers, NodeHeartbeat)

__all__ = ["LOOPS", "NodeHeartbeat", "PodWorkers"]
