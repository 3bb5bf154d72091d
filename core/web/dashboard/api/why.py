"""Why something waits or fails, for tools: the chain that the panels show, with the addresses of its proofs."""

from typing import Any

from django.http import HttpRequest, JsonResponse
from django.urls import reverse

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.subjects import named
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.dashboard.inspect.panel_access import as_seen


def one(request: HttpRequest, name: str, subject: str) -> JsonResponse:
    """`subject` as to kubectl, or by the address of a panel. Of what neither waits nor fails the question is null."""
    view, address = ClusterView.of(cluster_named(name)), named(subject)
    view = as_seen(view, visitor_of(request).rights(name))
    fields = {"subject": address, **explanation_fields(view, address, reverse("stage", args=[name]))}
    optional = {"incidents": _incidents(view, address), "notices": _notices(view, address)}
    return JsonResponse(fields | {name: found for name, found in optional.items() if found})


def _notices(view: ClusterView, address: str) -> list[dict[str, Any]]:
    from core.web.dashboard.object_notices import notice_fields, shown_notices  # on first use, like the panels

    return [notice_fields(view, each) for each in shown_notices(view, address)]


def _incidents(view: ClusterView, address: str) -> list[dict[str, Any]]:
    from core.analysis.incidents.grouping import incidents  # on first use, like the panels
    from core.analysis.incidents.story import story_fields, story_of

    found = (each for each in incidents(view) if each.affects(address))
    return [{"id": each.id, "story": story_fields(view, story_of(view, each))} for each in found]


def explanation_fields(view: ClusterView, address: str, dashboard_url: str) -> dict[str, Any]:
    """Explain the subject at `address`, with links below `dashboard_url`. Raises UnknownSubject and NothingThere."""
    from core.analysis.incidents.explanations import explain_symptom
    from core.web.dashboard.inspect.explaining import linked  # on first use, like the panels

    chain = explain_symptom(view, address)
    if chain is None:
        return {"question": None, "clauses": [], "next": []}
    reasons, steps = linked(view, chain, address)
    return {
        "question": chain.question,
        "clauses": [
            {
                "text": clause.text,
                "verdict": clause.verdict,
                "proof": clause.evidence._asdict(),
                "link": dashboard_url + reason.link,
            }
            for clause, reason in zip(chain.clauses, reasons, strict=True)
        ],
        "next": [
            {"text": step.text, "after": step.after, "subject": step.subject, "link": dashboard_url + reason.link}
            for step, reason in zip(chain.next, steps, strict=True)
        ],
    }
