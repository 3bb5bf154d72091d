"""Reads the fields of a declared goal. What depends on its kind is checked when it is compiled."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.teaching.parsing.fields import Fields
from core.teaching.parsing.problems import BadLab

OPTIONS = {
    "ready": ("replicas", "has"),
    "exists": ("has",),
    "absent": ("has",),
    "endpoints": ("count", "of", "port"),
    "running": (),
    "stopped": (),
    "completed": ("has",),
    "failed": ("has",),
    "replaced": (),
    "uses": ("by",),
}
"""The field that names each type of goal → its other fields, besides `say`, `once` and `namespace`."""
ON_COMPONENTS = ("running", "stopped")
EVERY_NAMESPACE = "*"
REFERENCE = re.compile(r"([A-Za-z0-9.-]{1,253})/([^\s/]{1,253})")
COMPONENT = re.compile(r"[a-z0-9-]{1,63}(/[a-z0-9.-]{1,253})?")
NAMESPACE = re.compile(r"\*|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
COUNT = re.compile(r"(>=|<=|>|<|==|!=)? *\d{1,6}")


class Subject(NamedTuple):
    """An object, with its kind as the author wrote it. A component has no kind."""

    kind: str
    name: str


@dataclass(frozen=True, slots=True)
class DeclaredGoal:
    """`verb` is a key of OPTIONS. `replicas` and `count` are a number or a comparison, or empty if they are not set."""

    verb: str
    subject: Subject
    has: Mapping[str, Any] = field(default_factory=dict, hash=False)
    replicas: str = ""
    count: str = ""
    by: Subject | None = None
    of: Subject | None = None
    port: int | None = None
    once: bool = False
    namespace: str = ""
    place: str = field(default="", compare=False)
    lines: Mapping[str, int] = field(default_factory=dict, compare=False)

    def wrong(self, message: str, name: str = "") -> BadLab:
        """Return an error at the field `name`, or else at the verb."""
        name = name or self.verb
        return BadLab(self.place, self.lines.get(name, 1), f"{name!r}: {message}")


def is_declared(fields: Fields) -> bool:
    """Return whether a goal has one of the verbs."""
    return any(map(fields.has, OPTIONS))


def read_declared(fields: Fields) -> DeclaredGoal:
    """Take the fields of a goal that `is_declared`, except `say`. Raises BadLab."""
    verb, *others = filter(fields.has, OPTIONS)
    if others:
        raise fields.wrong(f"a goal cannot have both {verb!r} and {others[0]!r}; write two goals", others[0])
    for name in ("has", "replicas", "count", "by", "of", "port"):
        if fields.has(name) and name not in OPTIONS[verb]:
            verbs = ", ".join(repr(each) for each, options in OPTIONS.items() if name in options)
            raise fields.wrong(f"{verb!r} takes no {name!r}, which belongs to {verbs}", name)
    if verb in ON_COMPONENTS and fields.has("namespace"):
        raise fields.wrong("a component has no namespace; remove the field", "namespace")
    return DeclaredGoal(
        verb,
        _component(fields, verb) if verb in ON_COMPONENTS else _object(fields, verb),
        has=fields.take("has", dict, {}),
        replicas=_count(fields, "replicas"),
        count=_count(fields, "count"),
        by=_object(fields, "by") if verb == "uses" else None,
        of=_object(fields, "of") if fields.has("of") else None,
        port=fields.take("port", int) if fields.has("port") else None,
        once=fields.take("once", bool, False),
        namespace=read_namespace(fields),
        place=fields.place,
        lines={verb: fields.line} | fields.lines,
    )


def read_namespace(fields: Fields) -> str:
    """Read the field `namespace` of a goal, a step or a lab, or return "" if it is missing."""
    is_set, namespace = fields.has("namespace"), fields.take("namespace", str, "")
    if is_set and not NAMESPACE.fullmatch(namespace):
        fields.report("""'namespace' must be the name of a namespace, or "*" for all""", "namespace")
    return namespace


def fields_of(goal: Mapping[str, Any]) -> Fields:
    """Return the fields of a goal that does not come from a file. Their first error raises BadLab."""
    return Fields("goal", 1, dict(goal))


def _object(fields: Fields, name: str) -> Subject:
    found = REFERENCE.fullmatch(fields.take(name, str))
    if found is None:
        raise fields.wrong(f"{name!r} must name an object as KIND/NAME, such as deployment/web", name)
    return Subject(found[1], found[2])


def _component(fields: Fields, name: str) -> Subject:
    """Accept `etcd/0` and `etcd/etcd-0` for `etcd-0`, and kubectl's names for a node."""
    text = fields.take(name, str)
    if not COMPONENT.fullmatch(text):
        raise fields.wrong(f"{name!r} must name a component, such as scheduler, node/worker-1 or etcd-0", name)
    text = re.sub(r"^etcd/(etcd-)?", "etcd-", text)
    return Subject("", re.sub(r"^(no|nodes)/", "node/", text))


def _count(fields: Fields, name: str) -> str:
    is_set, text = fields.has(name), fields.take(name, str, "").strip()
    if is_set and not COUNT.fullmatch(text):
        raise fields.wrong(f"""{name!r} must be a number such as 3, or a comparison such as ">=2\"""", name)
    return text.replace(" ", "").removeprefix("==")
