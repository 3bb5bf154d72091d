"""`--sort-by`: orders objects by the value at a JSONPath. Reference: kubectl `pkg/cmd/get/sorter.go`."""

import re
from functools import cmp_to_key
from typing import Any

from core.lib.apimachinery.templates import jsonpath
from core.lib.apimachinery.templates.budget import Budget, TemplateError
from core.lib.apimachinery.templates.govalues import go_type
from core.lib.kube import quantities
from core.lib.kube.objects import Obj

STABLE_SORT_MAX = 12  # Go's sort keeps the order of equal items only in a list this short
DIGITS = re.compile(r"([0-9]+)")
NO_FIELD = 'couldn\'t find any field with path "{{.{path}}}" in the list of objects'


def sort_order(objects: list[Obj], expression: str) -> list[int]:
    """Return the positions of the objects in sorted order. Those without the field come first. Raises TemplateError."""
    path, budget = jsonpath.parse_relaxed(expression), Budget()
    values = [jsonpath.find(path, obj, budget)[:1] for obj in objects]
    if objects and not any(values):
        raise TemplateError(NO_FIELD.format(path=expression.strip("{}").removeprefix(".")))
    key = cmp_to_key(_compare)
    return sorted(range(len(objects)), key=lambda position: key(values[position][0] if values[position] else None))


def _compare(left: Any, right: Any) -> int:
    if left is None or right is None:
        return (left is not None) - (right is not None)
    if isinstance(left, str) and isinstance(right, str):
        try:
            return quantities.compare(left, right)
        except quantities.BadQuantity:
            left, right = _natural(left), _natural(right)
    elif not all(type(value) in (int, float) for value in (left, right)):
        raise TemplateError(f"unsortable type: {go_type(left)}")
    return int(left > right) - int(left < right)


def _natural(text: str) -> list[tuple[int, str]]:
    """Return a key under which `web-2` precedes `web-10`."""
    parts = enumerate(DIGITS.split(text))
    return [(len(part.lstrip("0")), part.lstrip("0")) if position % 2 else (0, part) for position, part in parts]
