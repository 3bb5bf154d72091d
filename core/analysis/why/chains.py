"""Follows an explanation from the symptom to the root cause.

`ask` tries the questions about a subject in order, and takes the first answer. If that names another subject as the
cause, it continues there. It omits repeated clauses.
"""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.readmodel.isolation import isolating
from core.analysis.why.answer import Answer, Chain, Clause, Next, clause, waits, worst
from core.analysis.why.containers import without_commands
from core.analysis.why.held_work import without_empty_promises
from core.analysis.why.missing_defaults import with_missing_default
from core.analysis.why.questions import about
from core.analysis.why.stand_in_causes import assumptions_first, without_blame
from core.analysis.why.subjects import Subject, UnknownSubject, subject_at
from core.analysis.why.symptoms import NOT_READY, UNREADABLE
from core.analysis.why.view import View
from core.lib.kube import unreadable
from core.lib.kube.pods import template_of
from core.lib.language import tr
from core.linux.network.topology import Walk

DEPTH_MAX = 8  # things that one chain leads through


def ask(view: View, address: str, walk: Walk | None = None) -> Chain | None:
    """Why the subject is as it is; None when nothing about it waits or fails. `walk`: where a packet went, if it is one.

    Raises UnknownSubject.
    """
    return chain_of(list(answers(view, subject_at(view, address, walk=walk))))


def chain_of(found: list[tuple[Subject, Answer]]) -> Chain | None:
    """Join the results of `answers` into one explanation."""
    if not found:
        return None
    clauses: list[Clause] = []
    steps: list[Next] = []
    for number, (subject, answer) in enumerate(found):
        reasons = [each for each in clauses if not each.is_assumption]
        is_introduced = reasons and reasons[-1].evidence.subject == subject.address
        if number and not is_introduced:
            rest = tuple(one for _, later in found[number:] for one in later.clauses)
            clauses.append(
                clause(worst(rest), answer.symptom.statement_about(subject.first), subject.address, "status")
            )
        clauses += (one for one in answer.clauses if not _is_repetition(clauses, one))
        steps += (one for one in answer.next if one not in steps)
    if not clauses:  # the only reason is a Pod that has no explanation of its own, such as one that starts in the past
        reason = found[0][1].because or found[0][0].address
        clauses.append(waits(NOT_READY.statement_about(reason.rpartition("/")[2]), reason, "status"))
    steps.sort(key=lambda step: (step.after is None, step.after or 0.0))
    return Chain(found[0][1].symptom.asked(), tuple(assumptions_first(clauses)), tuple(steps))


def answers(view: View, subject: Subject) -> Iterator[tuple[Subject, Answer]]:
    """The subject's, then that of its reason, until nobody has another; a circle ends where it began."""
    asked = {subject.address}
    while (answer := answer_of(view, subject)) is not None:
        yield subject, answer
        if not answer.because or answer.because in asked or len(asked) >= DEPTH_MAX:
            return
        asked.add(answer.because)
        try:
            subject = subject_at(view, answer.because, is_named=True)
        except UnknownSubject:
            return


def answer_of(view: View, subject: Subject) -> Answer | None:
    """Return the answer to the first question about it that has one. It starts with any gap in the simulator."""
    with unreadable.collecting() as met:
        try:
            found = _first_answer(view, subject)
        except Exception as error:
            unreadable.report(error, subject.obj or subject.address)
            return Answer(UNREADABLE, (_gap(subject, tr(unreadable.EXPLANATION)),))
    if found is None:
        return None
    notices = unreadable.notices(met)
    if subject.obj and subject.obj["metadata"].get("uid") in view.simulator_gaps:
        notices.insert(0, tr(unreadable.EXPLANATION))
    return replace(found, clauses=(*(_gap(subject, text) for text in notices), *found.clauses)) if notices else found


def _gap(subject: Subject, text: str) -> Clause:
    return waits(text.removesuffix("."), subject.address)


@isolating
def _first_answer(view: View, subject: Subject) -> Answer | None:
    found = next(filter(None, (question.why(view, subject) for question in about(subject))), None)
    if found is not None and subject.obj:
        found = without_empty_promises(view, with_missing_default(view, subject, found))
        found = without_blame(view, found)
    if found is None or view.shows_commands or subject.kind not in ("pods", "jobs.batch"):
        return found
    pod = template_of(subject.obj) | {"metadata": subject.obj["metadata"]}
    return replace(found, clauses=tuple(without_commands(each, pod) for each in found.clauses))


def _is_repetition(clauses: list[Clause], one: Clause) -> bool:
    """Also as a part of another sentence."""
    text = one.text.rstrip(".").lower()
    return any(text in earlier.text.lower() for earlier in clauses)
