"""kube-scheduler, which assigns pending Pods to nodes.

It consists of a queue, a cache and a framework of plugins. `scheduling.py` is one scheduling cycle: filter, score and
select. `scheduler.py` binds the Pod to the selected node.

Start with: `scheduling.py`.
"""

from core.kubernetes.client import Reconciler
from core.kubernetes.scheduler.leaderelection import SchedulerLease
from core.kubernetes.scheduler.scheduler import Scheduler

LOOPS: tuple[type[Reconciler], ...] = (Scheduler, SchedulerLease)
"""The control loops of the component `scheduler`."""
