"""Words the stages of the current failures for a screen reader, which announces each text once.

A text therefore has no figure that changes during its stage: no countdown, age, rate or count. The line above the
diagram and the incident pane have those. An incident whose cause an exercise hides has no stages.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NotRequired, TypedDict

from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.why.outlook import node_stages
from core.journal.events import Elected
from core.lib.impairments import ETCD
from core.lib.language import tr
from core.web.dashboard.incident_reports import explained_incidents

LISTED_MAX = 3  # of Services, and of further incidents


class Stage(TypedDict):
    """The page announces `end` when the subject has recovered. It omits a summary if it has named the subject."""

    subject: str
    text: str
    end: NotRequired[str]
    is_summary: NotRequired[bool]


@isolating
def stages_of(
    view: ClusterView, line: Mapping[str, Any], found: Sequence[Incident], expected: Sequence[Incident]
) -> list[Stage]:
    """Return the current stages. `line` has the outlook's fields, and a lab has declared the `expected`."""
    incidents = explained_incidents(view, found) if found else []
    drawn = [*incidents, *explained_incidents(view, expected)] if expected else incidents
    problems = [problem for incident in drawn if not incident.is_recovering for problem in incident.problems]
    causes = [incident.problems[0] for incident in incidents]
    first = [Stage(subject=line["subject"], text=line["headline"])] if line else []
    details = [*_of_nodes(view, problems), *_of_election(view, drawn), *_of_requests(view, problems)]
    return [_with_end(view, stage) for stage in (*first, *details, *_summaries(causes[len(first) :]))]


def _with_end(view: ClusterView, stage: Stage) -> Stage:
    """Add the end of a time in which etcd has no leader. The incident of a missing member can outlast it."""
    if stage["subject"] == f"{ETCD}/" and not view.status["etcd"]["leader"]:
        stage["end"] = tr("etcd has a leader again, and can accept writes.")
    return stage


def _of_election(view: ClusterView, incidents: Sequence[Incident]) -> Iterator[Stage]:
    """Name the leader that was elected while a member was missing. An election can fall between two reports."""
    leader = view.status["etcd"]["leader"]
    missing = [(each.since, each.problems[0]) for each in incidents if each.problems[0].source == Source.MEMBER]
    for since, problem in missing[:1] if leader else ():
        elections = view.journal(Elected, most=1, member=leader)
        if since is not None and any(view.now - past.age >= since for past in elections):
            yield Stage(subject=problem.subject, text=tr("etcd has elected {member} as its new leader.", member=leader))


def _of_nodes(view: ClusterView, problems: Sequence[Problem]) -> Iterator[Stage]:
    subjects = sorted({problem.subject for problem in problems if problem.source == Source.SILENT_NODE})
    for text in node_stages(view, [subject.removeprefix("node/") for subject in subjects]):
        yield Stage(subject=subjects[0], text=text)


def _of_requests(view: ClusterView, problems: Sequence[Problem]) -> Iterator[Stage]:
    subjects = [problem.subject for problem in problems if problem.source == Source.REQUESTS]
    for subject in subjects[:LISTED_MAX]:
        service = subject.removeprefix("service/")
        if view.recent_traffic.failed_percent(service):
            end = tr("Requests to {service} no longer fail.", service=service)
            yield Stage(subject=subject, text=tr("Requests to {service} fail.", service=service), end=end)
        else:
            yield Stage(subject=subject, text=tr("Requests to {service} are slow.", service=service))


def _summaries(causes: Sequence[Problem]) -> Iterator[Stage]:
    for problem in causes[:LISTED_MAX]:
        yield Stage(subject=problem.subject, text=tr("Another incident: {name}.", name=problem.name), is_summary=True)
