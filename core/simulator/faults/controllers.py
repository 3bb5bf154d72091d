"""Turns one controller off and on, by restarting the controller managers with another flag.

An open `Fault` row says why a controller is off: a fault has disabled it, or a user has taken it
over. In the `managed` layout, the flag is in the settings of the `Component` rows. In the
`kubeadm` layout, each control plane machine lists the edits that its manifest still needs, and the
driver of the nodes makes them (`core.simulator.engine.nodes.manifest_faults`).
"""

from collections.abc import Iterator

from django.db.models import QuerySet

from core.kubernetes.etcd import Transaction
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX, DISABLED_LOOPS
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import noted
from core.models import DISABLED, TAKEN_OVER, Component, Fault, State
from core.simulator.faults import static_pods
from core.simulator.faults.acts import Act
from core.simulator.faults.controller_names import flag_item, flag_without
from core.simulator.faults.watches import forget

EDITS = "controller_edits"  # in the settings of a machine: loop → whether to enable it

WAS_DISABLED = noted("the {loop} controller was disabled")
WAS_ENABLED = noted("the {loop} controller was enabled")
DISABLED_ALREADY = noted("{target} is already disabled")
NOT_DISABLED = noted("{target} is not disabled")
IS_TAKEN_OVER = noted("you have taken over {target}; hand it back first")
RESTARTED = noted("the controller manager was restarted with {flag}")
NEXT_START = noted("the controller manager is stopped, and will use {flag} when it next starts")
ITEM_ADDED = noted("-{item} was added to --controllers in the controller manager's manifest")
ITEM_REMOVED = noted("{item} was enabled in --controllers in the controller manager's manifest")
KUBELET_RESTARTS = noted("{edit}, so the kubelet restarts it")
NOT_STARTED = noted("{edit}, which takes effect when a kubelet next starts it")
OLD_PROCESS_KILLED = noted("the old process was killed, so no controller runs until then")
LEASE_WAIT = noted("its controllers wait until the old leader's Lease has expired")
NEW_GRACE_PERIOD = noted("the node controller's grace period starts again")


def disable(act: Act) -> str:
    """Turn a controller off."""
    _refuse_if_taken_over(act)
    loop = loop_of(act.target)
    if open_faults(act.transaction, act.target).exists():
        raise act.refuse(DISABLED_ALREADY)
    Fault.objects.create(cluster=act.cluster, kind=DISABLED, target=act.target, since=act.now)
    return f"{WAS_DISABLED.format(loop=loop)}: {switch(act, loop, is_enabled=False)}"


def enable(act: Act) -> str:
    """Turn a controller on, also one that a user has turned off in a manifest."""
    _refuse_if_taken_over(act)
    loop = loop_of(act.target)
    had_fault = open_faults(act.transaction, act.target).update(healed=act.now)
    if not had_fault and not any(loop in disabled_in(row) for row in managers_of(act.transaction)):
        raise act.refuse(NOT_DISABLED)
    return f"{WAS_ENABLED.format(loop=loop)}: {switch(act, loop, is_enabled=True)}"


def switch(act: Act, loop: str, *, is_enabled: bool) -> str:
    """Change the flag of every controller manager, and return clauses that say what follows."""
    managers = managers_of(act.transaction)
    for row in managers:
        forget(act, row)
    change = _edit_manifests if act.cluster.is_kubeadm else _restart_with_flag
    return "; ".join(change(act, managers, loop, is_enabled))


def loop_of(target: str) -> str:
    """Return `job` for `controller/job`."""
    return target.removeprefix(CONTROLLER_PREFIX)


def open_faults(transaction: Transaction, target: str = "") -> QuerySet[Fault]:
    """Return the rows that keep one loop off, or any loop."""
    rows = Fault.open(transaction.cluster.pk).filter(kind__in=(DISABLED, TAKEN_OVER))
    return rows.filter(target=target) if target else rows


def managers_of(transaction: Transaction) -> list[Component]:
    """Return the controller manager and its standbys."""
    return list(transaction.cluster.components.filter(kind=CONTROLLER_MANAGER))


def disabled_in(manager: Component) -> list[str]:
    """Return the loops that a controller manager does not run."""
    listed = manager.settings.get(DISABLED_LOOPS)
    return listed if isinstance(listed, list) else []


def edits_on(machine: Component) -> dict[str, bool]:
    """Return the edits that the manifest on a machine still needs."""
    edits = machine.settings.get(EDITS)
    return edits if isinstance(edits, dict) else {}


def set_edits(transaction: Transaction, machine: Component, edits: dict[str, bool]) -> None:
    """Replace `edits_on`."""
    others = {name: value for name, value in machine.settings.items() if name != EDITS}
    static_pods.configure(transaction, machine, others | {EDITS: edits} if edits else others)


def request_edit(transaction: Transaction, loop: str, *, is_enabled: bool) -> None:
    """Ask the driver to edit the manifest on every control plane node, whether or not it runs."""
    for machine in static_pods.machines_of(transaction):
        set_edits(transaction, machine, edits_on(machine) | {loop: is_enabled})


def _refuse_if_taken_over(act: Act) -> None:
    if open_faults(act.transaction, act.target).filter(kind=TAKEN_OVER).exists():
        raise act.refuse(IS_TAKEN_OVER)


def _restart_with_flag(
    act: Act,
    managers: list[Component],
    loop: str,
    is_enabled: bool,
) -> Iterator[str]:
    others = [each for each in disabled_in(managers[0]) if each != loop]
    disabled = others if is_enabled else [*others, loop]
    settings = {DISABLED_LOOPS: disabled} if disabled else {}
    for row in managers:
        if row.state == State.STOPPED:
            static_pods.configure(act.transaction, row, settings)
        else:
            static_pods.start(act.transaction, row.target, row, State.RUNNING, settings)
    if all(row.state == State.STOPPED for row in managers):
        yield NEXT_START.format(flag=flag_without(disabled))
        return
    yield RESTARTED.format(flag=flag_without(disabled))
    yield from _after_restart(act, managers)


def _edit_manifests(
    act: Act,
    managers: list[Component],
    loop: str,
    is_enabled: bool,
) -> Iterator[str]:
    """The old processes stop at once, so that none runs the loop while a kubelet is slow."""
    request_edit(act.transaction, loop, is_enabled=is_enabled)
    stopped = [row for row in managers if static_pods.stop(act.transaction, row.target, row)]
    edit = (ITEM_REMOVED if is_enabled else ITEM_ADDED).format(item=flag_item(loop))
    if not any(static_pods.can_start(act.transaction, row.target) for row in managers):
        yield NOT_STARTED.format(edit=edit)
        if stopped:
            yield OLD_PROCESS_KILLED
        return
    yield KUBELET_RESTARTS.format(edit=edit)
    yield from _after_restart(act, managers)


def _after_restart(act: Act, managers: list[Component]) -> Iterator[str]:
    """A controller manager without a standby takes over its predecessor's Lease at once."""
    if len(managers) > 1:
        yield LEASE_WAIT
    if not open_faults(act.transaction, ManualRole.NODE_LIFECYCLE.target).exists():
        yield NEW_GRACE_PERIOD
