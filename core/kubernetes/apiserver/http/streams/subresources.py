"""Checks an authorized request for a streaming subresource, and chooses its protocol."""

from contextlib import closing
from functools import partial

from core.journal.events import CallTyped
from core.kubernetes.apiserver.http import query
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.paths import ResourcePath, split_proxy
from core.kubernetes.apiserver.http.responses import TEXT, Answer, Deferred, Response, Upgrade
from core.kubernetes.apiserver.http.streams import channels, portforward, proxy
from core.kubernetes.apiserver.http.streams.locations import NoEndpoint, locate
from core.kubernetes.apiserver.http.streams.socket import Send
from core.kubernetes.apiserver.server import ApiServer
from core.lib.apimachinery.logoptions import container_meant
from core.lib.kube.errors import BadRequest, MethodNotAllowed, not_found
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.pods import runtime_uid
from core.lib.kube.stops import DETAIL_MAX, Stop
from core.lib.kube.streams import CLUSTER_STREAMS_MAX, NO_HOST, STDERR, STDOUT, Attach, Exec, Open, PortForward
from core.lib.kube.user_agents import AgentRule

UPGRADE_REQUIRED = "Upgrade request required"
TOO_OLD = (
    "cluster-viz serves exec, attach and port-forward only over WebSocket: use kubectl 1.31 or later, and do not set "
    "KUBECTL_REMOTE_COMMAND_WEBSOCKETS or KUBECTL_PORT_FORWARD_WEBSOCKETS to false"
)
NO_STREAM = "you must specify at least 1 of stdin, stdout, stderr"
BAD_PORT = 'cannot convert to []int32: strconv.ParseUint: parsing "{port}": {why}'
NO_UPGRADES = "cluster-viz: the proxy does not pass on WebSocket connections; use port-forward"


def verbs_needed(incoming: Incoming, subresource: str, verb: str) -> tuple[str, ...]:
    """Return the verbs that authorization checks. A WebSocket handshake is a GET, but also needs `create`."""
    if subresource == "proxy" or not incoming.is_websocket:
        return (verb,)
    return ("create",) if AgentRule.CONNECT_WITHOUT_GET.applies_to(incoming.header(b"user-agent")) else (verb, "create")


def connect_options(incoming: Incoming, path: ResourcePath) -> Obj:
    """Return what admission sees of the request. Raises BadRequest."""
    if path.subresource == "proxy":
        return {"path": "/" + "/".join(path.rest)}
    options = query.options(incoming.query_string)
    return options | {"ports": _ports(options.get("ports") or [])}


def answer(server: ApiServer, incoming: Incoming, path: ResourcePath) -> Answer:
    """Validate an exec, attach, portforward or proxy request, and return the response that serves it. Raises ApiError."""
    server.cache.catch_up()
    if path.subresource == "proxy":
        return _proxy(server, incoming, path)
    if incoming.method not in ("GET", "POST"):
        raise MethodNotAllowed
    pod = server.cache.get("pods", path.namespace, path.name)
    if pod is None:
        raise not_found("pods", path.name)
    options, is_command = query.options(incoming.query_string), path.subresource != "portforward"
    container = container_meant(pod, options.get("container") or "") if is_command else ""
    if not pod["spec"].get("nodeName"):
        raise BadRequest(NO_HOST.format(name=path.name))
    if not incoming.header(b"upgrade"):
        raise BadRequest(UPGRADE_REQUIRED)
    if not is_command:
        target = PortForward(path.namespace, path.name, runtime_uid(pod), pod["spec"]["nodeName"])
        if not incoming.is_websocket:
            return Deferred(server.cluster_id, partial(_refuse_spdy, target))
        return Upgrade(server.cluster_id, partial(portforward.serve, target, _ports(options.get("ports") or [])))
    if not incoming.is_websocket:
        raise BadRequest(TOO_OLD)
    wanted = [channel for channel, name in ((STDOUT, "stdout"), (STDERR, "stderr")) if options.get(name)]
    stdin, tty, names = bool(options.get("stdin")), bool(options.get("tty")), (path.namespace, path.name, container)
    if not (wanted or stdin):
        raise BadRequest(NO_STREAM)
    argv = tuple(options.get("command") or ())
    command = Exec(*names, argv, stdin, tty) if path.subresource == "exec" else Attach(*names, stdin, tty)
    return Upgrade(server.cluster_id, partial(channels.serve_command, command, wanted))


def _ports(values: list[str]) -> list[int]:
    texts = [text for value in values for text in value.split(",")]
    if len(texts) >= CLUSTER_STREAMS_MAX:
        raise BadRequest(f"cluster-viz: a request can forward {CLUSTER_STREAMS_MAX - 1} ports")
    if (bad := next((text for text in texts if not portforward.parse_port(text)), None)) is not None:
        raise BadRequest(BAD_PORT.format(port=bad, why="value out of range" if bad.isdecimal() else "invalid syntax"))
    return [int(text) for text in texts]


async def _refuse_spdy(target: PortForward, open_stream: Open, send: Send) -> None:
    """Reject a request for a plain SPDY upgrade.

    Report the kubelet's error first: a current kubectl tries SPDY after a failed handshake, and shows only this one.
    """
    with closing(await open_stream(target)):
        raise BadRequest(TOO_OLD)


def _proxy(server: ApiServer, incoming: Incoming, path: ResourcePath) -> Answer:
    try:
        target = locate(server.cache, path.plural, path.namespace, path.name)
    except NoEndpoint as error:
        call = FailedCall("", Cause.REFUSED.value, error.service, calls=1, is_exec=True, status=error.code)
        call = call._replace(stop=Stop.NO_PROXY_PORT.value, stop_detail=error.port[:DETAIL_MAX])
        server.record_typed(CallTyped((call,)))
        raise
    if incoming.is_websocket:
        raise BadRequest(NO_UPGRADES)
    prefix, rest = split_proxy(incoming.raw_path)
    if not rest and incoming.method in ("GET", "HEAD"):  # so that the page's relative links stay behind the proxy
        location = prefix + b"/" + (b"?" + incoming.query_string if incoming.query_string else b"")
        return Response(301, b"", TEXT, [(b"location", location)])
    return Deferred(server.cluster_id, partial(proxy.serve, proxy.Proxied(incoming, target, prefix, rest or b"/")))
