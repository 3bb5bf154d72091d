"""What a write caused, over the API: as a trace that other tools can open."""

from django.http import HttpRequest, JsonResponse

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.lib.language import translate_noted
from core.web.common.found import cluster_named
from core.web.dashboard.api.answers import problem


def trace(request: HttpRequest, name: str, revision: int) -> JsonResponse:
    """In OTLP's JSON."""
    from core.web.dashboard.inspect.follow import facts, otlp  # on first use, like the panels

    cluster = cluster_named(name)
    try:
        found = facts.read(ClusterView.of(cluster), str(revision))
    except NothingThere as error:
        return problem(translate_noted(str(error)), 404)
    return JsonResponse(otlp.export(cluster, found))
