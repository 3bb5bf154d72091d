"""Keeps the static Pods' manifests in step with the disabled controllers and the manual roles.

A verb asks for an edit on each control plane machine, and `make_edits` makes it. In the other
direction, a process that starts with a loop that should be off shows that a user has edited or
moved a manifest back. That ends the fault or the role, but changes no file on another node.
"""

from collections.abc import Iterable
from contextlib import suppress

from core.journal.events import Intervened
from core.journal.fault_verbs import UNDO
from core.kubernetes.etcd import Transaction
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.records import Server
from core.lib.kube.controlplane import CONTROLLER_MANAGER, DISABLED_LOOPS, SCHEDULER, STATIC_PODS
from core.lib.kubeadm import paths
from core.lib.language import noted
from core.models import Component, Fault
from core.simulator.engine.nodes import controllers_flag
from core.simulator.faults import controllers, static_pods
from core.simulator.faults.active import active_faults, effects_of
from core.simulator.faults.controller_names import NAMES

MANAGER_MANIFEST = paths.manifest(STATIC_PODS[CONTROLLER_MANAGER])
RUNS_AGAIN = noted("{target} runs again, because its manifest on {node} was changed")
ONE_NODE_CHANGED = noted(
    "{target} is no longer off on {node}, because its manifest there was changed; "
    "that does not change the other control plane nodes"
)


def make_edits(files: NodeFiles, machine: Component, now: float) -> dict[str, bool]:
    """Edit the manifest, wherever a fault has put it. Return the edits that need a valid one."""
    edits = {loop: on for loop, on in controllers.edits_on(machine).items() if loop in NAMES}
    for path in (MANAGER_MANIFEST, static_pods.moved_manifest(CONTROLLER_MANAGER)) if edits else ():
        if (text := files.read(path)) is not None:
            with suppress(ValueError, OSError):
                _edit(files, path, text, edits, now)
                return {}
            break
    return {loop: False for loop, is_enabled in edits.items() if not is_enabled}


def admit(
    transaction: Transaction,
    files: NodeFiles,
    machine: Component,
    kind: str,
    server: Server,
) -> bool:
    """Return whether a new process can start, and end the faults and roles that it contradicts.

    It cannot if it comes from an earlier manifest. The kubelet is then about to replace it.
    """
    if kind not in (CONTROLLER_MANAGER, SCHEDULER):
        return True
    machine.refresh_from_db(fields=["settings"])
    if kind == CONTROLLER_MANAGER:  # a node that has just joined had no manifest to edit
        controllers.set_edits(transaction, machine, make_edits(files, machine, transaction.now))
    faults = list(_contradicted(controllers.open_faults(transaction), kind, server))
    manifest = files.read(paths.manifest(STATIC_PODS[kind]))
    if faults and manifest is None:
        return False
    has_just_joined = kind == SCHEDULER and kind not in static_pods.killed_on(machine)
    if faults and has_just_joined:
        static_pods.mark_killed(transaction, machine, kind, is_killed=True)
        return False
    if any(_still_holds(fault, manifest or "") for fault in faults):
        return False
    for fault in faults:
        _end(transaction, fault, machine)
        machine.refresh_from_db(fields=["settings"])
    return True


def _edit(files: NodeFiles, path: str, text: str, edits: dict[str, bool], now: float) -> None:
    edited = text
    for loop, is_enabled in edits.items():
        edited = controllers_flag.with_controller(edited, loop, is_enabled=is_enabled)
    if edited != text:
        files.write({path: edited}, now)


def _contradicted(faults: Iterable[Fault], kind: str, server: Server) -> Iterable[Fault]:
    if kind == SCHEDULER:
        return (fault for fault in faults if fault.target == SCHEDULER)
    disabled = (SCHEDULER, *server.settings.get(DISABLED_LOOPS, ()))
    return (fault for fault in faults if controllers.loop_of(fault.target) not in disabled)


def _still_holds(fault: Fault, manifest: str) -> bool:
    loop = controllers.loop_of(fault.target)
    return loop in NAMES and controllers_flag.disables(manifest, loop)


def _end(transaction: Transaction, fault: Fault, machine: Component) -> None:
    before, machines = active_faults(transaction), static_pods.machines_of(transaction)
    fault.healed = transaction.now
    fault.save(update_fields=["healed"])
    if fault.target == SCHEDULER:
        static_pods.mark_killed(transaction, machine, SCHEDULER, is_killed=False)
    else:
        _cancel_edits(transaction, machines, controllers.loop_of(fault.target))
    verb, node = UNDO[fault.kind].undo, machine.node
    text = ONE_NODE_CHANGED if len(machines) > 1 else RUNS_AGAIN
    message = text.format(target=fault.target, node=node)
    effects = effects_of(verb, fault.target, "", before, active_faults(transaction))
    transaction.record(Intervened(verb, fault.target, "", f"root@{node}", message, effects))


def _cancel_edits(transaction: Transaction, machines: list[Component], loop: str) -> None:
    """A node that has no manifest yet must not get the flag of a fault that has ended."""
    for machine in machines:
        others = {each: on for each, on in controllers.edits_on(machine).items() if each != loop}
        controllers.set_edits(transaction, machine, others)
