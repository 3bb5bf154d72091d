"""Serves the line above the diagram that says what happens next."""

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.dashboard.found import cluster_named
from core.dashboard.views.inspector import moment_asked
from core.dashboard.views.stage import told


@require_GET
def outlook(request: HttpRequest, name: str) -> HttpResponse:
    """Return the most urgent problem as JSON: now, or with `?at=` at an earlier time."""
    from core.dashboard.outlook import outlook_fields  # on first use, like the panels

    cluster = cluster_named(name)
    return told(lambda: outlook_fields(moment_asked(request, cluster)), cluster)
