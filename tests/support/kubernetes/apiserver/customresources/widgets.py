"""A CustomResourceDefinition and its objects, for tests."""

from typing import Any

from core.lib.kube.objects import Obj

WIDGETS = "widgets.example.com"
ANYTHING = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
SCALE = {
    "specReplicasPath": ".spec.replicas",
    "statusReplicasPath": ".status.replicas",
    "labelSelectorPath": ".status.selector",
}


def version(name: str = "v1", *, storage: bool = True, schema: Obj = ANYTHING, **more: Any) -> Obj:
    return {"name": name, "served": True, "storage": storage, "schema": {"openAPIV3Schema": schema}} | more


def definition(*versions: Obj, plural: str = "widgets", kind: str = "Widget", **spec: Any) -> Obj:
    spec = {"group": "example.com", "scope": "Namespaced", "versions": list(versions) or [version()]} | spec
    spec["names"] = {"plural": plural, "kind": kind} | spec.get("names", {})
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{spec['group']}"},
        "spec": spec,
    }


def widget(name: str = "a", version: str = "v1", metadata: Obj | None = None, **more: Any) -> Obj:
    meta = {"name": name, "namespace": "default"} | (metadata or {})
    return {"apiVersion": f"example.com/{version}", "kind": "Widget", "metadata": meta} | more


def conditions(obj: Obj) -> dict[str, tuple[str, str]]:
    return {entry["type"]: (entry["status"], entry["reason"]) for entry in obj["status"]["conditions"]}
