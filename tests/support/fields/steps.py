"""Runs the steps of a case. A step is `wait SECONDS`, or a method of `Namespace` with its arguments.

KIND stands for the kind of the case's object.
"""

from contextlib import suppress
from typing import Any

import orjson
import yaml

from core.kubernetes.runtime.logs import logs
from core.lib.kube.errors import AlreadyExists, ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from core.lib.kube.streams import Attach, Exec
from tests.support.fields.table import ROWS, object_of, variant
from tests.support.world import World

SETTLE = 2  # seconds that pass after the objects are created


class Namespace:
    """Holds one variant. In its objects and steps, NAMESPACE stands for its name."""

    def __init__(self, world: World, name: str) -> None:
        self.world, self.name, self.output = world, name, []
        self.create({"kind": "Namespace", "metadata": {"name": name}})

    def create(self, obj: Obj) -> None:
        """Ephemeral containers are added through their subresource."""
        obj = orjson.loads(orjson.dumps(obj).replace(b"NAMESPACE", self.name.encode()))
        row, added = ROWS[obj["kind"]], obj.get("spec", {}).pop("ephemeralContainers", None)
        self._request("create", row.kind, obj)
        if added:
            self.world.run()
            self._request("patch", "Pod/x/ephemeralcontainers", {"spec": {"ephemeralContainers": added}})

    def get(self, kind: str, paths: str) -> None:
        """Print one line, with the values at these paths in each object of a kind."""
        resource = "events" if kind == "Event" else ROWS[kind].name
        objects = self.world.all(resource, self.name)
        rows = (":".join(_text_at(obj, path.split(".")) for path in paths.split()) for obj in objects)
        self.output.append(" ".join(sorted(rows)))

    def patch(self, target: str, body: str) -> None:
        self._request("patch", target, yaml.safe_load(body))

    def delete(self, target: str) -> None:
        self._request("delete", target, None)

    def evict(self, label: str) -> None:
        for pod in self.world.all("pods", self.name):
            if pod["metadata"]["labels"]["app"] == label:
                name = pod["metadata"]["name"]
                self._request("create", f"Pod/{name}/eviction", {"metadata": {"name": name}})

    def relabel(self, key: str) -> None:
        """Change a label of every Pod."""
        for pod in self.world.all("pods", self.name):
            self._request("patch", f"Pod/{pod['metadata']['name']}", {"metadata": {"labels": {key: "changed"}}})

    def exec(self, target: str, script: str) -> None:
        """Run a script in POD or POD/CONTAINER, as far as it gets without waiting."""
        pod, _, container = target.partition("/")
        self._stream(Exec(self.name, pod, container or "c", ("sh", "-c", script)), "")

    def attach(self, pod: str, line: str) -> None:
        self._stream(Attach(self.name, pod, stdin=True), line + "\n")

    def logs(self, pod: str) -> None:
        for disk in self.world.host.disks.values():
            for container in disk.containers.of_pod(f"{self.name}/{pod}"):
                self.output.append(logs(disk, container.id, self.world.now).strip())

    def _stream(self, target: Exec | Attach, text: str) -> None:
        try:
            stdout, stderr, _ = self.world.host.streams.run(target, text.encode())
        except ApiError as error:
            self.output.append(error.message)
        else:
            self.output.append((stdout + stderr).decode().strip())

    def _request(self, verb: str, target: str, body: Obj | None) -> None:
        kind, name, subresource, *_ = f"{target}//".split("/")
        row = ROWS[kind]
        more = {"subresource": subresource, "patch_type": PatchType.STRATEGIC, "options": {"fieldValidation": "Strict"}}
        self.world.api(verb, row.name, self.name if row.namespaced else "", name, body, **more)


def observe(world: World, case: Obj, variants: list[Obj]) -> list[str]:
    """Return the output of the case's steps for each variant."""
    namespaces = [Namespace(world, f"n{index}") for index in range(len(variants))]
    world.run()
    for namespace in namespaces:
        for name, given in case.get("given", {}).items():
            with suppress(AlreadyExists):  # the variants share a cluster-scoped object
                namespace.create(variant(object_of(given, name)))
    world.run(SETTLE)
    for namespace, obj in zip(namespaces, variants, strict=True):
        namespace.create(obj)
    world.run(SETTLE)
    for step in case["steps"]:
        verb, *arguments = step.replace("KIND", variants[0]["kind"]).split(maxsplit=2)
        if verb == "wait":
            world.run(float(*arguments))
            continue
        for namespace in namespaces:
            getattr(namespace, verb)(*(each.replace("NAMESPACE", namespace.name) for each in arguments))
        world.run()
    return ["\n".join(namespace.output) for namespace in namespaces]


def _text_at(value: Any, path: list[str]) -> str:
    if isinstance(value, list):
        return ",".join(filter(None, (_text_at(item, path) for item in value)))
    if not path:
        return str(value)
    return _text_at(value[path[0]], path[1:]) if value and path[0] in value else ""
