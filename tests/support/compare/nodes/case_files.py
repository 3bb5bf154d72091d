"""Reads and checks files of cases. docs/internals/comparisons.md describes their format."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from core.lib.kube.objects import Obj
from core.lib.kube.resources import find_by_kind

FILES = sorted(Path(__file__).with_name("cases").glob("*.yaml"))
IMAGE, POD = "busybox:1.36", "case"
CONDITIONS = ("finished", "ready", "running", "waiting", "restarts", "event", "log")
ACTIONS = ("sleep", "create", "patch", "resize", "debug", "delete", "evict")


@dataclass(frozen=True)
class Case:
    """A Pod, the objects that it needs, and the steps after which it is observed.

    With `timeline`, the outcome is what a watch shows during the steps, instead of the state after them.
    """

    script: str = ""
    container: Obj = field(default_factory=dict)
    spec: Obj = field(default_factory=dict)
    metadata: Obj = field(default_factory=dict)
    files: dict[str, str] = field(default_factory=dict)
    objects: list[Obj] = field(default_factory=list)
    steps: list[Obj] = field(default_factory=lambda: [{"finished": True}])
    timeline: bool = False

    @property
    def manifests(self) -> list[Obj]:
        """The objects to create, with the Pod last."""
        main = {"name": "main", "script": self.script, **self.container}
        spec = {**self.spec, "containers": [main, *self.spec.get("containers", ())]}
        objects = list(self.objects)
        if self.files:
            objects.append({"kind": "ConfigMap", "metadata": {"name": "files"}, "data": self.files})
            volume = {"name": "files", "configMap": {"name": "files", "defaultMode": 0o755}}
            spec["volumes"] = [*spec.get("volumes", ()), volume]
            main["volumeMounts"] = [*main.get("volumeMounts", ()), {"name": "files", "mountPath": "/files"}]
        metadata = {"labels": {"app": POD}, **self.metadata, "name": POD}
        return [*objects, {"kind": "Pod", "metadata": metadata, "spec": spec}]


def expand_container(container: Obj) -> Obj:
    expanded = {"image": IMAGE, **container}
    if script := expanded.pop("script", ""):
        expanded["command"] = ["sh", "-c", script]
    return expanded


def expand(manifest: Obj) -> Obj:
    """Return a manifest with the defaults of the format."""
    manifest = {"apiVersion": "v1", **manifest}
    if manifest["kind"] == "Pod":
        spec = manifest["spec"] = {"restartPolicy": "Never", **manifest["spec"]}
        for group in spec.keys() & {"containers", "initContainers"}:
            spec[group] = [expand_container(container) for container in spec[group]]
    return manifest


def resource_of(manifest: Obj) -> str:
    """Return the name of a manifest's resource. Raises ValueError if the object lies outside the case's namespace."""
    row = find_by_kind(manifest.get("apiVersion", "v1"), manifest["kind"])
    if row is None or not row.namespaced or "namespace" in manifest["metadata"] or "/" in manifest["metadata"]["name"]:
        raise ValueError(f"{manifest['kind']} must be a namespaced kind, and must not name a namespace")
    return row.name


def load(path: Path) -> dict[str, Case]:
    """Return a file's cases by name. Raises ValueError."""
    name = "the file"
    try:
        cases = {}
        for name, fields in yaml.safe_load(path.read_text()).items():
            cases[name] = _checked(Case(**fields))
    except (OSError, yaml.YAMLError, AttributeError, KeyError, TypeError, ValueError) as error:
        raise ValueError(f"{path}: {name} is invalid: {error}") from error
    return cases


def _checked(case: Case) -> Case:
    manifests: list[Any] = case.manifests
    for step in case.steps or [{}]:
        if not step or not (set(step) <= set(CONDITIONS) or (len(step) == 1 and set(step) <= set(ACTIONS))):
            raise ValueError(f"a step has one of {', '.join(ACTIONS)}, or some of {', '.join(CONDITIONS)}")
        manifests += [step[action] for action in ("create", "patch") if action in step]
    for manifest in manifests:
        resource_of(manifest)
    return case
