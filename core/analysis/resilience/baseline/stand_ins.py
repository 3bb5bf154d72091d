"""Keeps what the simulator invents about a stand-in, its ports and its CPU time, from failing requests."""

from core.analysis.resilience.baseline.gaps import PROBES, SIMPLE_PROBES
from core.analysis.resilience.baseline.images import stand_ins_of
from core.analysis.resilience.baseline.plan import Plan, spec_of
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import milli
from core.lib.kube.services import selects_labels
from core.lib.language import noted
from core.simulator.jobs.runner import Runner
from core.terminal.kubectl.cli.kustomize.items import maps_at

MILLIS_PER_REQUEST = 2  # twice what a stand-in uses

PORT = noted(
    "No container declares port {port}, which {object} targets. The report assumes that the image listens on it."
)
NO_LIMIT = noted("{object} runs without its low CPU limit, because the CPU time of its image is unknown.")


def simplify_sentinel_probes(plan: Plan) -> None:
    """No simulated Sentinel promotes a replica, so a probe of the link to a lost primary would fail for good."""
    for template in plan.templates():
        has_sentinel = any("sentinel" in each.get("name", "") for each, _ in template.containers())
        for container, path in template.containers():
            if has_sentinel and any("exec" in container.get(name, {}) for name in PROBES):
                SIMPLE_PROBES.change(container)
                plan.assume(template.document, path, SIMPLE_PROBES.message, name=container.get("name"))


def declare_target_ports(runner: Runner, plan: Plan) -> None:
    """A stand-in listens only on declared ports, but Kubernetes does not require a container to declare any."""
    for service in plan.of_kind("Service"):
        selector = spec_of(service).get("selector", {})
        first: Obj = next(iter(spec_of(service).get("ports", ())), {})
        port = first.get("targetPort") or first.get("port")
        for template in plan.templates() if selector and isinstance(port, int) and 0 < port < 1 << 16 else ():
            labels: Obj = next(maps_at(template.pod, "metadata.labels"), {})
            if template.document.namespace != service.namespace or not selects_labels(service.obj, labels):
                continue
            declared = [each.get("containerPort") for each in maps_at(template.spec, "containers.ports")]
            containers = stand_ins_of(runner, template)
            if containers and all(each.get("ports") for each in containers) and port not in declared:
                containers[0]["ports"].append({"containerPort": port})
                plan.assume(service, "spec.ports[0].targetPort", PORT, port=port)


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
