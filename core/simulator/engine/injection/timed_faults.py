"""Starts and ends the faults that an instructor has added to a student's cluster, in virtual time.

A fault and the state of its row change in one transaction, so any process can perform a step, and only one does.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from core.journal import announce
from core.journal.actors import TEACHER
from core.journal.effects import undo_of
from core.journal.fault_verbs import fault_verb
from core.kubernetes.etcd import Group, Transaction
from core.lib.language import noted
from core.models import Cluster, Fault, LabRun, TimedFault
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.faults.acts import Act
from core.simulator.faults.verbs import apply

NO_TARGET = noted("the target does not exist")
HAS_FAULT = noted("the target already has such a fault")

Now = Callable[[Cluster], float]
State = TimedFault.State


def schedule(fault: TimedFault, now: Now) -> None:
    """Store a new fault, and wake the driver of its cluster."""
    with _changing(fault.cluster, now):
        fault.save()
        LabRun.objects.filter(cluster=fault.cluster).update(has_teacher_faults=True)


def run_due(cluster: Cluster, now: Now) -> None:
    """Start and end the faults that are due."""
    for fault in TimedFault.unfinished(cluster.pk):
        if fault.due is None or fault.due > now(cluster):
            continue
        if fault.state == State.SCHEDULED:
            start(cluster, fault, now)
        else:
            end(cluster, fault, now)


def end(cluster: Cluster, fault: TimedFault, now: Now) -> None:
    """End what the fault has started, unless a student has already done so."""
    with _changing(cluster, now) as transaction:
        for current in cluster.timed_faults.filter(pk=fault.pk, state__in=(State.SCHEDULED, State.ACTIVE)):
            for verb, target, peer in current.undo:
                with suppress(NothingToDo, UnknownTarget):
                    apply(_action(transaction, current, verb, target, peer))
            current.state = State.ENDED
            current.save(update_fields=["state"])


def start(cluster: Cluster, fault: TimedFault, now: Now) -> None:
    """Inject the fault unless another process has, or store why that is not possible."""
    scheduled = cluster.timed_faults.filter(pk=fault.pk, state=State.SCHEDULED)
    try:
        with _changing(cluster, now) as transaction:
            if scheduled.exists():
                scheduled.update(state=State.ACTIVE, undo=_inject(transaction, fault))
    except (NothingToDo, UnknownTarget) as error:
        refusal = NO_TARGET if isinstance(error, UnknownTarget) else str(error)
        with _changing(cluster, now):
            scheduled.update(state=State.SKIPPED, refusal=refusal)


def _inject(transaction: Transaction, fault: TimedFault) -> list[tuple[str, str, str]]:
    """Return the actions that end the fault. It must not replace another one, which its end would then remove."""
    if Fault.open(fault.cluster_id).filter(kind=fault_verb(fault.verb).starts, target=fault.target).exists():
        raise NothingToDo(HAS_FAULT)
    done = apply(_action(transaction, fault, fault.verb, fault.target, fault.peer))
    return [undo for effect in done.effects if effect.is_active and (undo := undo_of(effect))]


def _action(transaction: Transaction, fault: TimedFault, verb: str, target: str, peer: str) -> Act:
    return Act(transaction, verb, target, peer, TEACHER, is_hidden=fault.is_hidden, is_brief=True)


@contextmanager
def _changing(cluster: Cluster, now: Now) -> Iterator[Transaction]:
    """Lock the cluster. Afterward, its driver and its dashboards read the faults again."""
    with Group(cluster.pk, now).transaction() as transaction:
        yield transaction
        transaction.cluster.increment_topology()
    announce(transaction, topology=True)
