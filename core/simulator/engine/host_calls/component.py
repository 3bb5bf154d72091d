"""The host calls of the control plane's programs."""

from typing import Any

from core.kubernetes.apiserver.availability import handshake_error
from core.kubernetes.apiserver.load_balancer import running_servers
from core.lib.kube.controlplane import STATIC_PODS, target_on
from core.lib.kube.holders import leader_of
from core.lib.kube.resources import LEASES
from core.simulator.engine.host_calls.call import Call


def serve(call: Call, *, kind: str, serving: bool = True, settings: dict[str, Any] | None = None) -> str:
    """Run the component while the caller's container runs, or stop it. Return why it cannot run, or an empty string.

    Only a container in the network namespace of a control plane node can be a component.
    """
    container = call.container
    node = call.node if container is not None and container.config.host_network else ""
    return call.engine.control_plane.serve(node, call.task.id, kind, serving=serving, settings=settings)


def handshake(call: Call) -> str:
    """Return the error of a new TLS connection to the API, or an empty string."""
    return handshake_error(running_servers(call.engine.cluster.pk), call.now)


def leads(call: Call, *, kind: str) -> bool:
    """Return whether the component of this kind on the caller's node holds its Lease."""
    lease = call.engine.server.cache.get(LEASES, "kube-system", STATIC_PODS[kind])
    return leader_of(kind, lease) == target_on(kind, call.node)
