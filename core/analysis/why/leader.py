"""Leader changed: how this etcd member won the election, and what happened to the previous leader."""

from collections.abc import Iterator

from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, holds
from core.analysis.why.formatting import ago
from core.analysis.why.last_fault import last_fault
from core.analysis.why.static_pods import node_holding
from core.analysis.why.subjects import MEMBER, Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import Past, View
from core.journal.events import Elected
from core.journal.sentences import reason
from core.lib.language import marked, tr, trc

LEADS = Symptom(marked("Why is it the leader?"), marked("{subject} is the leader"))
REMEMBERED = 10  # newest elections that are looked at


def why(view: View, member: Subject) -> Answer | None:
    """The election, who led before, and what became of that one. Nothing about the first leader there was."""
    etcd = view.status["etcd"]
    if member.address != f"{MEMBER}/{etcd['leader']}":
        return None
    elections = view.journal(Elected, most=REMEMBERED)
    won = next((past for past in elections if past.event.member == etcd["leader"]), None)
    before = next((past for past in elections if won and past.event.term < won.event.term), None)
    if won is None or before is None:
        return None
    clauses = (*campaign(view, won), *predecessor(view, before))
    later = Next(
        tr("it remains leader until a majority of members miss its heartbeats for an election timeout"),
        None,
        member.address,
    )
    return answer(LEADS, *clauses, then=later)


def campaign(view: View, won: Past[Elected]) -> Iterator[Clause]:
    """Who voted for it, and that it was the first to ask."""
    event, when, address = won.event, view.now - won.age, f"{MEMBER}/{won.event.member}"
    votes = tr(
        "It won the election {ago}, in term {term}, with {votes} of {total} votes: {voters}",
        term=event.term,
        votes=len(event.voters),
        total=event.total,
        ago=ago(won.age),
        voters=", ".join(event.voters),
    )
    yield holds(votes, address, trc("a proof", "the votes"), when)
    if len(event.waits) > 1:
        yield holds(
            tr("Of the members that could win, it reached its election timeout first: {reason}", reason=reason(event)),
            address,
            trc("a proof", "its role"),
            when,
        )


def predecessor(view: View, before: Past[Elected]) -> Iterator[Clause]:
    """The leader of an earlier term, and who ended that."""
    name = before.event.member
    text = tr("The previous leader was {member}, elected in term {term}", member=name, term=before.event.term)
    yield holds(text, f"{MEMBER}/{name}", trc("a proof", "its role"), view.now - before.age)
    yield from last_fault(view, name, Verdict.HOLDS)
    if node := node_holding(view, name):
        yield from last_fault(view, f"node/{node}", Verdict.HOLDS)
