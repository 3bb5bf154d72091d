"""kube-scheduler, which assigns pending Pods to nodes.

It consists of a queue, a cache and a framework of plugins. `schedule_one.py` is one scheduling cycle: filter, score and
select. `scheduler.py` binds the Pod to the selected node.

Upstream: `pkg/scheduler`. Ours has only the default profile, and no extenders. It evaluates nodes sequentially, and
breaks ties by round robin instead of at random, so that a run is reproducible.

Start with: `schedule_one.py`.
"""

from core.kubernetes.client import Reconciler
from core.kubernetes.scheduler.leaderelection import SchedulerLease
from core.kubernetes.scheduler.scheduler import Scheduler

LOOPS: tuple[type[Reconciler], ...] = (Scheduler, SchedulerLease)
"""The control loops of the component `scheduler`."""
