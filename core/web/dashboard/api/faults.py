"""The control API for faults."""

from django.http import HttpRequest, JsonResponse

from core.analysis.readmodel.hidden_components import hidden_in, is_hidden, is_visible
from core.analysis.readmodel.secrecy import INTERNALS
from core.journal.events import Intervened
from core.journal.reading import newest
from core.lib.language import translate_noted
from core.models import Fault
from core.simulator.engine.injection.dispatch import VERBS
from core.simulator.engine.lifecycle.status import faults_status
from core.simulator.faults import targets
from core.web.common.found import cluster_named
from core.web.dashboard.actions import break_or_heal, person
from core.web.dashboard.api.answers import body_of

DONE_MAX = 30  # actions that are named, the newest first


def every(request: HttpRequest, name: str) -> JsonResponse:
    """Return the active faults, the possible ones, and the recent ones with the numbers of their impact reports."""
    cluster = cluster_named(name)
    hidden = hidden_in(cluster.pk)
    broken = [row for row in faults_status(cluster, Fault.open(cluster.pk)) if not is_hidden(row["target"], hidden)]
    done = [
        {"id": one.seq, "at": one.time, **one.event.to_wire()}
        for one in newest(cluster.pk, [Intervened], DONE_MAX)
        if is_visible(one.event, hidden)
    ]
    return JsonResponse(
        {
            "broken": [] if INTERNALS in hidden else broken,
            "done": done,
            "verbs": list(VERBS),
            "targets": targets(cluster),
        }
        | ({"hidden": translate_noted(hidden[INTERNALS])} if INTERNALS in hidden else {})
    )


def do(request: HttpRequest, name: str) -> JsonResponse:
    """One verb to one target."""
    message = break_or_heal(cluster_named(name), body_of(request), by=person(request))
    return JsonResponse({"message": message, "changed": True})
