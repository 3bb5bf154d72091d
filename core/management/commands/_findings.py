"""Lists what `manage.py why` reports, for its JSON output and for `--fix`."""

from collections.abc import Callable, Iterator
from enum import StrEnum
from functools import partial
from typing import Any, NamedTuple

from core.analysis.incidents.explanations import explain_symptom, explanation_of, notices_beside
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.story import story_fields, story_of
from core.analysis.incidents.typed_call import CALL, Failure, explain_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Chain
from core.analysis.why.notices.model import Notice
from core.web.dashboard.incident_reports import incident_fields
from core.web.dashboard.object_notices import notice_fields, object_name, shown_notices


class FindingType(StrEnum):
    """The values of the JSON field `type`. An `EXPLANATION` is that of a subject which no incident affects."""

    INCIDENT = "incident"
    EXPLANATION = "explanation"
    CALL = "call"
    NOTICE = "notice"


class Finding(NamedTuple):
    """One entry of the JSON output. `--fix` searches for its `target`, which is an incident or a panel's address."""

    type: FindingType
    name: str
    target: Incident | str
    fields: Callable[[], dict[str, Any]]


def of_incident(view: ClusterView, incident: Incident) -> Finding:
    """Return the finding of an incident."""
    return Finding(FindingType.INCIDENT, incident.problems[0].name, incident, partial(_incident_fields, view, incident))


def of_explanation(view: ClusterView, address: str, chain: Chain) -> Finding:
    """Return the finding of a subject that waits or fails without an incident."""
    fields = {"subject": address, **_chain_fields(chain.question, chain)}
    return Finding(FindingType.EXPLANATION, object_name(view, address), address, fields.copy)


def of_call(view: ClusterView, failure: Failure) -> Finding:
    """Return the finding of the last typed call."""
    return Finding(
        FindingType.CALL, "your call", CALL, lambda: _chain_fields(failure.title, explain_failure(view, failure))
    )


def of_notice(view: ClusterView, notice: Notice, address: str) -> Finding:
    """Return the finding of a notice. If you have asked about an `address`, all of its findings share one search."""
    target = address or notice.subject
    return Finding(FindingType.NOTICE, object_name(view, target), target, partial(notice_fields, view, notice))


def unexplained_notices(view: ClusterView, address: str) -> Iterator[Notice]:
    """Yield the notices of a subject or of the whole cluster, except those whose fields an explanation names."""
    for notice in shown_notices(view, address or None):
        yield from notices_beside(explain_symptom(view, address or notice.subject), [notice])


def _incident_fields(view: ClusterView, incident: Incident) -> dict[str, Any]:
    chain = explanation_of(view, incident.problems[0])
    explanation = {"steps": [clause.text for clause in chain.clauses], "next": [step.sentence for step in chain.next]}
    story = story_fields(view, story_of(view, incident))
    return incident_fields(view, incident, may_read_values=True) | explanation | {"story": story}


def _chain_fields(title: str, chain: Chain) -> dict[str, Any]:
    return {"title": title, "steps": [clause.text for clause in chain.clauses], "advice": chain.advice}
