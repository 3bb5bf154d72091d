"""What is stored about the design of a run, and how two designs differ. Pure."""

from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import Objects
from core.lib.kube.go import yaml
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.selectors import matches

KINDS = {
    "deployments.apps": "deployment",
    "services": "service",
    "poddisruptionbudgets.policy": "poddisruptionbudget",
    "priorityclasses.scheduling.k8s.io": "priorityclass",
    "horizontalpodautoscalers.autoscaling": "horizontalpodautoscaler",
}
OBJECTS_MAX, VALUE_MAX = 30, 2000  # of each kind, and characters of one field
PLACEMENT = ""  # the field that holds the number of Pods on each node

Design = Mapping[str, Mapping[str, str]]
"""Object → field → value as YAML."""


class Difference(NamedTuple):
    """A field that two designs set differently. A value is empty where the field is not set."""

    object: str
    field: str
    left: str
    right: str


def design_of(objects: Objects) -> Design:
    """Return the fields with which a learner can harden an application, and where its Pods run."""
    found = {}
    for resource, kind in KINDS.items():
        for obj in islice(objects.all(resource), OBJECTS_MAX):
            meta = obj["metadata"]
            fields = (
                dict(_workload(obj, objects)) if kind == "deployment" else obj.get("spec", {"value": obj.get("value")})
            )
            suffix = "" if meta.get("namespace", "default") == "default" else f" -n {meta['namespace']}"
            found[f"{kind}/{meta['name']}{suffix}"] = {name: _text(value) for name, value in fields.items()}
    return found


def differences(left: Design, right: Design) -> list[Difference]:
    """Return the fields that differ, ordered by object."""
    pairs = ((name, left.get(name, {}), right.get(name, {})) for name in sorted(left.keys() | right.keys()))
    return [
        Difference(name, field, one.get(field, ""), other.get(field, ""))
        for name, one, other in pairs
        for field in sorted(one.keys() | other.keys(), key=lambda field: (field == PLACEMENT, field))
        if one.get(field) != other.get(field)
    ]


def _workload(deployment: Obj, objects: Objects) -> Iterator[tuple[str, Any]]:
    spec = deployment["spec"]
    pod = spec["template"]["spec"]
    yield from ((name, value) for name, value in (spec | pod).items() if name not in ("template", "containers"))
    for container in pod["containers"]:
        prefix = f"{container['name']}: " if len(pod["containers"]) > 1 else ""
        yield from ((f"{prefix}{name}", value) for name, value in container.items())
    pods = objects.all("pods", deployment["metadata"]["namespace"])
    own = (each for each in pods if matches(spec["selector"], each["metadata"].get("labels") or {}))
    yield PLACEMENT, dict(Counter(node_of(each) for each in own if node_of(each) and not is_deleting(each)))


def _text(value: Any) -> str:
    return yaml.dump(value, width=80).removesuffix("...\n").strip()[:VALUE_MAX]
