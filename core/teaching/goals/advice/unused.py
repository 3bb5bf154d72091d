"""Says that nothing refers to an object which has an effect only through such a reference."""

import re

from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.storage import CLAIMS, claims_of
from core.lib.language import noted
from core.teaching.expressions.cel_context import CelContext

POD_FIELDS = {"ServiceAccount": "serviceAccountName", "PriorityClass": "priorityClassName"}
UNUSED = noted("No Pod uses the {kind} {name}.")
UNUSED_CLASS = noted("No claim names the StorageClass {name}, so it provisions nothing.")


def unused(context: CelContext, obj: Obj, goal: str) -> str:
    """Return a `noted` sentence, or "". `goal` is the goal's expression."""
    kind, (namespace, name) = obj["kind"], key_of(obj)
    if kind == "StorageClass" and re.search(r"\bstatus\b", goal):
        is_default = any(key.endswith("/is-default-class") for key in annotations_of(obj))
        is_named = any(claim["spec"].get("storageClassName") == name for claim in context.list_objects(CLAIMS))
        return "" if is_default or is_named else UNUSED_CLASS.format(name=name)
    if kind not in (*POD_FIELDS, "PersistentVolumeClaim") or not re.search(r"\bpods\b", goal):
        return ""
    pods = (pod for pod in context.list_objects("pods") if namespace in ("", key_of(pod).namespace))
    is_used = any(name in _names_in(pod, kind) for pod in pods)
    return "" if is_used or obj.get("globalDefault") else UNUSED.format(kind=kind, name=name)


def _names_in(pod: Obj, kind: str) -> list[str]:
    return [pod["spec"].get(POD_FIELDS[kind])] if kind in POD_FIELDS else list(claims_of(pod).values())
