"""Asking why: from what one sees down to the root cause.

`ask` puts the questions about a thing in their order, and the first that has something to say is answered. Where its answer
names another thing as the reason, that one is asked too, and so on. What was said already is not said again.
"""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.why.answer import Answer, Chain, Clause, Next, clause, waits, worst
from core.analysis.why.containers import without_commands
from core.analysis.why.questions import about
from core.analysis.why.subjects import Thing, UnknownSubject, thing_at
from core.analysis.why.symptoms import NOT_READY
from core.analysis.why.view import View
from core.linux.network.topology import Walk

DEPTH_MAX = 8  # things that one chain leads through


def ask(view: View, address: str, walk: Walk | None = None) -> Chain | None:
    """Why the thing is as it is; None when nothing about it waits or fails. `walk`: where a packet went, if it is one.

    Raises UnknownSubject.
    """
    return chain_of(list(answers(view, thing_at(view, address, walk=walk))))


def chain_of(found: list[tuple[Thing, Answer]]) -> Chain | None:
    """Join the results of `answers` into one explanation."""
    if not found:
        return None
    clauses: list[Clause] = []
    steps: list[Next] = []
    for number, (thing, answer) in enumerate(found):
        if number and not _is_introduced(clauses, thing):
            rest = tuple(one for _, later in found[number:] for one in later.clauses)
            clauses.append(clause(worst(rest), answer.symptom.said_of(thing.first), thing.address, "status"))
        clauses += (one for one in answer.clauses if not _was_said(clauses, one))
        steps += (one for one in answer.next if one not in steps)
    if not clauses:  # the only reason is a Pod that has no explanation of its own, such as one that starts in the past
        reason = found[0][1].because or found[0][0].address
        clauses.append(waits(NOT_READY.said_of(reason.rpartition("/")[2]), reason, "status"))
    steps.sort(key=lambda step: (step.after is None, step.after or 0.0))
    return Chain(found[0][1].symptom.asked(), tuple(clauses), tuple(steps))


def answers(view: View, thing: Thing) -> Iterator[tuple[Thing, Answer]]:
    """The thing's, then that of its reason, until nobody has another; a circle ends where it began."""
    asked = {thing.address}
    while (answer := answer_of(view, thing)) is not None:
        yield thing, answer
        if not answer.because or answer.because in asked or len(asked) >= DEPTH_MAX:
            return
        asked.add(answer.because)
        try:
            thing = thing_at(view, answer.because, is_named=True)
        except UnknownSubject:
            return


def answer_of(view: View, thing: Thing) -> Answer | None:
    """Of the first question about it that has one."""
    found = next(filter(None, (question.why(view, thing) for question in about(thing))), None)
    if found is None or view.shows_commands or thing.kind not in ("pods", "jobs.batch"):
        return found
    pod = thing.obj["spec"].get("template", thing.obj)
    return replace(found, clauses=tuple(without_commands(each, pod) for each in found.clauses))


def _is_introduced(clauses: list[Clause], thing: Thing) -> bool:
    """Whether the last clause was about it already."""
    return bool(clauses) and clauses[-1].proof.subject == thing.address


def _was_said(clauses: list[Clause], one: Clause) -> bool:
    """Also as a part of another sentence."""
    text = one.text.rstrip(".").lower()
    return any(text in said.text.lower() for said in clauses)
