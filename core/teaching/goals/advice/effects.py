"""Says what an object that the student has written does now, as far as that matters to a goal."""

import re
from contextlib import suppress

from core.analysis.references.model import Kind, State
from core.analysis.references.table import references_of
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, CLUSTER_ROLES, ROLES
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import is_mirror, node_of, workload_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.selectors import matches
from core.lib.kube.services import selector_of, selects_labels
from core.lib.kube.steps import TooComplex
from core.lib.language import noted
from core.linux.network.objects import POLICIES
from core.linux.network.reachability import is_active
from core.teaching.expressions.cel_context import CelContext
from core.teaching.goals.advice.access import binding_effect, listed, policy_effect, role_effect
from core.teaching.goals.advice.obstacles import is_stuck
from core.teaching.goals.advice.routes import INGRESSES, ROUTES, ingress_rules, route_rules
from core.teaching.goals.advice.schedules import meaning_of
from core.teaching.goals.advice.unused import UNUSED

BUDGETS = "poddisruptionbudgets.policy"
REPLICATED = ("deployments.apps", "statefulsets.apps")
ON_SELECTION = re.compile(r"selector|endpoint|connect\(")
ON_PLACEMENT = re.compile(r"nodeName|NumberScheduled|numberReady")
ON_PODS = re.compile(r"\bpods\b")

SELECTS = noted("The {kind} {name} selects the Pods of {found}.")
SELECTS_NONE = noted("The {kind} {name} selects no Pod.")
DISRUPTIONS = noted("The number of evictions that it allows now is {count}.")
OLD_VARIABLE = noted("The Pod {target} still has the old value from the {kind} {name}, which it read when it started.")
OLD_FILE = noted("The Pod {target} still has the old file from the {kind} {name}.")
CORDONED = noted("The node {name} is cordoned, which only keeps new Pods away. It still runs {found}.")
TAINTED = noted("A NoSchedule taint only keeps new Pods away. The node {name} still runs {found}.")
NOT_APPLIED = noted("A {kind} applies only to new Pods, and every Pod in the namespace is older than {name}.")
NO_PODS = noted("The {kind} {name} has no Pods.")
PLACED = noted("The {kind} {name} is placed on {found}, and on no other node.")
PAUSED = noted("The Deployment {name} is paused, so a change to its template starts no rollout.")


def effect_of(context: CelContext, resource: str, obj: Obj, goal: str) -> list[str]:
    """Return `noted` sentences. `goal` is the goal's expression, or empty if it runs a command or sends a request."""

    def concerns(pattern: str | re.Pattern[str]) -> bool:
        return not goal or bool(re.search(pattern, goal))

    if resource == POLICIES:
        with suppress(TooComplex):
            return policy_effect(context, obj)
    if resource in (ROLES, CLUSTER_ROLES):
        return role_effect(context, obj, needs_binding=concerns(r"bindings|\bstatus\b|journal"))
    if resource in (BINDINGS, CLUSTER_BINDINGS):
        return binding_effect(context, obj)
    if resource in (INGRESSES, ROUTES) and concerns("rules"):
        return ingress_rules(obj) if resource == INGRESSES else route_rules(obj)
    if resource == "cronjobs.batch" and re.search("schedule|timeZone", goal):
        return [meaning_of(obj)]
    if resource == "services" and selector_of(obj) and concerns(ON_SELECTION):
        return [_selection(obj, [pod for pod in _pods_beside(context, obj) if selects_labels(obj, labels_of(pod))])]
    if resource == BUDGETS:
        return _budget(context, obj)
    if resource in ("configmaps", "secrets") and concerns(ON_PODS):
        return [_delivery(context, resource, obj) or (_unused(context, obj) if goal else "")]
    if resource == "nodes" and ON_PODS.search(goal):
        return [_cordon(context, obj)]
    if resource in ("resourcequotas", "limitranges") and re.search(r"pods|replicasets|events|journal", goal):
        return [_admission(context, obj)]
    if resource == "deployments.apps" and obj["spec"].get("paused") and concerns(r"\bpods\b|\bstatus\b"):
        return [PAUSED.format(name=key_of(obj).name)]
    if resource in REPLICATED and obj["spec"].get("replicas") and ON_PODS.search(goal) and not _has_pods(context, obj):
        return [NO_PODS.format(kind=obj["kind"], name=key_of(obj).name)]
    if resource in ("pods", *WORKLOADS) and ON_PLACEMENT.search(goal) and not is_stuck(context, resource, obj):
        return [_placement(context, obj)]
    return []


def _pods_beside(context: CelContext, obj: Obj) -> list[Obj]:
    namespace = key_of(obj).namespace
    return [pod for pod in context.list_objects("pods") if is_active(pod) and key_of(pod).namespace == namespace]


def _has_pods(context: CelContext, obj: Obj) -> bool:
    return f"{obj['kind']}/{key_of(obj)}" in map(workload_of, context.list_objects("pods"))


def _own_pods(context: CelContext, obj: Obj) -> list[Obj]:
    return [pod for pod in _pods_beside(context, obj) if workload_of(pod) == f"{obj['kind']}/{key_of(obj)}"]


def _workloads(pods: list[Obj]) -> str:
    return listed(workload_of(pod).rpartition("/")[2] for pod in pods)


def _selection(obj: Obj, pods: list[Obj]) -> str:
    return (SELECTS if pods else SELECTS_NONE).format(kind=obj["kind"], name=key_of(obj).name, found=_workloads(pods))


def _budget(context: CelContext, budget: Obj) -> list[str]:
    selector = budget["spec"].get("selector")
    pods = [pod for pod in _pods_beside(context, budget) if selector is not None and matches(selector, labels_of(pod))]
    allowed = budget.get("status", {}).get("disruptionsAllowed", 0)
    return [_selection(budget, pods), DISRUPTIONS.format(count=allowed) if pods else ""]


def _delivery(context: CelContext, resource: str, obj: Obj) -> str:
    """Say whether the data of a ConfigMap or Secret has reached the Pods."""
    pods, words = _pods_beside(context, obj), {"kind": obj["kind"], "name": key_of(obj).name}
    sources = [("pods", *key_of(pod)) for pod in pods]
    for reference in references_of(context.view, Kind.VARIABLE, Kind.MOUNT, sources=sources) if pods else ():
        if reference.state == State.STALE and any(each.address == (resource, *key_of(obj)) for each in reference.found):
            context.inputs.is_volatile |= reference.kind == Kind.MOUNT  # the kubelet updates a file without a write
            sentence = OLD_FILE if reference.kind == Kind.MOUNT else OLD_VARIABLE
            return sentence.format(target=reference.source.name, **words)
    return ""


def _unused(context: CelContext, obj: Obj) -> str:
    """A Secret of another type serves an Ingress or an image pull."""
    name = key_of(obj).name
    is_named = any(_names(pod["spec"], name) for pod in _pods_beside(context, obj))
    return "" if is_named or obj.get("type", "Opaque") != "Opaque" else UNUSED.format(kind=obj["kind"], name=name)


def _names(value: object, name: str, field: str = "") -> bool:
    """Return whether a part of a Pod's spec refers to a ConfigMap or Secret with this name."""
    if isinstance(value, dict):
        is_source = field.lower().startswith(("configmap", "secret"))
        is_match = is_source and name in (value.get("name"), value.get("secretName"))
        return is_match or any(_names(each, name, key) for key, each in value.items())
    return isinstance(value, list) and any(_names(each, name) for each in value)


def _admission(context: CelContext, obj: Obj) -> str:
    created = [pod["metadata"]["creationTimestamp"] for pod in _pods_beside(context, obj)]
    is_newer = created and max(created) < obj["metadata"]["creationTimestamp"]
    return NOT_APPLIED.format(kind=obj["kind"], name=key_of(obj).name) if is_newer else ""


def _placement(context: CelContext, obj: Obj) -> str:
    nodes = listed(sorted(filter(None, map(node_of, _own_pods(context, obj)))))
    return PLACED.format(kind=obj["kind"], name=key_of(obj).name, found=nodes) if nodes else ""


def _cordon(context: CelContext, node: Obj) -> str:
    name, spec = key_of(node).name, node.get("spec", {})
    effects = {taint.get("effect") for taint in spec.get("taints", ()) if "kubernetes.io/" not in taint["key"]}
    sentence = CORDONED if spec.get("unschedulable") else TAINTED if effects == {"NoSchedule"} else ""
    remaining = evictable_workloads(context, name)
    return sentence.format(name=name, found=remaining) if remaining else ""


def evictable_workloads(context: CelContext, node: str) -> str:
    """List the workloads whose Pods a drain of the node would evict."""
    pods = [
        pod for pod in context.list_objects("pods") if node_of(pod) == node and is_active(pod) and not is_mirror(pod)
    ]
    return _workloads([pod for pod in pods if (controller_of(pod) or {}).get("kind") != "DaemonSet"])
