"""Requests for resources: from a path and a method to a `Request`, and from its answer to a response."""

from collections.abc import Callable, Sequence
from concurrent.futures import Executor
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from core.journal.actors import STUDENT, TEACHER
from core.kubernetes.apiserver.access.authorization import Attributes, authorize
from core.kubernetes.apiserver.access.shells import record_shell
from core.kubernetes.apiserver.admission.connections import needs_admission
from core.kubernetes.apiserver.http import bodies, nodestats, podlogs, query
from core.kubernetes.apiserver.http.addon_warnings import addon_warnings
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.negotiation import Form
from core.kubernetes.apiserver.http.paths import ResourcePath
from core.kubernetes.apiserver.http.responses import Answer, of_list, of_object, page_not_found, warnings
from core.kubernetes.apiserver.http.streams import subresources
from core.kubernetes.apiserver.http.views import shown
from core.kubernetes.apiserver.http.watching import WatchStream, check_room
from core.kubernetes.apiserver.processing.batcher import Submission
from core.kubernetes.apiserver.processing.secret_attempts import record_unreadable
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store import aggregation
from core.lib.kube.consumption import KUBELET_PATHS
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import (
    ApiError,
    BadRequest,
    MethodNotAllowed,
    NotAcceptable,
    NotAuthorized,
    NotFound,
    qualified,
)
from core.lib.kube.missing_kinds import notice_for_name
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Credential, Request, User, client_cause
from core.lib.kube.resources import REGISTRY, Resource, find_by_path

NOT_SERVED = "the server does not support {resource}/{subresource}"
BAD_INCLUDE = (
    'Unable to convert to Table as requested: includeObject: Invalid value: "{include}":'
    " must be 'Metadata', 'Object', 'None', or empty"
)
WATCH_IN_YAML = "406: Not Acceptable\n\nAvailable representations: application/json;stream=watch"

# (method, whether the path names one object) → verb
VERBS = {
    ("GET", True): "get",
    ("HEAD", True): "get",
    ("GET", False): "list",
    ("HEAD", False): "list",
    ("POST", True): "create",
    ("POST", False): "create",
    ("PUT", True): "update",
    ("PATCH", True): "patch",
    ("DELETE", True): "delete",
    ("DELETE", False): "deletecollection",
}
METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")
ACROSS_NAMESPACES = ("list", "watch")
WITHOUT_ROWS = ("binding", "eviction", "token")
OF_MANY = ("list", "deletecollection")

STREAMING = ("attach", "exec", "portforward", "proxy")

DEPRECATED = {
    "componentstatuses": "v1 ComponentStatus is deprecated in v1.19+",
    "endpoints": "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
}


@dataclass(frozen=True, slots=True)
class Asked:
    """An HTTP request for a resource, with its parsed path, verb, options and response format."""

    entry: Entry
    incoming: Incoming
    path: ResourcePath
    verb: str
    options: dict[str, Any]
    form: Form
    pretty: bool


@dataclass(frozen=True, slots=True)
class Write:
    """A decoded request that needs a transaction. `respond` turns its result into the response, or raises ApiError."""

    entry: Entry
    request: Request
    respond: Callable[[Obj | ApiError], Answer]

    def submit(self) -> Answer:
        """Execute the request, and wait for its result. Raises ApiError."""
        return self.respond(self.entry.batcher.submit(self.request))

    def finish(self, submission: Submission) -> Answer:
        """Wait for the result of the request, which `Batcher.submit_all` has tried once. Raises ApiError."""
        return self.respond(self.entry.batcher.finish(submission))


def verb_of(incoming: Incoming, path: ResourcePath) -> str:
    """Return the Kubernetes verb for an HTTP method and path. An unknown method keeps its name, in lowercase."""
    if path.is_watch:
        return "watch"
    verb = VERBS.get((incoming.method, bool(path.name)), incoming.method.lower())
    if verb == "list" and b"watch" in incoming.query_string and query.options(incoming.query_string).get("watch"):
        return "watch"
    return verb


def attributes(verb: str, path: ResourcePath) -> Attributes:
    """Return the authorization attributes for a path. A request for a Namespace counts as one in that namespace."""
    namespace = path.name if path.plural == "namespaces" and not path.group else path.namespace
    return Attributes(verb, path.group, path.plural, path.subresource, namespace, path.name)


def has_tables(path: ResourcePath) -> bool:
    """Return whether the resource at a path has a Table view. Create-only resources, such as reviews, have none."""
    row = find_by_path(path.group, path.version, path.plural)
    return path.subresource not in WITHOUT_ROWS and (row is None or "get" in row.verbs)


def row_of(entry: Entry, path: ResourcePath) -> Resource | None:
    """The resource that is served at a path. Another process may just have written its definition."""
    if (row := find_by_path(path.group, path.version, path.plural)) is not None:
        return row
    entry.server.cache.catch_up()
    return entry.server.cache.registry.find_by_path(path.group, path.version, path.plural)


def is_known_version(path: ResourcePath) -> bool:
    """Return whether the path's group and version have any built-in resource."""
    return any(row.group == path.group and row.version == path.version for row in REGISTRY.values())


def answer(asked: Asked, user: User, readers: Executor) -> Answer:
    """Execute a request for a resource and return its response, waiting for it if it is a write. Raises ApiError."""
    found = begin(asked, user, readers)
    return found.submit() if isinstance(found, Write) else found


def begin(asked: Asked, user: User, readers: Executor) -> Answer | Write:
    """Respond to a request, unless it is a write, which the caller executes. Raises ApiError."""
    path, verb = asked.path, asked.verb
    row = row_of(asked.entry, path)
    if isinstance(row, CustomResource) and not is_in_scope(row, path, verb):
        row = None
    if row is None:
        authorize(asked.entry.server.authorizer, user, attributes(verb, path))
        aggregation.check_served(asked.entry.server.cache, path.group, path.version)
        if notice := notice_for_name(f"{path.plural}.{path.version}.{path.group}"):
            raise NotFound(f"cluster-viz: {notice}")
        if not is_known_version(path):
            return page_not_found()
        raise NotFound
    page = "/".join(path.rest)
    is_kubelet_page = page in KUBELET_PATHS and (row.name, path.subresource, verb) == ("nodes", "proxy", "get")
    if not is_kubelet_page:
        check_scope(row, path, verb, user, asked)
    request = request_of(asked.incoming, path, verb)
    request.user, request.cause, request.options = user, client_cause(user), asked.options
    server, cluster = asked.entry.server, asked.entry.cluster
    if is_kubelet_page:
        return connect(asked, request, partial(nodestats.answer, cluster, path.name, page), (verb,))
    if verb == "watch":
        return watch(asked, request, readers)
    if (row.name, path.subresource, verb) == ("pods", "log", "get"):
        return passed_on(asked, request, lambda server: podlogs.answer(server, cluster, request, readers))
    if path.subresource in STREAMING and path.subresource in row.subresources:
        verbs = subresources.verbs_needed(asked.incoming, path.subresource, verb)
        return connect(asked, request, partial(_open_stream, asked, user), verbs)
    try:
        decode_warnings = bodies.decode_into(request, row, asked.incoming)
    except ApiError as error:
        server.record_response(request, error, Stage.DECODE)
        record_unreadable(cluster.pk, request, asked.incoming.body)
        error.warnings = tuple(deprecation_warnings(row))
        raise
    server.client_clock.convert_request(request, server.offset(cluster))
    if request.is_read:
        return respond(asked, request, row, decode_warnings, asked.entry.batcher.read(request))
    return Write(asked.entry, request, partial(respond, asked, request, row, decode_warnings))


def respond(
    asked: Asked, request: Request, row: Resource, decode_warnings: Sequence[str], found: Obj | ApiError
) -> Answer:
    """Encode the API server's result, with the `decode_warnings`. Raises ApiError."""
    if isinstance(found, ApiError):
        if not isinstance(found, NotAuthorized):
            found.warnings = (*deprecation_warnings(row), *decode_warnings, *request.warnings)
        raise found
    server = asked.entry.server
    now = server.read_clock(asked.entry.cluster)
    if (request.verb, row.name) == ("list", "pods") and asked.form == Form() and not asked.pretty:
        pods = server.client_clock.convert_pod_list(request, found, now)
        return of_list(pods) if asked.incoming.accepts_chunks else of_object(pods, asked.form)
    found = server.client_clock.convert_response(request, found, now)
    include = str(asked.options.get("includeObject") or "Metadata")
    if asked.form.view == "Table" and include not in ("Metadata", "Object", "None"):
        raise BadRequest(BAD_INCLUDE.format(include=include))
    content = shown(found, asked.form, row, now.client_time, include, many=asked.verb in OF_MANY)
    response = of_object(content, asked.form, code=request.code, pretty=asked.pretty)
    hints = addon_warnings(request, server.cache.registry)
    response.headers += warnings((*deprecation_warnings(row), *decode_warnings, *request.warnings, *hints))
    return response


def deprecation_warnings(row: Resource) -> list[str]:
    """The warning that every request for a deprecated resource gets."""
    warning = row.deprecation_warning if isinstance(row, CustomResource) else DEPRECATED.get(row.name)
    return [warning] if warning else []


def is_in_scope(row: CustomResource, path: ResourcePath, verb: str) -> bool:
    """Whether a custom resource has such a path. Only a list or a watch can span namespaces."""
    return bool(path.namespace) == row.namespaced or (row.namespaced and verb in ACROSS_NAMESPACES)


def request_of(incoming: Incoming, path: ResourcePath, verb: str) -> Request:
    """Build a `Request` from the path and the headers, without its user, options or body."""
    row = find_by_path(path.group, path.version, path.plural)
    return Request(
        verb,
        row.name if row else qualified(path.plural, path.group),
        path.namespace,
        path.name,
        path.subresource,
        credential=credential_of(incoming),
        user_agent=incoming.header(b"user-agent")[:256],
        version="" if row else path.version,
        query=incoming.query_string,
        audit_id=incoming.audit_id,
        is_component=False,
        command=incoming.header(b"kubectl-command")[:256],
    )


def credential_of(incoming: Incoming) -> Credential:
    """Return the type of a request's credentials: a certificate, a token or none."""
    if incoming.certificate:
        return Credential.CERTIFICATE
    return Credential.TOKEN if incoming.header(b"authorization") else Credential.NONE


def check_scope(row: Resource, path: ResourcePath, verb: str, user: User, asked: Asked) -> None:
    """Whether such a path exists for the resource, and the method on it. Raises NotFound, MethodNotAllowed."""
    if path.rest and path.subresource != "proxy":
        raise NotFound
    if path.is_watch and (path.subresource or (path.name and row.namespaced and not path.namespace)):
        raise NotFound
    if verb == "watch" and (verb not in row.verbs or asked.incoming.method not in ("GET", "HEAD")):
        raise MethodNotAllowed
    if path.namespace and not row.namespaced:
        raise NotFound
    if row.namespaced and not path.namespace and verb not in ACROSS_NAMESPACES:
        if path.name:
            raise NotFound
        if verb != "create" or "create" not in row.verbs or not _is_review(row):
            raise MethodNotAllowed
    methods = (*METHODS, "OPTIONS") if path.subresource == "proxy" else METHODS
    if asked.incoming.method not in methods or (verb in ("put", "patch") and not path.name):
        raise MethodNotAllowed
    if verb == "create" and path.name and not path.subresource:
        raise MethodNotAllowed
    if (row.name, path.subresource) == ("nodes", "proxy"):
        authorize(asked.entry.server.authorizer, user, attributes(verb, path))
        nodestats.find_node(asked.entry.server, path.name)
        raise MethodNotAllowed(NOT_SERVED.format(resource=row.plural, subresource=path.subresource))


def _is_review(row: Resource) -> bool:
    return row.verbs == ("create",)


def connect(
    asked: Asked, request: Request, answer: Callable[[ApiServer], Answer], verbs: Sequence[str]
) -> Answer | Write:
    """Like `passed_on`, for a request that policies and webhooks have to admit first. Raises ApiError."""
    server = asked.entry.server
    if not needs_admission(server.cache):
        return passed_on(asked, request, answer, verbs)

    def respond(admitted: Obj | ApiError) -> Answer:
        if isinstance(admitted, ApiError):
            raise admitted
        return answer(server)

    # The pipeline authorizes one verb, so it gets the one that the user lacks, if any.
    denied = (
        verb for verb in verbs if not server.authorizer.decide(request.user, attributes(verb, asked.path)).allowed
    )
    options = subresources.connect_options(asked.incoming, asked.path)
    return Write(
        asked.entry, replace(request, verb=next(denied, verbs[-1]), options={}, connect_options=options), respond
    )


def passed_on(
    asked: Asked, request: Request, answer: Callable[[ApiServer], Answer], verbs: Sequence[str] = ()
) -> Answer:
    """Authorize and journal a request that goes to a node. It needs `verbs`, by default its own. Raises ApiError."""
    server, at = asked.entry.server, Stage.AUTHORIZATION
    try:
        for verb in verbs or (request.verb,):
            authorize(server.authorizer, request.user, attributes(verb, asked.path))
        at = Stage.REGISTRY
        found = answer(server)
    except ApiError as error:
        server.record_response(request, error, at)
        raise
    server.record_response(request, {}, at)
    return found


def _open_stream(asked: Asked, user: User, server: ApiServer) -> Answer:
    """Respond to an authorized request for a stream, and journal it if it runs a command. Raises ApiError."""
    path = asked.path
    response = subresources.answer(server, asked.incoming, path)
    if path.subresource in ("exec", "attach"):
        sender = TEACHER if user.is_instructor else STUDENT
        record_shell(asked.entry.cluster, sender, f"pod/{path.namespace}/{path.name}", server.now)
    return response


def watch(asked: Asked, request: Request, readers: Executor) -> Answer:
    """Open a watch and return its event stream. As in Kubernetes, YAML is not acceptable for a watch."""
    if asked.form.media_type != "application/json":
        raise NotAcceptable(WATCH_IN_YAML)
    server = asked.entry.server
    check_room(server, asked.entry.cluster)
    opened = server.watch(request)
    stream = WatchStream(server, opened, readers, asked.form, asked.options, server.follow_clock(asked.entry.cluster))
    response = stream.response
    response.headers += warnings(deprecation_warnings(opened.row))
    return response
