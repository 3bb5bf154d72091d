"""The current incident of a copy, as plain text for a report."""

from collections.abc import Collection
from dataclasses import replace
from functools import partial

from core.analysis.incidents.detection import detect, with_cached_reads
from core.analysis.incidents.explanations import explanation_of
from core.analysis.incidents.grouping import incidents, is_noticed_first
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.redaction import HIDDEN
from core.analysis.resilience.results import Incident
from core.journal.traffic import counted_between
from core.lib.kube.secret_values import MASK
from core.lib.language import ENGLISH, LANGUAGES, speaking
from core.models import Cluster
from core.simulator.jobs.runner import Runner


def incident_of(runner: Runner, subjects: Collection[str] = ()) -> Incident | None:
    """Return the most urgent incident, even if it is only progressing. After the users' own, prefer `subjects`."""
    view = view_of(runner)
    problems = sorted(detect(view), key=lambda each: (not is_noticed_first(view, each), each.subject not in subjects))
    if not problems:
        return None
    first = problems[0]
    sentences = _sentences(view, first)
    translations = {code: _translations(runner, first, sentences, code) for code in LANGUAGES if code != ENGLISH}
    return Incident(sentences[0], sentences[1], sentences[2:], translations=translations)


def _translations(runner: Runner, problem: Problem, sentences: tuple[str, ...], code: str) -> dict[str, str]:
    """An explanation is written in its reader's language, and needs the copy, which no longer exists by then."""
    with speaking(code):
        view = view_of(runner)
        same = next(each for each in detect(view) if (each.subject, each.source) == (problem.subject, problem.source))
        translated = _sentences(view, same)
    return dict(zip(sentences, translated, strict=True)) if len(sentences) == len(translated) else {}


def _sentences(view: ClusterView, first: Problem) -> tuple[str, ...]:
    """Return the title, the cause and the explanation."""
    (found,) = incidents(view, [first])
    clauses = explanation_of(view, first).clauses
    if first.source == Source.REQUESTS and clauses[0].evidence.subject == first.subject:
        clauses = clauses[1:]  # the first repeats the title
    return (
        first.text,
        found.cause.summary if found.cause else "",
        *(each.text.replace(MASK, HIDDEN) for each in clauses),
    )


def view_of(runner: Runner) -> ClusterView:
    """A view reads the time from the cluster's row, so it gets a row whose clock stands at the runner's time."""
    runner.save()
    cluster = Cluster.read(runner.cluster.pk)
    cluster.clock_base, cluster.paused = runner.now(), True
    traffic = partial(counted_between, cluster.pk, until=runner.now())
    return with_cached_reads(replace(ClusterView.bare(cluster), now=runner.now(), traffic=traffic, is_shared=True))
