"""Packet unanswered: the packet was dropped on its path, or no process accepted it."""

from collections.abc import Iterable, Iterator

from core.analysis.why import impairments
from core.analysis.why.answer import Answer, Clause, answer, fails, holds
from core.analysis.why.last_fault import last_fault
from core.analysis.why.subjects import PACKET, Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.terms import term
from core.lib.language import marked, tr, translate_noted, trc
from core.lib.language.durations import span
from core.linux.network.objects import POLICIES
from core.linux.network.places import FAULT
from core.linux.network.servers import GATEWAY, SERVERS
from core.linux.network.topology import Walk, WalkResult

UNANSWERED = Symptom(marked("Why was there no response?"), marked("{subject} got no response"))


def why(view: View, packet: Subject) -> Answer | None:
    """The last place it passed, the wire that is cut, and whoever should have answered."""
    walk = packet.walk
    if walk is None or walk.verdict == WalkResult.ANSWERED:
        return None
    injected = list(impairments.clauses(walk.faults[-1:])) if walk.hops and walk.hops[-1].place == FAULT else []
    links = (frozenset(f"node/{end}" for end in wire) for wire in walk.wires)
    clauses = [*place(walk, packet.address), *blocking(walk.policies), *partitioned(view, links), *injected]
    return answer(UNANSWERED, *clauses, because="" if walk.policies or injected else receiver(packet, walk))


def place(walk: Walk, address: str) -> Iterator[Clause]:
    """Where it ended, and the rule that it met there."""
    if not walk.hops:
        yield fails(tr("Nothing was sent: the sender's machine is not running"), address, trc("a proof", "its path"))
        return
    last = walk.hops[-1]
    there = {"place": term(last.place), "what": translate_noted(last.text)}
    if last.node:
        text = tr("On {node} ({place}): {what}", node=last.node, **there)
    else:
        text = tr("Outside the cluster ({place}): {what}", **there)
    yield fails(text, address, trc("a proof", "its path"))
    for rule in last.rules[-1:]:
        yield holds(tr("The matching rule: {rule}", rule=rule), f"node/{last.node}", trc("a proof", "its rules"))


def blocking(names: Iterable[str]) -> Iterator[Clause]:
    """Yield a clause for each NetworkPolicy that drops a connection."""
    for name in names:
        text = tr("The NetworkPolicy {name} selects the Pod, and none of its rules allows this connection", name=name)
        yield fails(text, f"object/{POLICIES}/{name}", trc("a proof", "its rules"))


def partitioned(view: View, links: Iterable[frozenset[str]]) -> tuple[Clause, ...]:
    """Return the clauses for the first of these links between nodes that is partitioned."""
    for ends in links:
        if ends in view.cuts:
            node, peer = sorted(ends)
            names = {"one": node.partition("/")[2], "other": peer.partition("/")[2], "span": span(view.cuts[ends])}
            text = tr("The network link between {one} and {other} has been partitioned for {span}", **names)
            return (fails(text, node, trc("a proof", "its network links")), *last_fault(view, node))
    return ()


def receiver(packet: Subject, walk: Walk) -> str:
    """Who got it, or else to whom it was sent: the address of a packet is `packet/FROM,TO,PORT,NUMBER`."""
    if walk.receiver and walk.receiver not in (GATEWAY, *(server.name for server in SERVERS.values())):
        return f"{'pod' if '/' in walk.receiver else 'node'}/{walk.receiver}"
    return packet.address.removeprefix(f"{PACKET}/").split(",")[1]
