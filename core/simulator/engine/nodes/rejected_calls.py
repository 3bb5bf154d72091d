"""Turns the error response of a built-in server into a failed call that says why the server rejected it."""

from http import HTTPStatus

from core.lib.kube.failed_calls import (
    MESSAGE_MAX,
    Cause,
    FailedCall,
    denied_call,
    message_in,
    request_path,
    unrouted_call,
)
from core.lib.kube.gateways import HTTP_ROUTES
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.stops import DETAIL_MAX, Stop
from core.linux.kernel.interfaces import Reply
from core.linux.kernel.load_state import EXAMPLE
from core.linux.kernel.state import Connection
from core.linux.kernel.task import Pod
from core.linux.kernel.traces import status_of
from core.linux.network.servers import API, GATEWAY, INGRESS
from core.simulator.engine.nodes.network_servers import PLAIN_HTTP, ingress_client

PROXIES = (INGRESS.name, GATEWAY)
NOTICE, NOT_SIMULATED = "cluster-viz: ", " is not simulated"
INGRESS_STOPS: dict[int, Stop] = {
    HTTPStatus.UNAUTHORIZED: Stop.LOGIN_REQUIRED,
    HTTPStatus.FORBIDDEN: Stop.SOURCE_RANGE,
    HTTPStatus.REQUEST_ENTITY_TOO_LARGE: Stop.BODY_TOO_LARGE,
    HTTPStatus.SERVICE_UNAVAILABLE: Stop.INVALID_ACCESS_SETTING,
}
"""The controller has one reason for each of these statuses. A request that it has forwarded does not end here."""
GATEWAY_STOPS: dict[int, Stop] = {
    HTTPStatus.REQUEST_ENTITY_TOO_LARGE: Stop.BODY_TOO_LARGE,
    HTTPStatus.INTERNAL_SERVER_ERROR: Stop.NO_BACKEND,
}


def rejected_call(origin: Pod | None, connection: Connection, reply: Reply) -> FailedCall | None:
    """Return the call that `reply` rejects. Of a Pod's own API requests, only denied ones count."""
    client, status = origin.name if origin else "", status_of(reply.data)
    if status < HTTPStatus.BAD_REQUEST:
        return None
    is_api = connection.builtin == API.name
    if is_api and status == HTTPStatus.FORBIDDEN and (denied := denied_call(client, reply.data)):
        return denied
    if connection.builtin in PROXIES and connection.mode != EXAMPLE:
        stop, detail = _stop_at_proxy(connection, status, _body_of(reply))
        return unrouted_call(client, connection.sent, status, connection.pod)._replace(stop=stop, stop_detail=detail)
    if not connection.is_exec:
        return None
    if is_api and status == HTTPStatus.UNAUTHORIZED:
        return FailedCall(client, Cause.UNAUTHORIZED, "default/kubernetes", status=status)
    call = FailedCall(client, Cause.HTTP_ERROR, connection.service, port=connection.port, status=status)
    call = call._replace(address=connection.remote.rpartition(":")[0], path=request_path(connection.sent))
    if reply.data == PLAIN_HTTP:
        return call._replace(stop=Stop.TLS_PORT)
    return call._replace(stop=Stop.BUILTIN_RESPONSE, stop_detail=message_in(_body_of(reply)))


def _stop_at_proxy(connection: Connection, status: int, body: str) -> tuple[Stop, str]:
    if body.startswith(NOTICE):
        return Stop.NOT_SIMULATED, body.removeprefix(NOTICE).strip()[:DETAIL_MAX]
    if connection.builtin == GATEWAY and NOT_SIMULATED in body:
        return Stop.NOT_SIMULATED, message_in(body)
    if status == HTTPStatus.NOT_FOUND:
        return Stop.NO_ROUTE, HTTP_ROUTES if connection.builtin == GATEWAY else INGRESSES
    if connection.builtin == GATEWAY:
        return GATEWAY_STOPS.get(status, Stop.MALFORMED_REQUEST), ""
    client = ingress_client(connection)
    if client.is_tls != client.expects_tls:
        return Stop.TLS_PORT if client.expects_tls else Stop.PLAIN_PORT, ""
    if connection.subresponse:
        return Stop.AUTH_SERVICE, ""
    return INGRESS_STOPS.get(status, Stop.MALFORMED_REQUEST), ""


def _body_of(reply: Reply) -> str:
    return reply.data[:MESSAGE_MAX].partition("\r\n\r\n")[2]
