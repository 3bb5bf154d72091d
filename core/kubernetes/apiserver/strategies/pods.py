"""The strategy for Pods: their initial status, QoS class and graceful deletion.

Deleting a Pod on a node only sets a deadline. After the containers have stopped, the kubelet deletes it with a grace
period of 0. An unscheduled or finished Pod is removed at once. Reference: pkg/registry/core/pod/strategy.go.
"""

from collections.abc import Iterable
from typing import Any

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Prepare, Strategy
from core.lib.kube.objects import Obj
from core.lib.kube.pods import grace_period, is_finished, qos_class

GATED = "Scheduling is blocked due to non-empty scheduling gates"


class PodStrategy(Strategy):
    """Sets a Pod's initial status, limits what its subresources can change, and deletes it gracefully."""

    returns_deleted = True
    kept_by_status = ("ownerReferences",)  # old kubelets garbled them

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Set a new Pod's phase to Pending, and compute its QoS class."""
        if obj["spec"].get("terminationGracePeriodSeconds", 0) < 0:
            obj["spec"]["terminationGracePeriodSeconds"] = 1
        _merge_label_keys(obj)
        obj["status"] = {"phase": "Pending", "qosClass": qos_class(obj["spec"])}
        if obj["spec"].get("schedulingGates"):
            gated = {"type": "PodScheduled", "status": "False", "lastProbeTime": None, "lastTransitionTime": None}
            obj["status"]["conditions"] = [gated | {"reason": "SchedulingGated", "message": GATED}]

    def prepare_status(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Prepare a Pod's status update, keeping `qosClass` if the update omits it."""
        super().prepare_status(new, old, batch)
        quality = (old.get("status") or {}).get("qosClass")
        if quality and isinstance(new.get("status"), dict):
            new["status"].setdefault("qosClass", quality)
        for condition in (new.get("status") or {}).get("conditions") or ():
            condition.setdefault("lastProbeTime", None)  # the one field of a pod that is null rather than absent

    def part(self, subresource: str) -> Prepare | None:
        """Return the function that prepares an update of the `ephemeralcontainers`, `resize` or `status` subresource."""
        parts = {"ephemeralcontainers": self.prepare_ephemeral, "resize": self.prepare_resize}
        return parts.get(subresource) or super().part(subresource)

    def prepare_ephemeral(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Accept only the changes to a Pod's ephemeral containers (`kubectl debug`)."""
        added = (new.get("spec") or {}).get("ephemeralContainers") or []
        _restore(new, old)
        if added:
            new["spec"] = old["spec"] | {"ephemeralContainers": added}

    def prepare_resize(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Only the resources of the Pod and its containers, and their resize policies, change."""
        wanted = new.get("spec") or {}
        _restore(new, old)
        new["spec"] = old["spec"] | {
            kind: _resized(old["spec"][kind], wanted.get(kind) or ())
            for kind in ("containers", "initContainers")
            if kind in old["spec"]
        }
        if wanted.get("resources") or "resources" in old["spec"]:
            new["spec"]["resources"] = wanted.get("resources") or {}

    def grace_seconds(self, obj: Obj, options: dict[str, Any]) -> int:
        """Return the grace period for deleting a Pod. It is 0 for a Pod that is unscheduled or finished."""
        spec = obj["spec"]
        if not spec.get("nodeName") or is_finished(obj):
            return 0
        asked = options.get("gracePeriodSeconds")
        if asked is None:
            asked = grace_period(spec)
        return int(asked) if asked >= 0 else 1


def _resized(containers: list[Obj], wanted: Iterable[Obj]) -> list[Obj]:
    """The containers, with the resources and resize policies of those `wanted` that have their names."""
    by_name = {each.get("name"): each for each in wanted if isinstance(each, dict)}
    result = []
    for container in containers:
        asked = by_name.get(container["name"], container)
        rest = {name: value for name, value in container.items() if name != "resizePolicy"}
        policy = {"resizePolicy": asked["resizePolicy"]} if "resizePolicy" in asked else {}
        result.append(rest | {"resources": asked.get("resources") or {}} | policy)
    return result


def _merge_label_keys(pod: Obj) -> None:
    """Merge a Pod's own values for `matchLabelKeys` into its topology spread and affinity selectors.

    Spread is merged since Kubernetes 1.34, affinity since 1.29 (KEPs 3243 and 3633).
    """
    spec, labels = pod.get("spec") or {}, pod["metadata"].get("labels") or {}
    for constraint in spec.get("topologySpreadConstraints") or ():
        _merge(constraint, "matchLabelKeys", "In", labels)
    affinity = spec.get("affinity") or {}
    for kind in ("podAffinity", "podAntiAffinity"):
        rules = affinity.get(kind) or {}
        weighted = rules.get("preferredDuringSchedulingIgnoredDuringExecution") or ()
        terms = [entry.get("podAffinityTerm") or {} for entry in weighted]
        for term in (*(rules.get("requiredDuringSchedulingIgnoredDuringExecution") or ()), *terms):
            _merge(term, "matchLabelKeys", "In", labels)
            _merge(term, "mismatchLabelKeys", "NotIn", labels)


def _merge(holder: Obj, name: str, operator: str, labels: dict[str, str]) -> None:
    selector = holder.get("labelSelector")
    if selector is None:
        return
    added = [
        {"key": key, "operator": operator, "values": [labels[key]]} for key in holder.get(name) or () if key in labels
    ]
    if added:
        holder["labelSelector"] = selector | {"matchExpressions": [*(selector.get("matchExpressions") or ()), *added]}


def _restore(new: Obj, old: Obj) -> None:
    new.clear()
    new.update(old)
    new["metadata"] = dict(old["metadata"])
