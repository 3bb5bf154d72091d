"""The input and the result of authorization: what a request asks for, and whether it is allowed.

Reference: apiserver `pkg/authorization/authorizer/interfaces.go`, `pkg/endpoints/request/requestinfo.go`.
"""

from typing import NamedTuple

from core.lib.apimachinery.fieldselectors import exact_matches
from core.lib.apimachinery.formats import path_segment
from core.lib.kube.requests import Request
from core.lib.kube.resources import REGISTRY, stored_resource

NODE_NAME = "spec.nodeName"


class Attributes(NamedTuple):
    """The attributes of a request that authorization checks: a verb, and a resource or a non-resource path.

    node   the node to which a field selector restricts a list or a watch
    """

    verb: str
    group: str = ""
    resource: str = ""
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    path: str = ""
    node: str = ""


class Decision(NamedTuple):
    """An authorization decision. `reason` names the binding that allows the request, explains a denial, or is empty."""

    allowed: bool
    reason: str = ""


def attributes_of(request: Request) -> Attributes:
    """Return the attributes by which a request is authorized.

    A create has no name yet, unless it is of a subresource. A list or a watch takes its name from a field selector on
    `metadata.name`, so that `resourceNames` can allow it.
    """
    row = REGISTRY.get(request.resource) or stored_resource(request.resource, namespaced=True)
    name, node = "" if request.verb == "create" and not request.subresource else request.name, ""
    namespace = request.name if row.name == "namespaces" else request.namespace
    if request.verb in ("list", "watch") and isinstance(selector := request.options.get("fieldSelector"), str):
        required = exact_matches(selector)
        selected, node = required.get("metadata.name", ""), required.get(NODE_NAME, "")
        if not name and path_segment(selected) is None:
            name = selected
    return Attributes(request.verb, row.group, row.plural, request.subresource, namespace, name, "", node)
