"""The faults that are active in a cluster. `act` compares them before and after a verb to record its effects."""

from collections.abc import Callable, Iterator, Mapping

from core.journal.effects import Key, key_of, started_by
from core.journal.events import Effect
from core.journal.fault_verbs import KILLED, NOSPACE, PAUSED, STOPPED, UNDO
from core.kubernetes.etcd import Group, Transaction
from core.lib.impairments import ETCD
from core.lib.kube.controlplane import KUBE_PROXY, STATIC_PODS, is_control_plane, kind_of, node_of, target_on
from core.models import DRIFT, DROP, TAKEN_OVER, Cluster, Component, Fault, State
from core.simulator.faults import static_pods


def active_faults(transaction: Transaction) -> dict[Key, Effect]:
    """Return the faults that a verb can end."""
    rows = list(_rows(transaction))
    taken = {effect.target for effect in rows if effect.kind == TAKEN_OVER}  # a role stands for its stopped processes
    effects = [*(each for each in _processes(transaction) if kind_of(each.target) not in taken), *rows]
    if transaction.cluster.etcd.get("alarms"):
        effects.append(Effect(NOSPACE, ETCD))
    return {key_of(effect): effect for effect in effects}


def faults_in(cluster: Cluster, now: Callable[[Cluster], float]) -> list[Effect]:
    """As `active_faults`, in a transaction of its own."""
    with Group(cluster.pk, now).transaction() as transaction:
        return list(active_faults(transaction).values())


def effects_of(
    verb: str, target: str, argument: str, before: Mapping[Key, Effect], after: Mapping[Key, Effect]
) -> tuple[Effect, ...]:
    """Return the faults that an action ended, those that it started, and its effect that no verb ends, if any."""
    effects = [effect._replace(is_active=False) for key, effect in before.items() if key not in after]
    effects += [effect for key, effect in after.items() if before.get(key) != effect]
    declared = started_by(verb, target, argument)
    if declared is not None and declared.kind not in UNDO:
        effects.append(declared)
    elif declared is not None and declared.kind == STOPPED and key_of(declared) not in after:
        effects.append(Effect(KILLED, target))  # the kubelet restarts it
    return tuple(effects)


def _processes(transaction: Transaction) -> Iterator[Effect]:
    """A process in a Pod also stops and starts without a fault, so it counts as stopped only while a fault keeps it so."""
    cluster = transaction.cluster
    components = Component.objects.filter(cluster=cluster)
    states = dict(components.exclude(state=State.RUNNING).values_list("target", "state"))
    states |= {member.name: member.state for member in transaction.members}
    for target, state in states.items():
        is_in_pod = cluster.is_kubeadm and bool(node_of(target) or target.startswith(KUBE_PROXY))
        if state == State.PAUSED:
            yield Effect(PAUSED, target)
        elif state == State.STOPPED and not is_in_pod:
            yield Effect(STOPPED, target)
    for machine in components.filter(kind="node") if cluster.is_kubeadm else ():
        if is_control_plane(machine.node):
            kinds = STATIC_PODS if machine.state == State.STOPPED else static_pods.killed_on(machine)
            yield from (Effect(STOPPED, target_on(kind, machine.node)) for kind in kinds)


def _rows(transaction: Transaction) -> Iterator[Effect]:
    for row in Fault.open(transaction.cluster.pk):
        kind = DROP if row.kind == DRIFT else row.kind
        if kind in UNDO:
            yield Effect(kind, row.target, row.peer, amount=row.amount)
