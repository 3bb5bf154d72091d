"""Connects a client on a node to the API server of a kubeadm cluster, as its kubeconfig says.

The TLS handshake uses the certificates of the API server that answers.
"""

from typing import NamedTuple, Protocol

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.records import Server
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.volumes import Volumes
from core.lib.kube import controlplane
from core.lib.kube.controlplane import APISERVER, CLIENT_ERROR
from core.lib.kube.requests import User
from core.lib.kube.wellknown import API_SERVER_PORT
from core.lib.kubeadm import pki
from core.lib.kubeadm.kubeconfig import Kubeconfig
from core.models import Cluster, Component, Fault, State, wire_of
from core.simulator.engine.clock import Clock
from core.simulator.engine.nodes.client_certificates import certificate_user
from core.simulator.engine.nodes.control_plane import ControlPlane


class Engine(Protocol):
    """The parts of `core.simulator.engine.loop.host.Host` that a connection uses."""

    cluster: Cluster
    clock: Clock
    server: ApiServer
    control_plane: ControlPlane
    tasks: Tasks
    volumes: Volumes


class Connection(NamedTuple):
    """Whom the API server takes the client for, and the files of the API server's node."""

    user: User
    server_files: NodeFiles


def connect(engine: Engine, node: str, config: Kubeconfig, *, insecure: bool = False) -> Connection:
    """Connect from `node`. Raises ConnectionError with the message of a Go client, and Unauthorized."""
    now, endpoint = engine.clock.now(engine.cluster), config.server.removeprefix("https://").rstrip("/")
    machine, server = _dial(engine, node, endpoint)
    files, tls = NodeFiles(engine.volumes, machine), _loaded_certificates(engine, server)
    try:
        if not insecure:
            pki.verify(tls.get("serving", ""), config.authority, now, "server", endpoint.rpartition(":")[0])
    except pki.PkiError as error:
        raise ConnectionError(f"tls: failed to verify certificate: {error}") from None
    if not config.certificate:
        headers = {"Authorization": f"Bearer {config.token}"} if config.token else {}
        return Connection(engine.server.authenticate(headers, engine.clock.wall()), files)
    try:
        pki.check_pair(config.certificate, config.key)
    except pki.PkiError as error:
        raise ConnectionError(str(error)) from None
    user = certificate_user(engine.cluster.pk, config.certificate, tls.get("client_ca", ""), now, engine.clock.wall())
    return Connection(user, files)


def _dial(engine: Engine, node: str, endpoint: str) -> tuple[str, Server]:
    """Return the API server that answers at `endpoint`, and its node. The load balancer prefers a healthy one."""
    host, _, port = endpoint.rpartition(":")
    if wire_of(node) in Fault.cut_wires(engine.cluster.pk):
        raise ConnectionError(f"dial tcp {endpoint}: i/o timeout")
    rows = Component.objects.filter(cluster=engine.cluster, kind=APISERVER)
    listening = list(rows) if port == str(API_SERVER_PORT) else []
    for row in sorted(listening, key=lambda row: (row.state != State.RUNNING, CLIENT_ERROR in row.settings)):
        machine = controlplane.node_of(row.target)
        server = engine.control_plane.server(machine, APISERVER)
        local = ("localhost", "127.0.0.1") if machine == node else ()
        is_addressed = host in (controlplane.API_ADDRESS, controlplane.address_of(machine), machine, *local)
        if server and is_addressed and (row.state == State.RUNNING or CLIENT_ERROR in server.settings):
            return machine, server
        if server and is_addressed and row.state == State.PAUSED:
            raise ConnectionError("net/http: TLS handshake timeout")
    raise ConnectionError(f"dial tcp {endpoint}: connect: connection refused")


def _loaded_certificates(engine: Engine, server: Server) -> dict[str, str]:
    """Return what the API server's process has read from its files (`core.linux.programs.control_plane.apiserver`)."""
    processes = engine.tasks.kernel.tasks[server.container].processes.values()
    return next((process.state["tls"] for process in processes if "tls" in process.state), {})
