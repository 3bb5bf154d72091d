"""The current incident of a copy, as plain text for a report."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from core.analysis.incidents.detection import detect, with_cached_reads
from core.analysis.incidents.explanations import explanation_of, steps_of
from core.analysis.incidents.grouping import incidents, is_noticed_first
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.masks import HIDDEN
from core.analysis.resilience.results import Assumption, Incident
from core.analysis.why.chains import chain_of
from core.analysis.why.mismatches import path_text
from core.journal.traffic import counted_between
from core.lib.confidential import MASK
from core.lib.kube.requests import ADMIN
from core.lib.kube.resources import REGISTRY
from core.lib.language import ENGLISH, LANGUAGES, noted, speaking, translate_noted
from core.models import Cluster
from core.simulator.jobs.runner import Runner

EXPERIMENT = noted("Resilience report")


def incident_of(runner: Runner, subjects: Collection[str] = (), documents: Sequence[Document] = ()) -> Incident | None:
    """Return the most urgent incident, even if it is only progressing. After the users' own, prefer `subjects`.

    With `documents`, add the advice of the explanation, and the location of the field that it names.
    """
    view = view_of(runner)
    problems = sorted(detect(view), key=lambda each: (not is_noticed_first(view, each), each.subject not in subjects))
    if not problems:
        return None
    first = problems[0]
    sentences = _sentences(view, first)
    translations = {code: _translations(runner, first, sentences, code) for code in LANGUAGES if code != ENGLISH}
    title, cause, advice, *explanation = sentences
    incident = Incident(title, cause, tuple(explanation), translations=translations)
    if not documents:
        return incident
    fields = [each.mismatch.field for each in explanation_of(view, first).clauses if each.mismatch]
    place = note_at(documents, fields[-1].address, path_text(fields[-1].path)) if fields else Assumption("")
    return replace(incident, advice=advice, file=place.file, line=place.line)


def cause_of(view: ClusterView, subjects: Sequence[str]) -> dict[str, str]:
    """Return the explanations of the subjects as one text, by language."""
    found = {}
    for code in LANGUAGES:
        with speaking(code):
            chains = filter(None, (chain_of(steps_of(view, each)) for each in subjects))
            texts = dict.fromkeys(each.text for chain in chains for each in chain.clauses if not each.is_implied)
            found[code] = " ".join(text for text in texts if not _names_experiment(text)).replace(MASK, HIDDEN)
    return found


def note_at(documents: Sequence[Document], address: tuple[str, str, str], path: str, text: str = "") -> Assumption:
    """Return a sentence with the location of a field, if the input has its object."""
    resource, namespace, name = address
    key = f"{REGISTRY[resource].kind}/{namespace or 'default'}/{name}" if resource in REGISTRY else ""
    return next((each.note(text, path) for each in documents if each.key == key), Assumption(text))


def _translations(runner: Runner, problem: Problem, sentences: tuple[str, ...], code: str) -> dict[str, str]:
    """An explanation is written in its reader's language, and needs the copy, which no longer exists by then."""
    with speaking(code):
        view = view_of(runner)
        same = next(each for each in detect(view) if (each.subject, each.source) == (problem.subject, problem.source))
        translated = _sentences(view, same)
    return dict(zip(sentences, translated, strict=True)) if len(sentences) == len(translated) else {}


def _sentences(view: ClusterView, first: Problem) -> tuple[str, ...]:
    """Return the title, the cause, the advice and the explanation, without the report's own actions."""
    (found,) = incidents(view, [first])
    chain = explanation_of(view, first)
    clauses = chain.clauses
    if first.source == Source.REQUESTS and clauses[0].evidence.subject == first.subject:
        clauses = clauses[1:]  # the first repeats the title
    cause = found.cause.summary if found.cause else ""
    return (
        first.text,
        "" if ADMIN.name in cause or _names_experiment(cause) else cause,
        chain.advice,
        *(each.text.replace(MASK, HIDDEN) for each in clauses if not _names_experiment(each.text)),
    )


def _names_experiment(text: str) -> bool:
    return EXPERIMENT in text or translate_noted(EXPERIMENT) in text


def view_of(runner: Runner) -> ClusterView:
    """A view reads the time from the cluster's row, so it gets a row whose clock stands at the runner's time."""
    runner.save()
    cluster = Cluster.read(runner.cluster.pk)
    cluster.clock_base, cluster.paused = runner.now(), True
    traffic = partial(counted_between, cluster.pk, until=runner.now())
    view = replace(ClusterView.bare(cluster), now=runner.now(), traffic=traffic)
    return with_cached_reads(replace(view, is_shared=True, keeps_ended_outages=True))
