"""The impairments of one target: the list in the target's own panel, and the panel that injects more."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.why.formatting import capitalized
from core.lib.impairments import APISERVER, ETCD, IMPAIRMENTS, NODES, Impairment, Peer
from core.lib.impairments.impairment import MEMBER, NODE, POD, SERVICE
from core.lib.language import marked, tr, translate_noted
from core.web.dashboard.inspect.panel import Act, ActiveFault, Degradable, Panel, well

PEERS_MAX = 50
RESOURCES = {POD: "pods", SERVICE: "services"}
TONES = {MEMBER: "etcd", ETCD: "etcd", NODE: "node", POD: "net", SERVICE: "net"}
INTRODUCTION = marked(
    "What can go wrong short of a crash? Most real outages come from something that is slow or unreliable. "
    "Choose an amount, then inject the fault or predict its impact."
)
SPLIT_HELP = marked("Separate names with commas, and groups with spaces. The rest form one more group.")


class FaultForm(NamedTuple):
    """One row of the panel. `peers` are (value, label), and `value` is the suggested amount or group."""

    verb: str
    target: str
    label: str
    help: str
    peers: tuple[tuple[str, str], ...]
    value: str


def degradable(view: ClusterView, target: str) -> Degradable:
    """Return the part of a panel that lists and offers the impairments of `target`."""
    return Degradable(target, tuple(active_faults(view, target)))


def impair(view: ClusterView, target: str) -> Panel:
    """Return the panel that injects impairments into `target`. Raises NothingThere."""
    members = [member["name"] for member in view.status["etcd"]["members"]]
    nodes = [part.target for part in view.parts.values() if part.kind == NODE]
    kind = _kind(view, target, members, nodes)
    ends = {MEMBER: members, NODE: [APISERVER, *nodes]}.get(kind, [])
    peers = [end for end in ends if end != target][:PEERS_MAX]
    forms = [_form(each, target, peers) for each in IMPAIRMENTS.values() if kind in each.targets]
    if group := {MEMBER: ETCD, ETCD: ETCD, NODE: NODES}.get(kind):
        first = members[0] if kind == ETCD else target.removeprefix("node/")
        forms.append(FaultForm("split", group, tr("Partition into groups"), tr(SPLIT_HELP), (), first))
    return Panel(
        kick=tr("faults"),
        title=target,
        tone=TONES[kind],
        why=well(tr(INTRODUCTION)),
        degradable=Degradable("", degradable(view, target).active),
        rows={"forms": [form for form in forms if form is not None]},
    )


def _kind(view: ClusterView, target: str, members: list[str], nodes: list[str]) -> str:
    kind, _, name = target.partition("/")
    if kind in RESOURCES and name.count("/") == 1:
        view.find(RESOURCES[kind], *name.split("/"))
        return kind
    if target not in (ETCD, *members, *nodes):
        raise NothingThere(tr("{target!r} is not an etcd member, a node, a Pod or a Service", target=target))
    return MEMBER if target in members else kind


def _form(impairment: Impairment, target: str, peers: list[str]) -> FaultForm | None:
    choices = [(peer, peer.removeprefix("node/")) for peer in peers if impairment.peer is not Peer.NONE]
    if impairment.peer is Peer.DESTINATION and not choices:
        return None
    if impairment.peer is Peer.OPTIONAL and choices:
        choices.insert(0, ("", tr("all links")))
    example = impairment.quantity.example if impairment.quantity else ""
    return FaultForm(impairment.verb, target, tr(impairment.label), tr(impairment.help), tuple(choices), example)


def active_faults(view: ClusterView, target: str = "") -> Iterator[ActiveFault]:
    """Yield the active impairments that have `target` at either end, or all of them."""
    for row in view.status["faults"]:
        is_affected = target in ("", row["target"], row["peer"]) or (target == ETCD and row["target"].startswith(ETCD))
        if is_affected and (impairment := IMPAIRMENTS.get(row["kind"])):
            fault = translate_noted(impairment.describe(row["amount"]))
            place = translate_noted(impairment.place(row["target"], row["peer"]))
            text = tr("{fault} on {place}", fault=fault, place=place)
            cure = Act("clear", row["target"], f"{row['kind']} {row['peer']}".strip(), tr("Clear"))
            yield ActiveFault(capitalized(text), cure)
