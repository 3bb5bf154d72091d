"""Formats objects as YAML without server-managed fields, and computes line diffs between two objects."""

from collections.abc import Iterator
from difflib import unified_diff
from typing import NamedTuple

from core.lib.kube.go import yaml
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.resources import Resource
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.language import marked, tr

UNWRITTEN = ("managedFields", "resourceVersion", "uid", "generation", "creationTimestamp")
"""What the server writes into metadata at every change: it would be in every difference."""
LINES_MAX = 3_000  # of an object that is compared; the time it takes grows with their square
TOO_LONG = marked("the object is too large to compare")
GAP = "⋯"


def as_yaml(obj: Obj) -> str:
    """As `kubectl get -o yaml` prints it."""
    return yaml.dump(obj)


def editable(row: Resource, obj: Obj) -> Obj:
    """What a person may change: without who owns which field, and without a status, which only controllers write."""
    meta = {name: value for name, value in obj["metadata"].items() if name != "managedFields"}
    left_out = ("status",) if "status" in row.subresources else ()
    return {name: value for name, value in {**obj, "metadata": meta}.items() if name not in left_out}


class Line(NamedTuple):
    """A line of a comparison: `sign` is +, - or a space; ⋯ where lines that are the same were left out."""

    sign: str
    text: str


def compared(row: Resource, before: Obj | None, after: Obj) -> list[Line]:
    """What has become of an object; all of it is new when there was none."""
    old, new = (wanted(row, obj) if obj else [] for obj in (before, after))
    if max(len(old), len(new)) > LINES_MAX:
        return [Line(GAP, tr(TOO_LONG))]
    return list(signed(unified_diff(old, new, n=2, lineterm="")))


def wanted(row: Resource, obj: Obj) -> list[str]:
    """The lines that say what is wanted. kubectl's copy of the last manifest would push the changes out of sight."""
    meta = {name: value for name, value in obj["metadata"].items() if name not in (*UNWRITTEN, "annotations")}
    if annotations := {key: text for key, text in annotations_of(obj).items() if key != LAST_APPLIED}:
        meta["annotations"] = annotations
    return as_yaml({**editable(row, obj), "metadata": meta}).splitlines()


def signed(lines: Iterator[str]) -> Iterator[Line]:
    """A unified diff without its head; where a new place begins there is a gap."""
    for number, line in enumerate(lines):
        if line.startswith("@@"):
            if number > 2:
                yield Line(GAP, "")
        elif number > 1:
            yield Line(line[0], line[1:])
