"""The `kill` fault for Pods: the driver of the nodes kills the processes that a fault's row names.

As with `kill -9` on a real node, the API server learns of it only from the kubelet's next status update.
"""

from collections.abc import Callable, Mapping

from core.journal.events import Effect, Intervened
from core.journal.events.base import JournalEvent
from core.journal.fault_verbs import KILLED
from core.kubernetes.client import Informers
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.cri import kill_pod
from core.kubernetes.runtime.tasks import Tasks
from core.lib.impairments import Settings
from core.lib.kube.objects import Key
from core.lib.kube.pods import runtime_uid
from core.lib.language import noted
from core.models import KILL_POD, Fault
from core.simulator.faults.wordings import KILLS

PREFIX = "pod/"


def carry_out(
    cluster_id: int,
    now: float,
    informers: Informers,
    disks: Mapping[str, Disk],
    tasks: Tasks,
    record: Callable[[JournalEvent], None],
    unsaved: dict[int, float] | None = None,
) -> None:
    """Kill the processes of every pod that a fault row names, and close the row or add it to `unsaved`.
    `disks` are those of the nodes that run; only what was really killed is told."""
    for fault in Fault.active(cluster_id, KILL_POD):
        if not fault.target.startswith(PREFIX) or (unsaved and fault.pk in unsaved):
            continue
        _, namespace, name = fault.target.split("/", 2)
        key = Key(namespace, name)
        pod = informers("pods").get(*key)
        disk = disks.get(pod["spec"].get("nodeName", "")) if pod else None
        names = Settings.from_row(fault.settings).containers
        if pod is not None and disk is not None and kill_pod(tasks, disk, str(key), runtime_uid(pod), now, names):
            message, effects = KILLS.format(pod=str(key)), (Effect(KILLED, fault.target),)
            if names:
                message = noted(
                    "containers of the Pod {pod} were killed: {names}", pod=str(key), names=", ".join(names)
                )
            record(Intervened(KILL_POD, fault.target, by=fault.peer, message=message, effects=effects))
        if unsaved is None:
            save({fault.pk: now})
        else:
            unsaved[fault.pk] = now


def save(unsaved: dict[int, float]) -> None:
    """Close the rows in the transaction that saves the containers, so that a crash cannot lose a kill."""
    for fault_id, time in unsaved.items():
        Fault.objects.filter(pk=fault_id).update(healed=time)
    unsaved.clear()
