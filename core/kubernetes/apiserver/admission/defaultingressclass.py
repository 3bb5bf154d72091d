"""DefaultIngressClass: assigns the default IngressClass, if there is one, to a new Ingress that specifies none.

Reference: plugin/pkg/admission/network/defaultingressclass/admission.go.
"""

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES, IS_DEFAULT, class_of
from core.lib.kube.objects import annotations_of
from core.lib.language import noted


class DefaultIngressClass(Plugin):
    """Sets the class of an Ingress that has neither `ingressClassName` nor the legacy annotation."""

    name = "DefaultIngressClass"
    resources = frozenset({INGRESSES})

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Set `ingressClassName` to the default IngressClass, or to the newest of several defaults."""
        assert attempt.obj is not None
        marked = (each for each in batch.all(INGRESS_CLASSES) if annotations_of(each).get(IS_DEFAULT) == "true")
        defaults = sorted((each["metadata"] for each in marked), key=lambda meta: meta["name"])
        if class_of(attempt.obj) or not defaults:
            return None
        name = max(defaults, key=lambda meta: meta.get("creationTimestamp", ""))["name"]
        attempt.obj.setdefault("spec", {})["ingressClassName"] = name
        return noted("IngressClass {name}", name=name)
