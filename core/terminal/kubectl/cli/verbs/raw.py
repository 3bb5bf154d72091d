"""`kubectl get --raw PATH`: prints the body of the API server's response."""

from http import HTTPStatus

from core.kubernetes.apiserver.access.attributes import Attributes
from core.kubernetes.apiserver.access.authorization import authorize
from core.kubernetes.apiserver.access.impersonation import impersonate
from core.kubernetes.apiserver.http import endpoints, query, resources
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.negotiation import Form
from core.kubernetes.apiserver.http.paths import NoSuchPath, resource_path, segments
from core.kubernetes.apiserver.http.responses import Answer, Response
from core.lib.apimachinery.templates.govalues import quote
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.client import AGENT, Client
from core.terminal.kubectl.threads import POOL

NO_ARGUMENTS = "error: arguments may not be passed when --raw is specified"
NO_OUTPUT = "error: --raw and --output are mutually exclusive"
FAILED = "an error on the server ({body}) has prevented the request from succeeding"
NO_STREAM = marked(
    "the built-in kubectl get --raw does not support watches and proxies; you need an installation with the real kubectl"
)


def get_raw(call: Invocation) -> Output:
    """Send a GET request, authorized as one over HTTPS is."""
    if call.command.names:
        raise Failed(NO_ARGUMENTS)
    if call.command.value("output"):
        raise Failed(NO_OUTPUT)
    path, _, parameters = call.command.value("raw").encode(errors="replace").partition(b"?")
    headers = [(b"host", f"{API_SERVER_ADDRESS}:{API_SERVER_PORT}".encode()), (b"user-agent", AGENT.encode())]
    try:
        response = respond(call.client.with_current_clock(), Incoming("GET", path, parameters, headers))
    except NoSuchPath:
        raise NotFound from None
    if not isinstance(response, Response):
        raise Refused(tr(NO_STREAM))
    body = response.body.decode(errors="replace")
    if response.code == HTTPStatus.NOT_FOUND:
        raise NotFound
    if response.code >= HTTPStatus.BAD_REQUEST:
        raise ApiError(FAILED.format(body=quote(body.strip())))
    yield body


def respond(client: Client, incoming: Incoming) -> Answer | None:
    """Return the response, or None for a stream. Raises ApiError, NoSuchPath."""
    parts, authorizer = segments(incoming.raw_path), client.entry.server.authorizer
    path = resource_path(parts)
    verb = resources.verb_of(incoming, path) if path else "get"
    attributes = resources.attributes(verb, path) if path else Attributes(verb, path=f"/{'/'.join(parts)}")
    user = impersonate(authorizer, client.user, attributes, client.acting, client.groups)
    if path is None:
        authorize(authorizer, user, attributes)
        return endpoints.answer(client.entry, parts, incoming, False)
    if verb == "watch":
        return None
    request = resources.Asked(client.entry, incoming, path, verb, query.options(incoming.query_string), Form(), False)
    return resources.answer(request, user, POOL)
