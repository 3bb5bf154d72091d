"""What a write caused, over the API: as a trace that other tools can open."""

from django.http import HttpRequest, JsonResponse

from core.dashboard.api.answers import problem
from core.dashboard.found import cluster_named
from core.language import retold
from core.readmodel.cluster_view import ClusterView, NothingThere


def trace(request: HttpRequest, name: str, revision: int) -> JsonResponse:
    """In OTLP's JSON."""
    from core.dashboard.inspect.follow import facts, otlp  # on first use, like the panels

    cluster = cluster_named(name)
    try:
        found = facts.read(ClusterView.of(cluster), str(revision))
    except NothingThere as error:
        return problem(retold(str(error)), 404)
    return JsonResponse(otlp.export(cluster, found))
