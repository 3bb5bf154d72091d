"""Whether a Pod's spec keeps requests away from its server while it starts and stops. Pure.

A run cannot always show this: a stand-in starts at once, and some Services get no requests.
"""

import re

from core.kubernetes.controllers.workloads.ordinals import POD_NAME_LABEL
from core.lib.kube.objects import Obj
from core.lib.kube.pods import serving_containers

ALWAYS_PASSES = re.compile(r"(?:\S*sh -\w*c )?(?:\S*/)?(?:true|ls|exit 0|echo\b[^|;&>]*)\s*")
SLEEPS = re.compile(rf"(?:\S*sh -\w*c )?(?:\S*/)?sleep [\d.]+s?\s*|{ALWAYS_PASSES.pattern}")


def is_probed(service: Obj, pod: Obj) -> bool:
    """Return whether the Pod becomes ready only when the Service's server in it has started."""
    servers = _servers(service, pod)
    ports = {port for each in servers for port in _ports(each)}
    for container in serving_containers(pod["spec"]):
        for probe in filter(None, map(container.get, ("startupProbe", "readinessProbe"))):
            if always_passes(probe):
                continue
            request = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc") or {}
            if container in servers or request.get("port") in ports:
                return True
    return False


def ignores_readiness(service: Obj) -> bool:
    """Return whether a Service balances its virtual IP over Pods that are not ready, too."""
    spec = service["spec"]
    is_balanced = spec.get("clusterIP") != "None" and POD_NAME_LABEL not in spec["selector"]
    return is_balanced and bool(spec.get("publishNotReadyAddresses"))


def always_passes(probe: Obj) -> bool:
    """Return whether a probe runs a command such as `true`."""
    return bool(ALWAYS_PASSES.fullmatch(" ".join((probe.get("exec") or {}).get("command") or ())))


def has_pre_stop(service: Obj, pod: Obj) -> bool:
    """Return whether a hook delays the shutdown of the Service's server in the Pod."""
    return any(each.get("lifecycle", {}).get("preStop") for each in _servers(service, pod))


def pre_stop_hooks(pod: Obj) -> list[Obj]:
    """Return the preStop hooks of all containers."""
    return [hook for each in serving_containers(pod["spec"]) if (hook := each.get("lifecycle", {}).get("preStop"))]


def has_unknown_hook(pod: Obj) -> bool:
    """Return whether a preStop hook needs a program or a handler of its image, which a stand-in lacks."""
    hooks = (hook for hook in pre_stop_hooks(pod) if hook.keys() & {"exec", "httpGet"})
    return any("httpGet" in hook or not SLEEPS.fullmatch(" ".join(hook["exec"]["command"])) for hook in hooks)


def _servers(service: Obj, pod: Obj) -> list[Obj]:
    """Return the containers that may listen on the Service's first target port."""
    containers = serving_containers(pod["spec"])
    target = next((port["targetPort"] for port in service["spec"].get("ports") or ()), None)
    declaring = [each for each in containers if target in _ports(each)]
    return declaring or [each for each in containers if not _ports(each)] or containers


def _ports(container: Obj) -> set[int | str]:
    return {port[key] for port in container.get("ports") or () for key in ("containerPort", "name") if key in port}
