"""Each function returns the field at which a workload's manifest has one weakness, or None. Pure."""

import re
from typing import NamedTuple

from core.analysis.references.workloads import Workload
from core.analysis.resilience.measuring.safeguards import always_passes, ignores_readiness
from core.kubernetes.scheduler.framework import REQUIRED
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import HOSTNAME
from core.terminal.kubectl.cli.kustomize.items import all_maps, maps_at


class Field(NamedTuple):
    """A path in an object. The field may be missing."""

    obj: Obj
    path: str = ""
    container: str = ""


def whole(workload: Workload) -> Field:
    """No field is to blame."""
    return Field(workload.obj)


def bare_pod(workload: Workload) -> Field | None:
    """A Pod without a controller."""
    return Field(workload.obj, "kind") if workload.obj["kind"] == "Pod" and not workload.is_owned else None


def replicas(workload: Workload) -> Field:
    """The field that sets the least number of Pods."""
    autoscaler = workload.autoscaler()
    return Field(autoscaler, "spec.minReplicas") if autoscaler else Field(workload.obj, "spec.replicas")


def data(workload: Workload) -> Field | None:
    """The emptyDir of a store, or else the mounts that its container lacks."""
    if (store := workload.store) is None:
        return None
    if store.volume:
        names = [each["name"] for each in workload.pod_spec["volumes"]]
        return in_pod(workload, f"volumes[{names.index(store.volume)}].emptyDir")
    containers = [each for each in workload.pod_spec["containers"] if each["name"] == store.container]
    return _in_first(workload, containers, "volumeMounts")


def pinned(workload: Workload, suffixes: tuple[str, ...] = (HOSTNAME, "metadata.name")) -> Field | None:
    """A requirement for one value of a node label. The default is the node's name."""
    pod, affinity = workload.pod_spec, f"affinity.nodeAffinity.{REQUIRED}"
    if pod.get("nodeName"):
        return in_pod(workload, "nodeName")
    if any(key.endswith(suffixes) for key in pod.get("nodeSelector") or ()):
        return in_pod(workload, "nodeSelector")
    terms = list(maps_at(pod, f"{affinity}.nodeSelectorTerms"))
    rules = (each for each in all_maps(terms) if each.get("operator") == "In" and each["key"].endswith(suffixes))
    is_pinned = len(terms) == 1 and any(len(each["values"]) == 1 for each in rules)
    return in_pod(workload, affinity) if is_pinned else None


def budget(workload: Workload) -> Field:
    """The limit of its last PodDisruptionBudget, which must exist."""
    last = workload.budgets()[-1]
    return Field(last, "spec.maxUnavailable" if last["spec"].get("minAvailable") is None else "spec.minAvailable")


def exclusive_claim(workload: Workload) -> Field | None:
    """A claim that all its Pods mount, although only one node can. A claim template replaces the volume of its name."""
    own = {each.get("name") for each in maps_at(workload.spec, "volumeClaimTemplates.metadata")}
    volumes = (each for each in workload.exclusive_volumes() if each["name"] not in own)
    claims = (each for each in volumes if "persistentVolumeClaim" in each)
    return next((in_pod(workload, f"volumes[{workload.pod_spec['volumes'].index(each)}]") for each in claims), None)


def anti_affinity(workload: Workload) -> Field | None:
    """A rule or a host port that keeps its Pods apart."""
    path = f"affinity.podAntiAffinity.{REQUIRED}"
    if any(maps_at(workload.pod_spec, path)):
        return in_pod(workload, path)
    containers = workload.pod_spec["containers"]
    bound = [each for each in containers if any(port.get("hostPort") for port in maps_at(each, "ports"))]
    return _in_first(workload, bound, "ports")


def spreading(workload: Workload) -> Field:
    """Its topology spread constraints."""
    return in_pod(workload, "topologySpreadConstraints")


def strategy(workload: Workload) -> Field:
    """The field that decides how many Pods a rollout stops at once."""
    name = "strategy" if workload.is_deployment else "updateStrategy"
    return Field(workload.obj, f"spec.{name}.{'type' if workload.is_recreated else 'rollingUpdate.maxUnavailable'}")


def missing_probe(workload: Workload) -> Field | None:
    """A server without a readiness probe."""
    return _in_first(
        workload, [each for each in _servers(workload) if not each.get("readinessProbe")], "readinessProbe"
    )


def wrong_probe(workload: Workload) -> Field | None:
    """A readiness probe that always passes, or that checks the port of another container."""
    for server in _servers(workload):
        probe = server.get("readinessProbe") or {}
        others = (each for each in workload.pod_spec["containers"] if each is not server)
        ports = {port["containerPort"] for each in others for port in maps_at(each, "ports")}
        if always_passes(probe) or any(each.get("port") in ports for each in all_maps(probe)):
            return _in_first(workload, [server], "readinessProbe")
    return None


def dependent_probe(workload: Workload, name: str) -> Field | None:
    """A probe that names another workload's Service as a host."""
    others = {each["metadata"]["name"] for each in workload.neighbors("Service") if each not in workload.services()}
    for container in workload.pod_spec["containers"]:
        probe = container.get(name) or {}
        command = (probe.get("exec") or {}).get("command") or ()
        text = " ".join(["", *command[1:], *(each.get("host") or "" for each in all_maps(probe))])
        if others.intersection(re.findall(r"(?:[\s=@]|//)([\w-]+)", text)):
            return _in_first(workload, [container], name)
    return None


def missing_hook(workload: Workload) -> Field | None:
    """The first server, if none has a preStop hook."""
    has_hook = any(any(maps_at(each, "lifecycle.preStop")) for each in _servers(workload))
    return (
        _in_first(workload, _servers(workload), "lifecycle.preStop") if workload.services() and not has_hook else None
    )


def unready_addresses(workload: Workload) -> Field | None:
    """A Service with a virtual IP that also forwards to Pods that are not ready."""
    services = filter(ignores_readiness, workload.services())
    return next((Field(each, "spec.publishNotReadyAddresses") for each in services), None)


def _servers(workload: Workload) -> list[Obj]:
    return [container for container, _ in workload.servers()] or workload.pod_spec["containers"][:1]


def _in_first(workload: Workload, containers: list[Obj], path: str) -> Field | None:
    if not containers:
        return None
    index = workload.pod_spec["containers"].index(containers[0])
    return in_pod(workload, f"containers[{index}].{path}")._replace(container=containers[0]["name"])


def in_pod(workload: Workload, path: str) -> Field:
    """A field of its Pod spec."""
    return Field(workload.obj, f"spec.template.spec.{path}" if "template" in workload.spec else f"spec.{path}")
