"""Reads the cases in `cases/`. A case is an object, steps that observe it, and a pattern that their output matches.

    kind        of the object, which is named x; by default, Pod
    container, pod, spec   fields to add to its container c, to the spec of its Pods, and to its own spec
    given       objects to create first, by name, in the same form; `object` has their other top-level fields
    steps       see `steps.py`;  expect  a regular expression, or a list of them
    alone       each variant needs its own cluster, not only its own namespace

Each tag makes one variant of the object, whose output must not match:

    !optional A       the variant lacks the field
    !either [A, B]    the variant has B in place of A
    !only [A, B]      the same, but the API server must refuse it
"""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from core.lib.kube.objects import Obj
from core.lib.kube.pods import TEMPLATES
from core.lib.kube.resources import REGISTRY

FieldPath = tuple[str | int, ...]
ROWS = {row.kind: row for row in REGISTRY.values()}
KINDS = ["Pod", "Service", *(REGISTRY[name].kind for name in TEMPLATES if name != "podtemplates")]


@dataclass(frozen=True)
class Choice:
    value: Any
    other: Any = None
    is_refused: bool = False


class Loader(yaml.SafeLoader):
    def optional(self, node: yaml.Node) -> Choice:
        if isinstance(node, yaml.ScalarNode):
            return Choice(node.value if node.style else yaml.safe_load(node.value))
        construct = self.construct_mapping if isinstance(node, yaml.MappingNode) else self.construct_sequence
        return Choice(construct(node, deep=True))

    def pair(self, node: yaml.SequenceNode) -> Choice:
        value, other = self.construct_sequence(node, deep=True)
        return Choice(value, other, is_refused=node.tag == "!only")


Loader.add_constructor("!optional", Loader.optional)
Loader.add_constructor("!either", Loader.pair)
Loader.add_constructor("!only", Loader.pair)

CASES = {
    f"{path.stem}: {name}": case
    for path in sorted(Path(__file__).with_name("cases").glob("*.yaml"))
    for name, case in yaml.load(path.read_text(), Loader).items()
}


def object_of(case: Obj, name: str = "x") -> Obj:
    """Return the object of a case, with its choices."""
    kind, labels = case.get("kind", "Pod"), case.get("labels", {"app": name})
    container = {"name": "c", "image": "busybox:1.36", "command": ["sleep", "infinity"]} | case.get("container", {})
    pod = {"containers": [container], "terminationGracePeriodSeconds": 1}
    if kind.endswith("Job"):
        pod["restartPolicy"] = "Never"
    pod |= case.get("pod", {})
    spec = pod if kind == "Pod" else {}
    if ROWS[kind].name in TEMPLATES:
        spec = {"template": {"metadata": {"labels": labels}, "spec": pod}}
        if kind == "CronJob":
            spec = {"schedule": "* * * * *", "jobTemplate": {"spec": spec, **case.get("jobTemplate", {})}}
        elif ROWS[kind].group == "apps":
            spec["selector"] = {"matchLabels": {"app": name}}
    metadata = {"name": name, "labels": labels if kind == "Pod" else None}
    return {"kind": kind, "metadata": metadata, "spec": spec | case.get("spec", {}) or None} | case.get("object", {})


def choices_in(value: Any, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Choice]]:
    if isinstance(value, Choice):
        yield path, value
        value = value.value
    if isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from choices_in(item, (*path, key))


def variant(value: Any, varied: FieldPath = (), path: FieldPath = ()) -> Any:
    """Return `value` with the other choice at the path `varied`, and without null fields."""
    if isinstance(value, Choice):
        value = value.other if path == varied else value.value
    if isinstance(value, dict):
        fields = {key: variant(item, varied, (*path, key)) for key, item in value.items()}
        return {key: item for key, item in fields.items() if item is not None}
    if isinstance(value, list):
        return [variant(item, varied, (*path, index)) for index, item in enumerate(value)]
    return value
