"""Lets a worker that runs the processes of many clusters run them in longer batches.

A wake-up, its transaction and the dashboard's update cost more than a request between two Pods. Processes run in order of
virtual time, so a longer batch changes when their logs and counts appear, and not what they say.
"""

from collections import OrderedDict
from time import thread_time

from core.kubernetes.runtime.tasks import Tasks
from core.linux.kernel.clock import SECOND
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.models.store import store

FEW = 10  # active clusters, up to which no batch is longer
SECONDS_PER_CLUSTER, SECONDS_MAX = 0.05, 2.0  # of a batch, in wall time
ACTIVE_FOR = 10.0  # wall seconds after a cluster's processes have run
STARTING_FOR = 5.0  # virtual seconds after a container's start


class ActiveClusters:
    """The clusters whose processes have run recently."""

    def __init__(self) -> None:
        self._ran_at: OrderedDict[int, float] = OrderedDict()

    def add(self, cluster_id: int, wall: float) -> None:
        """Record that a cluster's processes have run."""
        self._ran_at[cluster_id] = wall
        self._ran_at.move_to_end(cluster_id)

    def batch_seconds(self, wall: float) -> float:
        """Return the wall seconds for which processes can wait."""
        while self._ran_at and abs(wall - next(iter(self._ran_at.values()))) > ACTIVE_FOR:
            self._ran_at.popitem(last=False)
        return min(max(len(self._ran_at) - FEW, 0) * SECONDS_PER_CLUSTER, SECONDS_MAX)


active_clusters = ActiveClusters()  # of this worker


class ProcessBatches:
    """Postpones the processes and the steady load of one cluster."""

    def __init__(self, cluster_id: int, tasks: Tasks) -> None:
        self._cluster_id, self._tasks = cluster_id, tasks
        self._work_done = 0
        self._is_postponed = False

    def postpone(self, due: float, now: float, speed: float, wall: float) -> float:
        """Return the virtual time at which to run the kernel, whose next work is `due`."""
        kernel = self._tasks.kernel
        if kernel.work_done != self._work_done:
            self._work_done = kernel.work_done
            active_clusters.add(self._cluster_id, wall)
        end = now + active_clusters.batch_seconds(wall) * min(speed, 1.0)
        if end <= due:
            return due
        self._is_postponed = True
        urgent = (time for time, task, process in kernel.due_before(end) if self._is_urgent(task, process))
        return max(due, min(urgent, default=end))

    def catch_up(self, now: float, cpu_seconds: float) -> None:
        """Run what was postponed. Call this before a change reaches the network, so that it affects no earlier request."""
        if not self._is_postponed:
            return
        self._is_postponed = False
        deadline = thread_time() + cpu_seconds
        self._tasks.kernel.run(now, store.releasing(lambda: thread_time() > deadline))

    def _is_urgent(self, task: Task, process: Process) -> bool:
        """A node's own processes, probes, and containers that start or stop run on time."""
        container = self._tasks.disks[task.pod.node].containers.get(task.id)
        if container is None or (process.hidden and not process.is_thread):
            return True
        age = self._tasks.kernel.now / SECOND - (container.started_at or 0.0)
        return container.kills_at is not None or age < STARTING_FOR
