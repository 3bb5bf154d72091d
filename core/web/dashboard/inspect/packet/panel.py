"""The panel of a packet: where it passed, and which rules it met."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel import packet_ends, packets
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import marked, tr, trc
from core.web.dashboard.inspect.component.panel import switch
from core.web.dashboard.inspect.packet import words
from core.web.dashboard.inspect.packet.walking import walk
from core.web.dashboard.inspect.panel import Act, Panel, lifecycle
from core.web.dashboard.inspect.widgets.chains import Step, steps

JOIN, CUT = marked("Reconnect {one} – {other}"), marked("Partition {one} – {other}")


class Choice(NamedTuple):
    """The form that sends the next one: whom there is to choose from, and what was chosen for this one."""

    of: list[str]
    to: list[str]
    sender: str
    receiver: str
    port: str
    next: int


def packet(view: ClusterView, subject: str) -> Panel:
    """`subject`: FROM,TO,PORT,NUMBER. FROM and PORT may be empty; see `core.analysis.readmodel.packet_ends`."""
    sender, receiver, port, number = packets.parts_of(subject)
    found = packets.read(view, sender, receiver, port, number)
    target = f"{found.receiver.address}:{found.port}"
    of, to = packet_ends.offered(view)
    return Panel(
        kick=tr("packet"),
        title=tr("to {receiver}, connection {number}", receiver=receiver.rpartition("/")[2], number=found.number),
        tone="net",
        why=words.why(found),
        notes=tuple(words.notes(found)),
        figures=((trc("of a packet", "from"), found.sender.name), (trc("of a packet", "to"), target)),
        acts=tuple(acts(found)),
        commands=(command(found), "conntrack -L"),
        facts=found,
        rows={
            "target": receiver if "/" in receiver else "",
            "stops": list(walk(found.hops)),
            "chains": chains(found),
            "choice": Choice(of, to, sender, receiver, port, found.number + 1),
        },
    )


def chains(found: packets.Sent) -> list[Step]:
    """Return the iptables chains for the receiver's address on the sender's node, with the packet's path marked."""
    return steps(found.tables, found.receiver.address, found.walk.matched())


def acts(found: packets.Sent) -> Iterator[Act]:
    """What would change its way: the wires between nodes that it takes, and the kube-proxy that wrote its rules."""
    for (one, other), is_cut in found.wires.items():
        verb, label = ("heal", JOIN) if is_cut else ("partition", CUT)
        yield Act(verb, f"node/{one}", f"node/{other}", tr(label, one=one, other=other))
    if found.proxy is not None and found.receiver.obj["kind"] == "Service":
        name = tr("kube-proxy on {node}", node=found.proxy.node)
        for act in lifecycle(found.proxy.target, found.proxy.state):
            yield Act(act.verb, act.target, label=Act(act.verb, name).order)
        yield switch(found.proxy)


def command(found: packets.Sent) -> str:
    """What does the same on a real cluster."""
    host = found.receiver.address
    if found.lookup:
        host = ".".join(reversed(found.receiver.name.split("/")[1:]))
    asking = f"curl -s http://{host}:{found.port}"
    kind, _, name = found.sender.name.partition("/")
    return asking if kind == "node" else f"kubectl exec -n {name.replace('/', ' ')} -- {asking}"
