"""Runs one API request through its stages. After authorization, the verb or the subresource selects the handler.

authentication → authorization → then the verb's handler: decode → mutating admission → defaulting → validation →
validating admission → the staged etcd operation. A handler returns the object or raises ApiError. Each stage leaves a
line in the request's trace.
"""

import logging
from collections.abc import Callable
from functools import partial
from typing import Any

from core.kubernetes.apiserver.access.attributes import attributes_of
from core.kubernetes.apiserver.access.authorization import authorize
from core.kubernetes.apiserver.admission.connections import admit_connection
from core.kubernetes.apiserver.processing import options
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.conversion_webhooks import convert_with
from core.kubernetes.apiserver.processing.deferred import Deferred
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.store.listing import ReadSource
from core.kubernetes.apiserver.verbs import apiservices, computed, deleting, measuring, reading, repeated, writing
from core.kubernetes.apiserver.verbs.customresources import check_request
from core.kubernetes.apiserver.verbs.reviews import REVIEWS
from core.kubernetes.apiserver.verbs.subresources import SUBRESOURCES, create_binding
from core.lib.apimachinery.conversion import answered, stored_row
from core.lib.apimachinery.customversions import converting, uses_webhook
from core.lib.kube import unreadable
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError, BadRequest, MethodNotAllowed, NotFound
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ANONYMOUS, CREATED, OK, Credential, Request
from core.lib.kube.resources import API_SERVICES, MEASURED, REGISTRY, Resource
from core.lib.language import noted
from core.models.store import store

logger = logging.getLogger(__name__)

Handler = Callable[[Resource, Request, Any], Obj]

TOO_DEEP = "the object is nested too deeply"
INTERNAL = "Internal error occurred: {kind}"
ALLOWED = noted("allowed")

READS: dict[str, Handler] = {"get": reading.get, "list": reading.list_objects}
WRITES: dict[str, Handler] = {
    "create": writing.create,
    "update": writing.update,
    "patch": writing.patch,
    "delete": deleting.delete,
    "deletecollection": deleting.delete_collection,
}
VERBS = READS | WRITES
COMPUTED: dict[str, Handler] = {"get": computed.get, "list": computed.list_objects}
MEASURES: dict[str, Handler] = {"get": measuring.get, "list": measuring.list_metrics}


def decide(request: Request, view: Batch | ReadSource) -> Obj:
    """Authorize a request, run its handler, and return the response. Writes are staged in `view`. Raises ApiError."""
    row = authorize_request(request, view)
    handler = repeated.HANDLERS.get((request.verb, row.name, request.subresource)) or handler_of(row, request)
    options.check(request)
    request.code, request.warnings = CREATED if request.verb == "create" else OK, []
    try:
        if uses_webhook(row) and isinstance(view, Batch):
            with converting(partial(convert_with, view.call_webhooks)):
                return handler(row, request, view)
        return answered(row, handler(stored_row(row), request, view))
    except ApiError, Deferred:
        raise
    except RecursionError:
        raise BadRequest(TOO_DEEP) from None
    except Exception as error:  # a bug in a handler fails only this request, not the batch
        store.check()
        unreadable.note(f"{request.resource} {request.name}")
        logger.exception("%s %s/%s %s failed", request.verb, request.resource, request.subresource, request.name)
        raise ApiError(INTERNAL.format(kind=type(error).__name__)) from error


def authorize_request(request: Request, view: Batch | ReadSource) -> Resource:
    """Check that the user may make the request, and return the requested API resource. Raises NotFound or Forbidden."""
    row = REGISTRY.get(request.resource) or view.registry.find(request.resource, request.version)
    if row is None:
        raise NotFound
    trace, user = view.trace, request.user
    if trace.is_recorded:
        trace.note(Stage.AUTHENTICATION, Credential.NONE if user == ANONYMOUS else request.credential, user.name)
    decision = authorize(view.authorizer, user, attributes_of(request))
    trace.note(Stage.AUTHORIZATION, ALLOWED, decision.reason)
    return row


def handler_of(row: Resource, request: Request) -> Handler:
    """Return the handler for a request's verb and subresource.

    Raises NotFound for an unknown subresource, and MethodNotAllowed for an unsupported verb.
    """
    if isinstance(row, CustomResource):
        check_request(row, request)
    if request.subresource:
        if request.subresource not in row.subresources:
            raise NotFound
        if request.connect_options is not None:
            return admit_connection
        handler = SUBRESOURCES.get((request.subresource, request.verb))
    elif row.name in REVIEWS:
        handler = REVIEWS[row.name] if request.verb == "create" else None
    elif row.name == API_SERVICES:
        handler = apiservices.HANDLERS.get(request.verb)
    elif row.name == "bindings":
        handler = create_binding if request.verb == "create" else None
    else:
        verbs = MEASURES if row in MEASURED else COMPUTED if row.name in computed.COMPUTED else VERBS
        handler = verbs.get(request.verb) if request.verb in row.verbs else None
    if handler is None:
        raise MethodNotAllowed
    return handler
