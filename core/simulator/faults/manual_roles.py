"""Lets a user take over the job of a control loop, and hand it back.

A role is an open `Fault` row of the kind `TAKEN_OVER`, so whatever copies a cluster copies its
roles. While that row is open, the real loop does not run: no other verb starts it. `hand-back`
starts it, whatever had stopped its process.
"""

from django.conf import settings
from django.utils.module_loading import import_string

from core.kubernetes.etcd import Transaction
from core.lib.kube.controlplane import CONTROLLER_MANAGER, SCHEDULER, kind_of
from core.lib.kube.manual_roles import ManualRole, role_at
from core.lib.language import noted
from core.models import TAKEN_OVER, ChaosExperiment, Cluster, Component, Fault, LabRun, State
from core.simulator.faults import controllers, static_pods
from core.simulator.faults.acts import Act, NothingToDo
from core.simulator.faults.watches import forget

NOT_OFFERED = noted("you cannot take over a component in a drill, task, exam or game day, or while a cause is hidden")
NO_ROLE = noted("{verb} does not apply to this target; choose from: {names}")
TAKEN_ALREADY = noted("you have already taken over {target}")
NOT_TAKEN = noted("you have not taken over {target}")
WAS_TAKEN = noted("you took over {name}: {result}")
WAS_HANDED_BACK = noted("you handed back {name}: {result}")
NAMES = {
    ManualRole.REPLICA_SET: noted("the ReplicaSet controller"),
    ManualRole.SCHEDULER: noted("the scheduler"),
    ManualRole.ENDPOINT_SLICE: noted("the EndpointSlice controller"),
    ManualRole.NODE_LIFECYCLE: noted("the node lifecycle controller"),
}
SCHEDULER_STOPPED = noted("the real scheduler was stopped")
SCHEDULER_MOVED = noted("its manifest was moved to {path}, so the kubelet stops it")
SCHEDULER_STARTED = noted("the real scheduler was started")
SCHEDULER_MOVED_BACK = noted("its manifest was moved back, so the kubelet starts it")
SCHEDULER_WAITS = noted("its manifest was moved back, but it starts only when a control plane node and its kubelet run")
LEASE_WAIT = noted("it waits until the old leader's Lease has expired")
OFF_ALREADY = noted("it was already disabled")


def offers_manual_roles(cluster: Cluster) -> bool:
    """Return whether a user can take over a component of this cluster now."""
    experiment = ChaosExperiment.running(cluster.pk)
    if experiment is not None and experiment.hides:
        return False
    run = LabRun.of(cluster)
    return run is None or bool(import_string(settings.RUN_OFFERS_MANUAL_ROLES)(run))


def take_over(act: Act) -> str:
    """Turn the real loop off, and record the role. It replaces a fault that had done so."""
    role = role_of(act.verb, act.target)
    faults = controllers.open_faults(act.transaction, role.target)
    if faults.filter(kind=TAKEN_OVER).exists():
        raise act.refuse(TAKEN_ALREADY)
    was_disabled = faults.update(healed=act.now)
    Fault.objects.create(cluster=act.cluster, kind=TAKEN_OVER, target=role.target, since=act.now)
    if role is ManualRole.SCHEDULER:
        result = _stop_schedulers(act)
    elif was_disabled:
        result = OFF_ALREADY
    else:
        result = controllers.switch(act, role.value, is_enabled=False)
    return WAS_TAKEN.format(name=NAMES[role], result=result)


def hand_back(act: Act) -> str:
    """End the role, and start the real loop."""
    role = role_of(act.verb, act.target)
    taken = controllers.open_faults(act.transaction, role.target).filter(kind=TAKEN_OVER)
    if not taken.update(healed=act.now):
        raise act.refuse(NOT_TAKEN)
    if role is ManualRole.SCHEDULER:
        result = _start_schedulers(act)
    else:
        _undo_kill_of_managers(act)
        result = controllers.switch(act, role.value, is_enabled=True)
    return WAS_HANDED_BACK.format(name=NAMES[role], result=result)


def is_taken(transaction: Transaction, target: str) -> bool:
    """Return whether a user does the job of this component, such as `scheduler-2`."""
    is_scheduler = kind_of(target) == SCHEDULER
    return is_scheduler and controllers.open_faults(transaction, SCHEDULER).exists()


def apply_to_new_machine(transaction: Transaction, machine: Component) -> None:
    """Keep the controllers that are off disabled on a control plane node that has yet to join."""
    faults = controllers.open_faults(transaction).exclude(target=SCHEDULER)
    edits = {controllers.loop_of(fault.target): False for fault in faults}
    controllers.set_edits(transaction, machine, edits)


def role_of(verb: str, target: str) -> ManualRole:
    """Return the role of a target. A standby has that of its leader. Raises NothingToDo."""
    if (role := role_at(kind_of(target))) is None:
        names = ", ".join(each.target for each in ManualRole)
        raise NothingToDo(NO_ROLE.format(verb=verb, names=names))
    return role


def _mark_schedulers(transaction: Transaction, *, is_killed: bool) -> None:
    """Ask the driver to move the scheduler's manifest on every control plane node."""
    for machine in static_pods.machines_of(transaction):
        static_pods.mark_killed(transaction, machine, SCHEDULER, is_killed=is_killed)


def _stop_schedulers(act: Act) -> str:
    for row in act.cluster.components.filter(kind=SCHEDULER):
        forget(act, row)
        static_pods.stop(act.transaction, row.target, row)
    if not act.cluster.is_kubeadm:
        return SCHEDULER_STOPPED
    _mark_schedulers(act.transaction, is_killed=True)
    return SCHEDULER_MOVED.format(path=static_pods.moved_manifest(SCHEDULER))


def _start_schedulers(act: Act) -> str:
    rows = list(act.cluster.components.filter(kind=SCHEDULER))
    if act.cluster.is_kubeadm:
        _mark_schedulers(act.transaction, is_killed=False)
        if not any(static_pods.can_start(act.transaction, row.target) for row in rows):
            return SCHEDULER_WAITS
        result = SCHEDULER_MOVED_BACK
    else:
        for row in rows:
            static_pods.start(act.transaction, row.target, row, State.RUNNING, row.settings)
        result = SCHEDULER_STARTED
    return f"{result}; {LEASE_WAIT}" if len(rows) > 1 else result


def _undo_kill_of_managers(act: Act) -> None:
    """If a fault has killed every controller manager, let them start again."""
    managers = controllers.managers_of(act.transaction)
    if not act.cluster.is_kubeadm:
        if all(row.state == State.STOPPED for row in managers):
            for row in managers:
                static_pods.start(act.transaction, row.target, row, State.RUNNING, row.settings)
    elif not any(static_pods.can_start(act.transaction, row.target) for row in managers):
        for machine in static_pods.machines_of(act.transaction):
            static_pods.mark_killed(act.transaction, machine, CONTROLLER_MANAGER, is_killed=False)
