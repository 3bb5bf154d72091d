"""Starts and stops the rows of components that run in static Pods, and applies faults to them (the `kubeadm` layout).

The kubelet restarts a killed static Pod at once. So `kill` also moves the manifest out of the kubelet's directory, as an
administrator would, and `restart` moves it back. The machine's row lists the killed kinds, and the driver of the nodes moves
the files (`core.simulator.engine.nodes.control_plane`).
"""

from collections.abc import Mapping
from typing import Any

from core.journal.events import Before, ComponentChanged
from core.kubernetes.etcd import Transaction
from core.lib.kube.controlplane import STATIC_PODS, is_control_plane, kind_of, node_of, target_on
from core.lib.language import noted
from core.models import Component, State
from core.simulator.faults.acts import Act, NothingToDo

KILLED = "killed"  # the key in the settings of a machine

MOVED = noted("its manifest on {node} was moved to {path}, so that the kubelet does not restart it")
MOVED_BACK = noted("the manifest of {target} was moved back: the kubelet on {node} will start its static Pod")
RESTARTS = noted("the process of {target} was ended: the kubelet on {node} will restart it")
MACHINE_DOWN = noted("{target} runs on {node}, which is not running; start that machine first")
ONE_PER_NODE = noted(
    "in the kubeadm layout, each control plane node runs one {target}, so a standby needs another node"
)
NO_PROXY_POD = noted("{target} runs only while its Pod on {node} works; check the DaemonSet kube-proxy in kube-system")
NOT_SERVING = noted(
    "{target} runs only while its static Pod on {node} works; log in to that node, and check the kubelet, the manifest "
    "{path} and the output of crictl ps -a"
)


def moved_manifest(kind: str) -> str:
    """Return where the manifest of a killed component is."""
    return f"/etc/kubernetes/{STATIC_PODS[kind]}.yaml"


def killed_on(machine: Component) -> list[str]:
    """Return the kinds whose manifests a fault has moved away on this machine."""
    listed = machine.settings.get(KILLED)
    return [kind for kind in STATIC_PODS if isinstance(listed, list) and kind in listed]


def mark_killed(transaction: Transaction, machine: Component, kind: str, *, is_killed: bool) -> None:
    """Add a kind to `killed_on`, or remove it."""
    others = [each for each in killed_on(machine) if each != kind]
    _update(transaction, machine, settings=machine.settings | {KILLED: [*others, kind] if is_killed else others})


def machines_of(transaction: Transaction) -> list[Component]:
    """Return the machines of the control plane nodes."""
    return [row for row in transaction.cluster.components.filter(kind="node") if is_control_plane(row.node)]


def can_start(transaction: Transaction, target: str) -> bool:
    """Return whether no fault keeps a kubelet from starting the static Pod of `target`."""
    rows = {row.kind: row for row in transaction.cluster.components.filter(node=node_of(target))}
    is_up = all(kind in rows and rows[kind].state == State.RUNNING for kind in ("node", "kubelet", "runtime"))
    return is_up and kind_of(target) not in killed_on(rows["node"])


# -- Faults -----------------------------------------------------------------------------------------------------------


def is_static(act: Act) -> bool:
    """Return whether the target runs in a static Pod."""
    return act.cluster.is_kubeadm and bool(node_of(act.target))


def after(act: Act) -> str:
    """Complete a `kill`, `pause` or `resume`, and return a clause that says what else it did. Raises NothingToDo."""
    node, kind, machine = node_of(act.target), kind_of(act.target), _running_machine(act)
    if act.verb != "kill":
        return ""
    mark_killed(act.transaction, machine, kind, is_killed=True)
    return MOVED.format(node=node, path=moved_manifest(kind))


def restart(act: Act, state: str) -> str:
    """Let the kubelet start a stopped or paused component. Raises NothingToDo if that cannot work."""
    node, kind, machine = node_of(act.target), kind_of(act.target), _running_machine(act)
    if state == State.PAUSED:
        stop(act.transaction, act.target, act.cluster.components.filter(target=act.target).first())
        return RESTARTS.format(target=act.target, node=node)
    if kind not in killed_on(machine):
        path = f"/etc/kubernetes/manifests/{STATIC_PODS[kind]}.yaml"
        raise NothingToDo(NOT_SERVING.format(target=act.target, node=node, path=path))
    mark_killed(act.transaction, machine, kind, is_killed=False)
    return MOVED_BACK.format(target=act.target, node=node)


def follow_machine(act: Act, node: str) -> bool:
    """Stop, pause or resume the components on a machine with it, and return whether there were any.

    After a boot, the kubelet starts them.
    """
    if not (act.cluster.is_kubeadm and is_control_plane(node)):
        return False
    transitions = {"pause": ([State.RUNNING], State.PAUSED), "resume": ([State.PAUSED], State.RUNNING)}
    sources, state = transitions.get(act.verb, ([State.RUNNING, State.PAUSED], State.STOPPED))
    targets = (target_on(kind, node) for kind in STATIC_PODS)
    rows = {target: act.cluster.components.filter(target=target).first() for target in targets}
    affected = [target for target, row in rows.items() if _state(act.transaction, target, row) in sources]
    for target in affected:
        _turn(act.transaction, target, rows[target], state)
    return bool(affected)


def _running_machine(act: Act) -> Component:
    node = node_of(act.target)
    machine = act.cluster.components.filter(target=f"node/{node}", state=State.RUNNING).first()
    if machine is None:
        raise NothingToDo(MACHINE_DOWN.format(target=act.target, node=node))
    return machine


# -- Rows. `row` is None for an etcd member ---------------------------------------------------------------------------


def start(
    transaction: Transaction, target: str, row: Component | None, state: State, settings: Mapping[str, Any]
) -> None:
    """Start a new process of a component, which is paused if `state` says so."""
    if row is not None:
        _turn(transaction, target, row, state, starts=row.starts + 1, settings=dict(settings))
    elif (member := transaction.member(target)) is not None:
        member.set_state(State.STOPPED)
        _turn(transaction, target, None, state)


def stop(transaction: Transaction, target: str, row: Component | None) -> bool:
    """Stop a component. Return False if it was stopped already."""
    if _state(transaction, target, row) == State.STOPPED:
        return False
    _turn(transaction, target, row, State.STOPPED)
    return True


def configure(transaction: Transaction, row: Component | None, settings: Mapping[str, Any]) -> bool:
    """Store the settings of a running component. Return whether they have changed."""
    if row is None or row.settings == settings:
        return False
    _update(transaction, row, settings=dict(settings))
    return True


def _state(transaction: Transaction, target: str, row: Component | None) -> str:
    found = row or transaction.member(target)
    return State.STOPPED if found is None else found.state


def _turn(transaction: Transaction, target: str, row: Component | None, state: State, **values: Any) -> None:
    if row is not None:
        _update(transaction, row, state=state, since=transaction.now, **values)
    elif (member := transaction.member(target)) is not None:
        member.set_state(state)
    transaction.record(ComponentChanged(target, state))


def _update(transaction: Transaction, row: Component, **values: Any) -> None:
    before = {field.attname: getattr(row, field.attname) for field in Component._meta.concrete_fields}
    transaction.record(Before("component", {row.target: before}))
    vars(row).update(values)
    row.save(update_fields=list(values))
