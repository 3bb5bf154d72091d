"""Decides how many Pods run, and refuses too many."""

from core.analysis.resilience.baseline.applying import patch
from core.analysis.resilience.baseline.images import stand_ins_of
from core.analysis.resilience.baseline.plan import Plan, spec_of, template_of
from core.analysis.resilience.manifests.model import BadInput, Document
from core.lib.kube.objects import key_of
from core.lib.language import noted
from core.models.limits import GUEST
from core.simulator.jobs.runner import Runner

PODS_MAX = int(GUEST.pods)
CONTAINERS_MAX = 5 * PODS_MAX
AUTOSCALER, AUTOSCALERS = "HorizontalPodAutoscaler", "horizontalpodautoscalers.autoscaling"

TOO_MANY = noted("the application has {count} Pods, but the limit is {most}; lower the replicas of {object}")
TOO_MANY_CONTAINERS = noted("the application has {count} containers, but the limit is {most}")
MINIMUM = noted("{object} starts with its autoscaler's minReplicas, which is {count}.")
NO_SCALING = noted("{object} does not scale up, because the resource usage of its image is unknown.")


def replicas_of(workload: Document, nodes: int) -> int:
    """Return how many Pods a workload runs at a time."""
    spec = spec_of(workload)
    replicas: int = spec.get("parallelism" if workload.kind == "Job" else "replicas", 1)
    return nodes if workload.kind == "DaemonSet" else max(replicas, 0)


def set_replicas(plan: Plan) -> None:
    """Suspend CronJobs, and give each autoscaled workload the replicas that it has without load."""
    for document in plan.of_kind("CronJob"):
        spec_of(document)["suspend"] = True
    for autoscaler in plan.of_kind(AUTOSCALER):
        minimum = max(spec_of(autoscaler).get("minReplicas", 1), 1)
        target = _target_of(plan, autoscaler)
        if target and spec_of(target).get("replicas", 1) not in (0, minimum):
            spec_of(target)["replicas"] = minimum
            plan.assume(target, "spec.replicas", MINIMUM, count=minimum)


def check_size(plan: Plan, nodes: int) -> None:
    """Raise BadInput at the largest workload if the application is too large."""
    sizes = [(replicas_of(each.document, nodes), each) for each in plan.templates()]
    pods = sum(replicas for replicas, _ in sizes)
    containers = sum(replicas * len(list(each.containers())) for replicas, each in sizes)
    for message, count, most in ((TOO_MANY, pods, PODS_MAX), (TOO_MANY_CONTAINERS, containers, CONTAINERS_MAX)):
        if count > most:
            largest = max(sizes, key=lambda size: size[0])[1].document
            text = message.format(count=count, most=most, object=largest.title)
            raise BadInput([largest.note(text, "spec.replicas")])


def limit_autoscalers(runner: Runner, plan: Plan) -> None:
    """Replicas that are added for a stand-in's invented usage would hide a single point of failure."""
    for obj in runner.all(AUTOSCALERS):
        autoscaler = plan.find(AUTOSCALER, key_of(obj).name, key_of(obj).namespace)
        if not (target := autoscaler and _target_of(plan, autoscaler)):
            continue
        if stand_ins_of(runner, template_of(target)):
            patch(runner, AUTOSCALERS, obj, {"spec": {"behavior": {"scaleUp": {"selectPolicy": "Disabled"}}}})
            plan.assume(target, "", NO_SCALING)
        elif obj["spec"]["maxReplicas"] > PODS_MAX:
            patch(runner, AUTOSCALERS, obj, {"spec": {"maxReplicas": PODS_MAX}})


def _target_of(plan: Plan, autoscaler: Document) -> Document | None:
    target = spec_of(autoscaler).get("scaleTargetRef", {})
    return plan.find(target.get("kind", ""), target.get("name", ""), autoscaler.namespace)
