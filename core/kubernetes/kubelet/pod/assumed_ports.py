"""Infers the ports on which a simulated container listens if the simulator does not know them from its image."""

from collections.abc import Iterator, Mapping
from contextlib import suppress

from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext
from core.kubernetes.kubelet.prober import probed_ports
from core.kubernetes.runtime.images import Image, PullError, find_description, image_of
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import serving_containers
from core.linux.programs.servers.lifecycle import port_of

CHART_LABELS = frozenset({"helm.sh/chart", "chart", "app.kubernetes.io/managed-by"})


def assumed_ports(
    sync: SyncContext, info: ContainerInfo, env: Mapping[str, str], image: Image | None = None
) -> tuple[int, ...]:
    """Return the ports that the container declares or has in `PORT`, and those of its probes and hooks.

    If the image's ports are known, a probe gets another one only if the container's settings could have opened it.
    """
    declared = list(_declared(info.spec))
    probed = list(probed_ports(info.spec))
    doubtful = [] if _has_unread_settings(sync.pod, info.spec) else undeclared_probe_ports(info.spec, env)
    if doubtful and (image is None or "ports" in image.application):
        probed = [port for port in probed if port not in doubtful]
    if guessed := [port for port in (port_of(env.get("PORT", "")), *probed) if port and port not in declared]:
        taken = set(_ports_of_others(sync, info))
        declared += [port for port in guessed if port not in taken]
    return tuple(dict.fromkeys(declared))


def undeclared_probe_ports(container: Obj, env: Mapping[str, str]) -> list[int]:
    """Return the ports of probes and hooks that no variable names, in a container that declares only other ports."""
    if not (declared := set(_declared(container))):
        return []
    named = declared | {port_of(value.rpartition(":")[2]) for value in env.values()}
    return [port for port in dict.fromkeys(probed_ports(container)) if port and port not in named]


def any_port_except(sync: SyncContext, info: ContainerInfo, image: Image) -> tuple[int, ...] | None:
    """Return the ports of the Pod's other containers if this one accepts every other port, and otherwise None.

    On the node's network, it would take the ports of the node's own servers.
    """
    if "ports" in image.application or any(_declared(info.spec)) or sync.pod["spec"].get("hostNetwork"):
        return None
    return tuple(sorted(set(_ports_of_others(sync, info))))


def _declared(container: Obj) -> Iterator[int]:
    return (port["containerPort"] for port in container.get("ports") or () if port.get("protocol", "TCP") == "TCP")


def _has_unread_settings(pod: Obj, container: Obj) -> bool:
    """Return whether command-line flags or Helm labels suggest that a container listens on undeclared ports."""
    words = (*(container.get("command") or ()), *(container.get("args") or ()))
    return any(word.startswith("-") and len(word) > 2 for word in words) or not CHART_LABELS.isdisjoint(labels_of(pod))


def _ports_of_others(sync: SyncContext, info: ContainerInfo) -> Iterator[int]:
    for container in serving_containers(sync.pod["spec"]):
        if container["name"] != info.name:
            yield from list(_declared(container)) or _ports_of_image(sync, container["image"])


def _ports_of_image(sync: SyncContext, reference: str) -> list[int]:
    with suppress(PullError):
        image = image_of(reference, find_description(reference, sync.find, sync.find_shared))
        return list(image.application.get("ports", ()))
    return []
