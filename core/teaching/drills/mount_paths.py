"""Normalizes each `mountPath` that an expression reads, so that its spelling does not decide a goal."""

from posixpath import normpath
from typing import Any

from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression

PARENTS = frozenset({"spec", "jobTemplate", "template", "containers", "initContainers", "volumeMounts"})


class NormalizedMountsContext(CelContext):
    """Its objects have absolute mount paths without `.`, `..` or repeated slashes. A trailing slash stays."""

    def read_objects(self, expression: Expression) -> dict[str, Any]:
        """Return the objects of the resources that the expression names."""
        return {name: _normalized(objects) for name, objects in super().read_objects(expression).items()}


def _normalized(value: Any) -> Any:
    if isinstance(value, list | tuple):
        return [_normalized(each) for each in value]
    if not isinstance(value, dict):
        return value
    changed = {key: _normalized(value[key]) for key in value.keys() & PARENTS}
    if isinstance(path := value.get("mountPath"), str):
        resolved = normpath(f"/{path.lstrip('/')}")
        changed["mountPath"] = f"{resolved.rstrip('/')}/" if path.endswith("/") else resolved
    return value | changed
