"""Keeps what the simulator invents about a stand-in, such as its ports and its CPU time, from causing failures."""

from core.analysis.references.inference.ports import declared_ports
from core.analysis.references.stand_ins import infer
from core.analysis.resilience.baseline.gaps import PROBES, SIMPLE_PROBES
from core.analysis.resilience.baseline.images import stand_ins_of
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests.model import Document
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import milli
from core.lib.kube.stand_ins import StandIn, configmaps_of
from core.lib.language import noted
from core.simulator.jobs.runner import Runner

MILLIS_PER_REQUEST = 2  # twice what a stand-in uses

IMAGE = noted("The report assumes that your cluster has the image {image}, or can pull it.")
PORT = noted("{object} does not declare port {port}. The report assumes that its image listens on it.")
NO_LIMIT = noted("{object} runs without its low CPU limit, because the CPU time of its image is unknown.")


def simplify_sentinel_probes(plan: Plan) -> None:
    """No simulated Sentinel promotes a replica, so a probe of the link to a lost primary would fail for good."""
    for template in plan.templates():
        has_sentinel = any("sentinel" in each.get("name", "") for each, _ in template.containers())
        for container, path in template.containers():
            if has_sentinel and any("exec" in container.get(name, {}) for name in PROBES):
                SIMPLE_PROBES.change(container)
                plan.assume(template.document, path, SIMPLE_PROBES.message, name=container.get("name"))


def set_up_stand_ins(plan: Plan, descriptions: list[Obj]) -> list[Document]:
    """Return the ConfigMap with the ports and images that an import would assume too. `calls.py` has the calls."""
    inferred = infer([*descriptions, *(each.obj for each in plan.documents)])
    ports = {
        workload: {name: StandIn(each.ports) for name, each in containers.items() if each.ports}
        for workload, containers in inferred.settings.items()
    }
    for template in plan.templates():
        document = template.document
        for container, path in template.containers():
            if container.get("image") in inferred.images:
                plan.assume(document, f"{path}.image", IMAGE, image=container["image"])
            declared = declared_ports(container)
            for port in ports.get(document.key, {}).get(container.get("name", ""), StandIn()).ports if declared else ():
                if port not in declared:
                    plan.assume(document, f"{path}.ports", PORT, port=port)
    return list(map(Document, configmaps_of(ports, inferred.images)))


def lift_cpu_limits(runner: Runner, plan: Plan, rate: int) -> None:
    """Remove the limits under which one stand-in could not serve `rate`, unless the namespace may require limits."""
    restricted = {each.namespace for each in plan.of_kind("ResourceQuota", "LimitRange")}
    for template in plan.templates():
        stand_ins = stand_ins_of(runner, template) if template.document.namespace not in restricted else []
        for container, path in template.containers():
            resources = container.get("resources", {})
            limit = milli(resources.get("limits", {}).get("cpu", 0))
            request = milli(resources.get("requests", {}).get("cpu", 0))
            if container in stand_ins and max(request, 1) <= limit < rate * MILLIS_PER_REQUEST:
                resources.setdefault("requests", {}).setdefault("cpu", resources["limits"].pop("cpu"))
                plan.assume(template.document, f"{path}.resources.limits.cpu", NO_LIMIT)
