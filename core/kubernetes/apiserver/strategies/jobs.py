"""The strategy for Jobs, which generates the selector and the Pod labels unless `manualSelector` is set.

Reference: kubernetes `pkg/registry/batch/job/strategy.go` (generateSelector).
"""

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import JOB_NAME, JOB_UID


class JobStrategy(Strategy):
    """A Job selects its pods by its own uid, unless `manualSelector` says that the user takes care."""

    default_propagation = "Orphan"
    deletion_warning = (
        "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or"
        " set propagationPolicy=Orphan to suppress this warning"
    )

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Generate the Job's selector, and add the matching labels to its Pod template."""
        super().prepare_create(obj, batch)
        spec, meta = obj.get("spec"), obj["metadata"]
        if not isinstance(spec, dict) or spec.get("manualSelector") or not isinstance(spec.get("template"), dict):
            return
        uid = meta["uid"] = batch.new_uid()
        template_meta = spec["template"]["metadata"] = dict(spec["template"].get("metadata") or {})
        own = dict.fromkeys(JOB_UID, uid) | dict.fromkeys(JOB_NAME, meta.get("name", ""))
        has_default_labels = not meta.get("labels") or meta["labels"] is template_meta.get("labels")
        template_meta["labels"] = (template_meta.get("labels") or {}) | own
        if has_default_labels:
            meta["labels"] = dict(template_meta["labels"])
        selector = spec.get("selector") or {}  # validation refuses one that selects other Pods
        spec["selector"] = selector | {"matchLabels": {JOB_UID[0]: uid} | (selector.get("matchLabels") or {})}
