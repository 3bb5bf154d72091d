"""What the scheduler and the controller manager share: each reads a kubeconfig at its start, and holds a Lease."""

from collections.abc import Mapping
from typing import Any

from core.lib.kube.controlplane import API_ADDRESS, RENEW_DEADLINE, address_of, is_control_plane, node_name
from core.lib.kube.wellknown import API_SERVER_PORT
from core.lib.kubeadm.kubeconfig import NO_CONFIGURATION
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.programs.control_plane import component, credentials
from core.linux.programs.control_plane.component import Condition, StartError
from core.linux.programs.control_plane.flags import Flags
from core.linux.programs.control_plane.formats import ERROR, WARNING, klog, structured
from core.linux.programs.dns_messages import is_address
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import publish, published, start_running

IN_CLUSTER = "Neither --kubeconfig nor --master was specified.  Using the inClusterConfig.  This might not work."
TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token"
API_ADDRESSES = frozenset({API_ADDRESS, "127.0.0.1", "localhost", *(address_of(node_name(n)) for n in range(1, 10))})


def load(system: System, flags: Flags, path: str) -> None:
    """Read the kubeconfig at `path` and those for delegated authentication. Raises StartError."""
    if not path:
        component.say(system, "client_config.go:667", IN_CLUSTER, WARNING)
        if not system.kind_of(TOKEN):
            raise StartError(NO_CONFIGURATION)
        return

    def read() -> dict[str, str]:
        for kind in ("authentication", "authorization"):
            if (other := flags.get(f"{kind}-kubeconfig", path)) not in ("", path):
                try:
                    credentials.read_kubeconfig(system, other)
                except ValueError as error:
                    raise StartError(f"failed to get delegated {kind} kubeconfig: {error}") from None
        found = credentials.read_kubeconfig(system, path)
        server = flags.get("master") or from_text(found.server)
        return {"server": server, "authority": from_text(found.authority), "certificate": from_text(found.certificate)}

    publish(system, kubeconfig=credentials.checked(system, read) | {"is_connecting": True})


def start(system: System, name: str) -> None:
    """Finish the start of the component `name`."""
    component.say(system, "leaderelection.go:257", f"attempting to acquire leader lease kube-system/{name}...")
    start_running(system)


def examine(system: System, name: str, settings: Mapping[str, Any]) -> Condition:
    """Return whether the API server accepts the credentials that the component read at its start."""
    now, config = system.time(), published(system, "kubeconfig")
    if config is None or not is_control_plane(system.task.pod.node):
        return Condition(settings=settings)
    lease = f"apis/coordination.k8s.io/v1/namespaces/kube-system/leases/{name}?timeout=5s"
    error = connection_error(config["server"], config["authority"], config["certificate"], now)
    if not error and config.get("is_connecting"):
        error = str(system.host_call("component/handshake"))
        if not error:
            publish(system, kubeconfig=config | {"is_connecting": False})
    elif error and not config.get("is_connecting"):
        _exit_if_lease_is_lost(system, name, config, now)
    if error:
        error = error if error == "Unauthorized" else f'Get "{config["server"]}/{lease}": {error}'
        message = f"error retrieving resource lock kube-system/{name}: {error}"
        return Condition(klog(now, ERROR, "leaderelection.go:448", message), settings)
    return Condition("", settings, credentials.first_expiry(config["certificate"], config["authority"]))


def _exit_if_lease_is_lost(system: System, name: str, config: Mapping[str, Any], now: float) -> None:
    """The API server authenticates every request, so a leader whose certificate has expired cannot renew its Lease."""
    expiry = credentials.first_expiry(config["certificate"], config["authority"]) or now
    if now >= expiry + RENEW_DEADLINE and system.host_call("component/leads", kind=name.removeprefix("kube-")):
        component.say(system, "server.go:318", structured("Leaderelection lost"), ERROR)
        system.exit(1)


def connection_error(server: str, authority: str, certificate: str, now: float) -> str:
    """Return why a client with this kubeconfig cannot use the API. One CA signs both sides' certificates."""
    if error := dial_error(server):
        return error
    rejection = credentials.rejection(certificate, authority, now, "client") if certificate else "no certificate"
    if certificate and ("unknown authority" in rejection or "PEM data" in rejection):
        return "tls: failed to verify certificate: x509: certificate signed by unknown authority"
    return "Unauthorized" if rejection else ""


def dial_error(server: str) -> str:
    """Return why nothing serves the API at a URL, or nothing if the URL is right."""
    host, port, _, is_tls = web.split_url(server)
    if host not in API_ADDRESSES:
        return f"dial tcp {host}:{port}: i/o timeout" if is_address(host) else f"dial tcp: lookup {host}: no such host"
    if port != API_SERVER_PORT:
        return f"dial tcp {host}:{port}: connect: connection refused"
    return "" if is_tls else "the server rejected our request: Client sent an HTTP request to an HTTPS server."
