"""Requests for APIServices. Those that you create are stored, and the local ones are computed (`computed.py`).

A stored APIService for metrics.k8s.io replaces that of the built-in metrics-server until you delete it.
"""

from collections.abc import Callable
from typing import Any

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.store.listing import ReadSource
from core.kubernetes.apiserver.verbs import computed, deleting, writing
from core.lib.kube.apiservices import METRICS_SERVICE
from core.lib.kube.errors import MethodNotAllowed, already_exists, not_found
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource
from core.lib.kube.user_agents import AgentRule

BUILT_IN = 'cluster-viz: the APIService "{name}" is built into the simulator, so you cannot change or delete it'


def get(row: Resource, request: Request, view: ReadSource) -> Obj:
    """Return a stored or a local APIService."""
    hides_built_in = request.name == METRICS_SERVICE and AgentRule.HIDE_BUILT_IN_METRICS.applies_to(request.user_agent)
    if hides_built_in and _local(row, request.name, view):
        raise not_found(row.title, request.name)
    return computed.get(row, request, view)


def create(row: Resource, request: Request, batch: Batch) -> Obj:
    """Create an APIService. Raises AlreadyExists for a group version that the API server itself serves."""
    taken = {each["metadata"]["name"] for each in computed.api_services(row, batch)} - {METRICS_SERVICE}
    created = writing.create(row, request, batch)
    if created["metadata"]["name"] in taken:
        raise already_exists(row.name, created["metadata"]["name"])
    return created


def change(row: Resource, request: Request, batch: Batch) -> Obj:
    """Update or patch an APIService. Changing that of the built-in metrics-server creates a stored one in its place."""
    is_patch, local = request.verb == "patch", _local(row, request.name, batch)
    if local is not None and request.name != METRICS_SERVICE:
        raise MethodNotAllowed(BUILT_IN.format(name=request.name))
    if local is None or request.is_apply:
        return (writing.patch if is_patch else writing.update)(row, request, batch)
    base = local | {"metadata": {"name": request.name}}
    new = writing.patched(row, request, base, batch) if is_patch else writing.decoded(row, request, batch)
    new["metadata"].pop("resourceVersion", None)
    return writing.create_by_update(row, request, batch, new)


def delete(row: Resource, request: Request, batch: Batch) -> Obj:
    """Delete a stored APIService. Helm can ask to delete the built-in one after a failed installation."""
    get(row, request, batch)
    if _local(row, request.name, batch):
        raise MethodNotAllowed(BUILT_IN.format(name=request.name))
    return deleting.delete(row, request, batch)


def _local(row: Resource, name: str, view: ReadSource) -> Obj | None:
    if view.find(row.name, "", name) is not None:
        return None
    return next((each for each in computed.api_services(row, view) if each["metadata"]["name"] == name), None)


HANDLERS: dict[str, Callable[[Resource, Request, Any], Obj]] = {
    "get": get,
    "list": computed.list_objects,
    "create": create,
    "update": change,
    "patch": change,
    "delete": delete,
    "deletecollection": deleting.delete_collection,
}
