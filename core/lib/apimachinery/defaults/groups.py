"""Defaults of the other groups: RBAC, networking, storage, admission."""

from collections.abc import Iterable

from core.lib.apimachinery.defaults.filling import fill, section
from core.lib.kube.objects import Obj


def binding(obj: Obj) -> None:
    """The API groups of roles and of those who get them, which nobody likes to write."""
    if "roleRef" in obj and not obj["roleRef"].get("apiGroup"):
        obj["roleRef"]["apiGroup"] = "rbac.authorization.k8s.io"
    for subject in obj.get("subjects") or ():
        is_account = subject.get("kind") == "ServiceAccount"
        subject.setdefault("apiGroup", "" if is_account else "rbac.authorization.k8s.io")
        if not subject["apiGroup"]:
            del subject["apiGroup"]


def networkpolicy(obj: Obj) -> None:
    """Ingress is always restricted; egress only if there are rules for it."""
    spec = section(obj, "spec")
    section(spec, "podSelector")
    spec.setdefault("policyTypes", ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"])
    rules: Iterable[Obj] = (*(spec.get("ingress") or ()), *(spec.get("egress") or ()))
    for rule in rules:
        for port in rule.get("ports") or ():
            port.setdefault("protocol", "TCP")


def ingressclass(obj: Obj) -> None:
    """Parameters are cluster-scoped unless they say otherwise."""
    if "parameters" in (spec := obj.get("spec") or {}):
        spec["parameters"].setdefault("scope", "Cluster")


def storageclass(obj: Obj) -> None:
    """Volumes go with their claims, and are made at once."""
    fill(obj, reclaimPolicy="Delete", volumeBindingMode="Immediate")


def csidriver(obj: Obj) -> None:
    """A driver that attaches, and wants to know nothing of pods."""
    spec = section(obj, "spec")
    fill(
        spec, attachRequired=True, podInfoOnMount=False, storageCapacity=False, fsGroupPolicy="ReadWriteOnceWithFSType"
    )
    fill(spec, volumeLifecycleModes=["Persistent"], requiresRepublish=False, seLinuxMount=False)


def priorityclass(obj: Obj) -> None:
    """Pods of the class may evict others."""
    obj.setdefault("preemptionPolicy", "PreemptLowerPriority")


def disruptionbudget(obj: Obj) -> None:
    """An empty spec rather than none."""
    section(obj, "spec")


def webhooks(obj: Obj) -> None:
    """Whatever a webhook does not answer in ten seconds is refused."""
    for hook in obj.get("webhooks") or ():
        fill(hook, failurePolicy="Fail", matchPolicy="Equivalent", timeoutSeconds=10)
        fill(hook, namespaceSelector={}, objectSelector={})
        for rule in hook.get("rules") or ():
            rule.setdefault("scope", "*")
        service = (hook.get("clientConfig") or {}).get("service")
        if service:
            service.setdefault("port", 443)


def admission_policy(obj: Obj) -> None:
    """A policy fails closed."""
    spec = section(obj, "spec")
    fill(spec, failurePolicy="Fail")
    _match_resources(spec.get("matchConstraints"))


def policy_binding(obj: Obj) -> None:
    """A binding without `matchResources` stays without."""
    _match_resources(section(obj, "spec").get("matchResources"))


def _match_resources(match: Obj | None) -> None:
    if match is None:
        return
    fill(match, matchPolicy="Equivalent", namespaceSelector={}, objectSelector={})
    for rule in (*(match.get("resourceRules") or ()), *(match.get("excludeResourceRules") or ())):
        rule.setdefault("scope", "*")
