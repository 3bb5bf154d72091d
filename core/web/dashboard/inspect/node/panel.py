"""The panel of a worker node."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.journal.terms import term
from core.lib.kube.controlplane import is_control_plane
from core.lib.language import marked, tr, trc
from core.simulator.engine.injection.dispatch import FORCE, STOP
from core.web.dashboard.inspect.component import words as components
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.node import facts, words
from core.web.dashboard.inspect.panel import Act, Panel, lifecycle
from core.web.dashboard.inspect.pod.words import upcoming
from core.web.dashboard.inspect.silence import APISERVER
from core.web.dashboard.inspect.usage_charts import usage_charts
from core.web.dashboard.inspect.widgets.bars import bar
from core.web.dashboard.templatetags.formatting import ago

RESOURCES = {
    # what a node can be short of → the button that takes it, and the one that gives it back
    "memory": (marked("Exhaust memory"), marked("Free memory")),
    "disk": (marked("Exhaust disk"), marked("Free disk")),
    "pids": (marked("Exhaust PIDs"), marked("Free PIDs")),
}


def node(view: ClusterView, name: str) -> Panel:
    """`name`: worker-1 …, or whatever a Node object is called."""
    found = facts.read(view, name)
    return Panel(
        kick=tr("control plane node") if view.cluster.is_kubeadm and is_control_plane(name) else tr("worker node"),
        title=name,
        tone="node",
        why=words.why(found),
        figures=(
            (tr("machine"), term(found.machine.state) if found.machine else trc("machine", "none")),
            (tr("condition"), found.status),
            (tr("heartbeat"), ago(found.beat)),
            (tr("Pods"), len(found.pods)),
            (tr("Pod CIDR"), found.pod_range or "–"),
            (tr("kubelet"), (found.version or "–") if found.machine else trc("kubelet", "none")),
        ),
        acts=acts(found),
        commands=(f"kubectl describe node {name}", f"kubectl get pods -A --field-selector spec.nodeName={name}"),
        facts=found,
        degradable=degradable(view, f"node/{name}") if found.machine else None,
        hands=hands(obj) if (obj := view.objects.get("nodes", "", name)) else None,
        rows={
            "usage_charts": usage_charts(view, obj),
            "parts": [part(found, one) for one in found.parts],
            "wires": wires(found),
            "draining": words.draining(found, view.now),
            "conditions": [(one, found.turns.strips.get(one.type)) for one in found.conditions],
            "plans": [(pod, upcoming(after)) for pod, after in found.plans.shown],
            "bars": [bar(one.name, one.room, asked=one.asked, used=one.used) for one in found.capacities],
        },
    )


def acts(found: facts.Node) -> tuple[Act, ...]:
    """The machine, its way to the API server, and whatever else was cut; and another one. What has no machine cannot be
    broken."""
    if found.machine is None:
        return ()
    target = found.machine.target
    joins = (Act("heal", target, end, tr("Reconnect to {peer}", peer=end.removeprefix("node/"))) for end in found.cuts)
    cut = () if APISERVER in found.cuts else (_partition(target, APISERVER),)
    leave = *_drains(found, target), Act("terminate", target, label=tr("Terminate instance"))
    lacks = (
        Act("relieve", target, name, tr(give)) if name in found.taken else Act("exhaust", target, name, tr(take))
        for name, (take, give) in RESOURCES.items()
    )
    buttons = [*lifecycle(target, found.machine.state), *joins, *cut, *leave, another(found.newcomer)]
    if found.machine.runs:
        buttons.extend(lacks)
    return tuple(buttons)


def _drains(found: facts.Node, target: str) -> list[Act]:
    if found.drain:
        return [Act("drain", target, STOP, tr("Stop draining"))]
    drains = [Act("drain", target, label=tr("Drain"))]
    if found.needs_force:
        drains.append(Act("drain", target, FORCE, tr("Force drain")))
    return drains


def another(name: str) -> Act:
    """A machine more."""
    return Act("add", f"node/{name}", label=tr("Add {name}", name=name))


def wires(found: facts.Node) -> list[Act]:
    """Those to other nodes that can be cut; what is cut is joined above."""
    if found.machine is None:
        return []
    return [_partition(found.machine.target, end) for end in found.neighbours if end not in found.cuts]


def _partition(target: str, peer: str) -> Act:
    return Act("partition", target, peer, tr("Partition from {peer}", peer=peer.removeprefix("node/")))


class Row(NamedTuple):
    """Something that runs on the node."""

    target: str
    name: str
    state: str
    is_up: bool
    acts: tuple[Act, ...]


def part(found: facts.Node, one: Part) -> Row:
    """What runs on a machine that does not run does not run either."""
    name = components.ABOUT[one.kind].title
    if found.machine and not found.machine.runs:
        return Row(one.target, name, tr("machine {state}", state=term(found.machine.state)), False, ())
    return Row(one.target, name, one.word, one.runs, () if one.hidden_reason else lifecycle(one.target, one.state))
