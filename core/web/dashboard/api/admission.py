"""The control API for admission plugins."""

from django.http import HttpRequest, JsonResponse

from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.admission.switching import is_on, purpose
from core.lib.language import translate_noted
from core.web.common.found import cluster_named
from core.web.dashboard.actions import person, switch_plugin
from core.web.dashboard.api.answers import body_of


def every(request: HttpRequest, name: str) -> JsonResponse:
    """In the order in which they are asked."""
    cluster = cluster_named(name)
    plugins = [
        {"name": one.name, "on": is_on(cluster, one), "purpose": translate_noted(purpose(one))} for one in PLUGINS
    ]
    return JsonResponse({"plugins": plugins})


def do(request: HttpRequest, name: str) -> JsonResponse:
    """One plugin, on or off."""
    message = switch_plugin(cluster_named(name), body_of(request), by=person(request))
    return JsonResponse({"message": message, "changed": True})
