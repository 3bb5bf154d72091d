"""One form for every Chaos Mesh object: a single experiment, a Schedule, or an experiment of Chaos Mesh 1."""

from dataclasses import dataclass
from functools import cache
from importlib.resources import files
from math import inf
from typing import Any, Self

import yaml

from core.lib.apimachinery.plainyaml import LOADER
from core.lib.apimachinery.structural.nodes import Node
from core.lib.apimachinery.structural.pruning import prune
from core.lib.chaos_mesh.kinds import PAUSE, SCHEDULE, TEMPLATES
from core.lib.chaos_mesh.schedules import ACTIVE_MAX, Schedule
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.objects import Obj, annotations_of, clone


@dataclass(frozen=True, slots=True)
class Experiment:
    """`kind` and `spec` describe one run, and `path` is the place of that spec in the object."""

    title: str
    namespace: str
    kind: str
    spec: Obj
    path: str
    schedule: Schedule | None
    is_paused: bool

    @classmethod
    def of(cls, obj: Obj) -> Self:
        """Read an object that matches its schema."""
        kind, metadata, spec = obj["kind"], obj["metadata"], clone(obj["spec"])
        title = f"{kind} {metadata.get('name') or metadata['generateName']}"
        prune(spec, schemas()[kind])  # removes nulls
        path, schedule = "spec", None
        if kind == SCHEDULE:
            kind, schedule = spec["type"], _schedule(spec)
            path, spec = f"spec.{TEMPLATES[kind]}", spec[TEMPLATES[kind]]
        elif "scheduler" in spec:
            schedule = Schedule(spec.pop("scheduler")["cron"])
        if container := spec.pop("containerName", ""):
            spec.setdefault("containerNames", []).append(container)
        return cls(title, metadata.get("namespace") or "default", kind, spec, path, schedule, is_paused(obj))

    def field(self, path: str) -> Any:
        """Return the value at a path of the spec, such as `delay.latency`, or None."""
        value: Any = self.spec
        for name in path.split("."):
            value = (value or {}).get(name)
        return value

    @property
    def action(self) -> str:
        """The action. A StressChaos has none."""
        return str(self.spec.get("action", ""))

    @property
    def is_one_shot(self) -> bool:
        """Whether it acts once, and leaves nothing to recover from."""
        return self.action in ("pod-kill", "container-kill")

    @property
    def selects_containers(self) -> bool:
        """Whether its targets are containers instead of Pods."""
        return self.kind in ("StressChaos", "DNSChaos") or self.action == "container-kill"

    @property
    def duration(self) -> float:
        """The seconds that one run lasts. Without a duration, it lasts until somebody ends it."""
        if self.is_one_shot:
            return 0.0
        return parse_duration(self.spec["duration"]) if self.spec.get("duration") else inf


def is_paused(obj: Obj) -> bool:
    """Return whether an object has the pause annotation."""
    return annotations_of(obj).get(PAUSE) == "true"


@cache
def schemas() -> dict[str, Node]:
    """Return the schema of the spec of each simulated kind, and that of the `status`."""
    found = yaml.load((files(__package__) / "schema.yaml").read_bytes(), LOADER)
    return {kind: Node(schema) for kind, schema in found.items()}


def _schedule(spec: Obj) -> Schedule:
    return Schedule(
        spec["schedule"],
        active_max=ACTIVE_MAX if spec.get("concurrencyPolicy") == "Allow" else 1,
        deadline=spec.get("startingDeadlineSeconds", inf),
        history_limit=spec.get("historyLimit", 0),
    )
