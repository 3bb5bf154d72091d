"""Random objects that are nearly right: a sample, of which some fields say what the schema lets them say."""

from collections.abc import Iterator
from copy import deepcopy
from random import Random
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource
from tests.support.hostile.fields import Path, fields, placed
from tests.support.hostile.lives import EXTREMES
from tests.support.hostile.samples import STORED, sample

WORDS = (
    "a",
    "web",
    "",
    "Running",
    "True",
    "False",
    "Unknown",
    "Ready",
    "10.96.0.9",
    "worker-1",
    "x" * 300,
    "a/b",
    "<b>&'\"",
)
ODD = (
    "²",
    "٣",
    "é\u0301",
    "\u202e",
    "🐙",
    "\ufeff",
    "a\nb",
    "\t",
    "%s%n{0}",
    "../..",
    "null",
    "-",
    "9" * 4301,
    "default/a",
)
NOTHING: tuple[Any, ...] = (None, [], {}, "")
VALUES: dict[str, tuple[Any, ...]] = {
    **EXTREMES,
    "string": WORDS + ODD,
    "boolean": (False, True),
    "anything": (None, {}, [], 0, "a", {"a": {"b": [1, None]}}, 10**30, -1.5),
}
CODE_POINTS = (range(1, 0x80), range(0x80, 0xD800), range(0xE000, 0x110000))  # all but NUL and the surrogates
FIELDS: dict[str, list[tuple[Path, str]]] = {
    name: [(path, kind) for path, kind in fields(row) if path[0] != "metadata" or path[1] in ("labels", "annotations")]
    for name, row in STORED.items()
}


def stored_objects(resource: str, count: int, parts: tuple[str, ...] = ("",)) -> Iterator[tuple[Obj, Obj]]:
    """Yield `count` pairs of an object to create and a status to report for it, the same ones on every run.

    The objects take turns in which of `parts` is random: `status`, for example, or `""` for any.
    """
    row, random = STORED[resource], Random(resource)
    known = [[field for field in FIELDS[resource] if part in ("", field[0][0])] or FIELDS[resource] for part in parts]
    for number in range(count):
        obj = sample(resource, f"a{number}")
        for path, kind in random.choices(known[number % len(known)], k=random.randint(0, 5)):
            cut = random.randint(2 if path[0] == "metadata" else 1, len(path))
            if cut == len(path) or random.random() < 0.5:
                obj = _with(row, obj, path, _value(kind, random))
            else:
                obj = _with(row, obj, path[:cut], deepcopy(random.choice(NOTHING)))
        yield obj, obj.pop("status", None) or {}


def _value(kind: str, random: Random) -> Any:
    if kind == "string" and random.random() < 0.3:
        return "".join(chr(random.choice(random.choice(CODE_POINTS))) for _ in range(random.randint(1, 12)))
    return deepcopy(random.choice(VALUES[kind]))


def _with(row: Resource, obj: Obj, path: Path, value: Any) -> Obj:
    try:
        return placed(row, obj, path, value)
    except KeyError, TypeError, AttributeError:
        return obj  # an earlier field took away what this one would lie in
