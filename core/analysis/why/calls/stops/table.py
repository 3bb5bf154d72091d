"""The function that examines each stop. It returns None if that would no longer stop the call."""

from collections.abc import Callable

from core.analysis.why.answer import Answer, holds
from core.analysis.why.calls.stops import addresses, commands, faults, ports, proxies, services, tls, tunnels
from core.analysis.why.calls.stops.stopped_call import StoppedCall
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.kernel.interfaces import TCP

CHANGED = marked("That has changed since the call. Repeat the call to see whether it works now")
EXAMINERS: dict[str, Callable[[StoppedCall], Answer | None]] = {
    Stop.UNKNOWN_ADDRESS: addresses.unknown,
    Stop.UNUSED_POD_ADDRESS: addresses.unknown,
    Stop.NO_INTERNET: addresses.outside,
    Stop.POD_FROM_OUTSIDE: addresses.pod_from_outside,
    Stop.CLUSTER_IP_FROM_OUTSIDE: addresses.cluster_ip_from_outside,
    Stop.SERVICE_PING: services.ping,
    Stop.NO_SERVICE_RULE: services.no_rule,
    Stop.NO_ENDPOINTS: services.no_endpoints,
    Stop.NO_LOCAL_ENDPOINTS: services.no_local_endpoints,
    Stop.FIREWALL: StoppedCall.explained,
    Stop.LOOP: StoppedCall.explained,
    Stop.POLICY: services.policy,
    Stop.CLOSED_PORT: ports.at_pod,
    Stop.LOOPBACK_ONLY: ports.at_pod,
    Stop.OTHER_PROTOCOL: ports.at_pod,
    Stop.CLOSED_LOCALHOST: ports.at_localhost,
    Stop.CLOSED_FORWARDED_PORT: tunnels.closed_port,
    Stop.CLOSED_NODE_PORT: ports.at_node,
    Stop.CLOSED_BUILTIN_PORT: ports.at_builtin,
    Stop.BACKLOG_FULL: faults.at_pod,
    Stop.NOT_ACCEPTING: faults.at_pod,
    Stop.NODE_DOWN: faults.node_down,
    Stop.PARTITION: faults.partition,
    Stop.IMPAIRMENT: faults.impairment,
    Stop.RANDOM_ADDRESS: StoppedCall.explained,
    Stop.PAUSED_DAEMON: faults.paused_daemon,
    Stop.API_SERVER_DOWN: faults.api_server_down,
    Stop.DEAD_CONNECTION: faults.at_pod,
    Stop.NOT_FORWARDED: tunnels.not_forwarded,
    Stop.CLOSED_DOCKER_PORT: tunnels.closed_docker_port,
    Stop.FORWARDED_POD_GONE: tunnels.pod_gone,
    Stop.FORWARDED_TLS: tunnels.with_tls,
    Stop.PROXY_TLS: tunnels.proxy_with_tls,
    Stop.DOCKER_TLS: tunnels.docker_with_tls,
    Stop.KUBELET_UNREACHABLE: tunnels.kubelet_unreachable,
    Stop.NO_PROXY_PORT: tunnels.no_proxy_port,
    Stop.PLAIN_PORT: tls.plain_port,
    Stop.TLS_PORT: tls.tls_port,
    Stop.UNTRUSTED_ISSUER: tls.certificate,
    Stop.SELF_SIGNED: tls.certificate,
    Stop.WRONG_HOST_NAME: tls.certificate,
    Stop.EXPIRED_CERTIFICATE: tls.certificate,
    Stop.NO_ROUTE: proxies.no_route,
    Stop.NO_BACKEND: proxies.no_backend,
    Stop.SOURCE_RANGE: proxies.access,
    Stop.LOGIN_REQUIRED: proxies.access,
    Stop.AUTH_SERVICE: proxies.access,
    Stop.INVALID_ACCESS_SETTING: proxies.invalid_access,
    Stop.BODY_TOO_LARGE: proxies.too_large,
    Stop.MALFORMED_REQUEST: StoppedCall.explained,
    Stop.BUILTIN_RESPONSE: StoppedCall.explained,
    Stop.NOT_SIMULATED: StoppedCall.explained,
    Stop.COMMAND_EXITED: commands.explain,
    Stop.COMMAND_NOT_STARTED: commands.explain,
    Stop.POD_NOT_STARTED: commands.explain,
}


def explain(stopped: StoppedCall) -> Answer:
    """Explain why a call fails. If the cluster has changed, report what stopped the call then."""
    return EXAMINERS[stopped.call.stop](stopped) or stopped.explained(holds(tr(CHANGED), ""))


def own_mistake(stopped: StoppedCall) -> Answer | None:
    """Explain a call that led to no Service or Pod, if the caller's own settings are wrong."""
    call = stopped.call
    is_wrong_address = call.stop in (Stop.UNKNOWN_ADDRESS, Stop.UNUSED_POD_ADDRESS, Stop.SERVICE_PING)
    is_wrong_host = (
        call.stop == Stop.CLOSED_LOCALHOST and call.protocol == TCP and ports.service_meant(stopped) is not None
    )
    is_typed_port = call.is_exec and call.stop in (Stop.CLOSED_LOCALHOST, Stop.CLOSED_NODE_PORT)
    is_wrong = is_wrong_address or is_wrong_host or is_typed_port or call.stop in tls.ADVICE
    return EXAMINERS[call.stop](stopped) if is_wrong else None
