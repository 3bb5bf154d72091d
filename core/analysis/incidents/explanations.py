"""Asks `core.analysis.why` about one subject, or about everything in the cluster that waits or fails."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from core.analysis.incidents.detection import detect
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel import packets
from core.analysis.readmodel.cluster_view import NO_PAST_PACKETS, ClusterView, NothingThere, NotKept
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import CLOSED, EXPLANATIONS
from core.analysis.why.answer import Answer, Chain, Verdict, fails, waits, worst
from core.analysis.why.availability import outage
from core.analysis.why.chains import answers, ask, chain_of
from core.analysis.why.notices.model import Notice
from core.analysis.why.notices.table import notices_of
from core.analysis.why.slow_service import AUTOSCALERS, time_spent
from core.analysis.why.subjects import PACKET, Subject, UnknownSubject, address_of, subject_at
from core.lib.kube import unreadable
from core.lib.kube.objects import controller_of, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.storage import CLAIMS
from core.lib.language import tr

OBJECTS_MAX = 200  # of each resource

Step = tuple[Subject, Answer]


def explain(view: ClusterView, address: str) -> Chain | None:
    """Return the result of `explain_symptom` with the subject's notices, or None if there is nothing to report."""
    return with_notices(explain_symptom(view, address), notices_of(view, address))


@isolating
def explain_symptom(view: ClusterView, address: str) -> Chain | None:
    """Explain why a subject waits or fails, or return None if it does neither. `address` is that of its panel.

    Raises UnknownSubject, and NothingThere if the sender or receiver of a packet does not exist, or during a drill.
    """
    if EXPLANATIONS in view.hidden:
        raise NothingThere(CLOSED)
    kind, _, subject = address.partition("/")
    if kind == PACKET and view.is_past:
        raise NotKept(tr(NO_PAST_PACKETS))
    walk = packets.read(view, *packets.parts_of(subject)).walk if kind == PACKET else None
    chain = ask(view, address, walk)
    if not chain and kind == "service" and (found := time_spent(view, subject_at(view, address))):
        chain = Chain(found.symptom.asked(), found.clauses, ())
    return chain and for_display(view, chain)


def with_notices(chain: Chain | None, notices: Iterable[Notice]) -> Chain | None:
    """Add notices and their advice at the end of an explanation, unless it already names their fields."""
    explained = chain or Chain(tr("What has no effect?"), (), ())
    clauses = [each.clause for each in notices_beside(chain, notices)]
    if not clauses:
        return chain
    advice = dict.fromkeys([explained.advice, *(each.mismatch.advice for each in clauses if each.mismatch)])
    return replace(explained, clauses=(*explained.clauses, *clauses), advice=" ".join(filter(None, advice)))


def notices_beside(chain: Chain | None, notices: Iterable[Notice]) -> list[Notice]:
    """Return the notices whose fields an explanation does not name."""
    named = {each.mismatch.field[:4] for each in (chain.clauses if chain else ()) if each.mismatch}
    return [each for each in notices if not (each.clause.mismatch and each.clause.mismatch.field[:4] in named)]


def for_display(view: ClusterView, chain: Chain) -> Chain:
    """Leave out implied clauses. Add the advice, unless the subject has recovered or an exercise hides anything."""
    needs_advice = not view.hidden and worst(chain.clauses) != Verdict.HOLDS
    of_fields = [each.mismatch.advice for each in chain.clauses if each.mismatch and each.mismatch.advice]
    advice = dict.fromkeys((of_fields or [each.advice for each in chain.clauses]) if needs_advice else ())
    clauses = tuple(each for each in chain.clauses if not each.is_implied)
    return replace(chain, clauses=clauses, advice=" ".join(filter(None, advice)))


def problems(view: ClusterView) -> Iterator[tuple[str, Chain]]:
    """Yield each subject that waits, fails or has a notice, with its explanation, most urgent first. A drill has none."""
    notices: dict[str, list[Notice]] = {}
    for notice in notices_of(view):
        notices.setdefault(notice.subject, []).append(notice)
    for subject, chain in waiting_or_failing(view):
        yield subject, with_notices(chain, notices.pop(subject, ())) or chain
    for subject, remaining in notices.items():
        if only_notices := with_notices(None, remaining):
            yield subject, only_notices


def waiting_or_failing(view: ClusterView) -> Iterator[tuple[str, Chain]]:
    """Yield the same as `problems`, but no notices."""
    detected = detect(view)
    for problem in detected:
        yield problem.subject, explanation_of(view, problem)
    if EXPLANATIONS in view.hidden or outage(view) is not None:
        return
    listed = {problem.subject for problem in detected}
    for subject in subjects(view):
        if subject not in listed and (chain := ask(view, subject)) and worst(chain.clauses) != Verdict.HOLDS:
            yield subject, for_display(view, chain)


def subjects(view: ClusterView) -> Iterator[str]:
    """Yield the objects that can wait without having a problem, such as a running Job or an unused claim."""
    for resource in (*WORKLOADS, "pods", CLAIMS, "services", AUTOSCALERS):
        objects = view.objects.all(resource)[:OBJECTS_MAX]
        for obj in unreadable.select(lambda each: controller_of(each) is None, objects):
            yield address_of(resource, key_of(obj))


def steps_of(view: ClusterView, subject: str, *, is_named: bool = False) -> list[Step]:
    """Return each subject that the explanation passes through, with its text there. The root comes last."""
    try:
        return list(answers(view, subject_at(view, subject, is_named=is_named)))
    except UnknownSubject:
        return []


@isolating
def explanation_of(view: ClusterView, problem: Problem) -> Chain:
    """Explain a problem. If no question covers it, the explanation repeats the symptom."""
    symptom = (fails if problem.warn_at <= view.now else waits)(problem.text, problem.subject)
    chain = chain_of(steps_of(view, problem.subject))
    return for_display(view, chain) if chain and chain.clauses else Chain(tr("What is wrong?"), (symptom,), ())
