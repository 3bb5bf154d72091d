"""The colors that problems give to the diagram and its open parts: red for broken, and amber for waiting or slow."""

from collections.abc import Iterator, Sequence

from core.analysis.incidents.held_gaps import waiting_subjects
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.pod_states import tone_of
from core.journal.events import EdgeCount
from core.journal.traffic import is_failing, is_troubled
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import summary
from core.models import State

BAD, WAIT = "bad", "wait"


def edge_tone(edge: EdgeCount) -> str:
    """Return the tone of some requests, which is empty if they are healthy."""
    return BAD if is_failing(edge) else WAIT if is_troubled(edge) else ""


@isolating
def tones_of(view: ClusterView, failing: Sequence[Problem]) -> dict[str, str]:
    """Return the tone of each subject that has one of these problems, is affected by one, or waits for its part."""
    found = [pair for problem in failing for pair in _tones(view, problem)]
    found += [(subject, WAIT) for subject in sorted(waiting_subjects(failing))]
    found += [(end, BAD) for ends in view.cuts for end in sorted(ends) if failing and end.startswith("node/")]
    return dict(sorted(found, key=lambda pair: pair[1] == BAD))


def pods_with_failures(view: ClusterView, failing: Sequence[Problem]) -> list[str]:
    """Return the Pods at which a failing Service's requests fail. In an exercise, they would point at the cause."""
    problems = [] if view.hidden else [problem for problem in failing if problem.source == Source.REQUESTS]
    return sorted({pod for problem in problems for pod in problem.affected})


def _tones(view: ClusterView, problem: Problem) -> Iterator[tuple[str, str]]:
    if problem.source == Source.REQUESTS:
        edges = [edge for edge in view.recent_traffic.edges if edge.target.lower() == problem.subject]
        yield problem.subject, WAIT if any(map(is_troubled, edges)) and not any(map(is_failing, edges)) else BAD
    elif problem.source == Source.OBJECT:
        yield from ((subject, _object_tone(view, subject)) for subject in (problem.subject, *problem.affected))
    elif problem.source == Source.FAULT:
        yield problem.subject, WAIT
    else:
        yield problem.subject, BAD
        part = view.parts.get(problem.target)
        if part and part.state == State.STOPPED:  # on a node that is only silent, the Pods keep running
            yield from ((subject, BAD) for subject in problem.affected)


def _object_tone(view: ClusterView, subject: str) -> str:
    """A Pod that is pending or not ready waits. One that is ready has a problem only if it keeps restarting."""
    word, *key = subject.split("/")
    pod = view.objects.get("pods", *key) if word == "pod" else None
    return BAD if pod is None or is_ready(pod) or tone_of(summary(pod).word) == BAD else WAIT
