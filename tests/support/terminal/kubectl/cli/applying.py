"""Applies manifests to two equal clusters: to one as a class's terminal does, and to the other with the real kubectl."""

import json
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from copy import deepcopy
from difflib import unified_diff
from random import Random
from typing import Any

from core.lib.kube.go.yaml import dump
from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.verified_forms import APPLY
from core.terminal.kubectl.threads import in_thread
from tests.support.kinds import STORED
from tests.support.terminal.kubectl.cli.comparison import Comparison, comparing
from tests.support.terminal.kubectl.process import HOME
from tests.support.world import World

KINDS = {kind: row for kind, row in STORED.items() if row.plural in APPLY.kinds.split()}


class Clusters:
    def __init__(self, worlds: list[World], ours: Comparison, real: Comparison) -> None:
        self.worlds, self.ours, self.real = worlds, ours, real

    def write(self, path: str, text: str) -> None:
        for side in (self.ours, self.real):
            side.files[f"{HOME}/{path}"] = side.stdin = text.encode()

    async def prepare(self, line: str) -> None:
        """Change both clusters with the built-in kubectl."""
        for side in (self.ours, self.real):
            assert "[exit 0]" in await side.run(line, KUBECTL="")

    async def apply(self, text: str, flags: str = "-f app.yaml") -> str:
        """Assert that both programs print and store the same, and return the output."""
        self.write("app.yaml", text)
        ours = await self.ours.built_in(f"apply {flags}")
        assert ours is not None, "not answered by the built-in kubectl"
        _assert_equal(await self.real.run(f"apply {flags}", BUILT_IN_READS=False), ours)
        _assert_equal(*await in_thread(lambda: [stored(world) for world in reversed(self.worlds)]))
        return ours


def _assert_equal(real: str, ours: str) -> None:
    changes = "\n".join(unified_diff(real.split("\n"), ours.split("\n"), n=0, lineterm=""))
    print(changes, end="")
    assert not changes, "see the captured output: - is the real kubectl, + the built-in one"


def stored(world: World) -> str:
    """Return a line for each object, with all its metadata."""
    return "\n".join(json.dumps(obj, sort_keys=True) for row in KINDS.values() for obj in world.all(row.name))


@asynccontextmanager
async def two_clusters() -> AsyncIterator[Clusters]:
    """In both, the user `reader` can only read. Its errors show each patch byte for byte."""
    worlds = await in_thread(lambda: [World(name, workers=1) for name in ("ours", "real")])
    async with comparing(worlds[0]) as ours, comparing(worlds[1]) as real:
        clusters = Clusters(worlds, ours, real)
        role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "get-all"}}
        clusters.write(
            "role.yaml", dump(role | {"rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["get"]}]})
        )
        await clusters.prepare("create -f role.yaml")
        await clusters.prepare("create clusterrolebinding get-all --clusterrole get-all --user reader")
        yield clusters


def manifest(objects: list[Obj]) -> str:
    return "---\n".join(dump(obj, sort_keys=False) for obj in objects)


def edited(obj: Obj, random: Random) -> Obj:
    """Return a copy with a few random edits, which can make it invalid."""
    obj = deepcopy(obj)
    for _ in range(random.randint(1, 4)):
        places = [
            (parent, key) for parent, key in _places(obj) if key not in ("apiVersion", "kind", "metadata", "name")
        ]
        if not places:
            break
        parent, key = random.choice(places)
        match random.randrange(8), parent[key]:
            case 0 | 1, _:
                del parent[key]
            case 2, _:
                parent[key] = None
            case 3, list() | dict() as value:
                value.clear()
            case _, [{"name": str()} as first, *_] as items:
                items.append(deepcopy(first) | {"name": f"n{random.randrange(1000)}"})
                random.shuffle(items)
            case _, list() as items:
                items.reverse()
            case _, bool() as value:
                parent[key] = not value
            case _, int() as value:
                parent[key] = random.choice([0, value + 1])
            case _, str() as value if key != "namespace":
                parent[key] = random.choice(["", f"{value}1", f"{value}1", "<ü&>"])
    return obj


def _places(value: Any) -> Iterator[tuple[Any, Any]]:
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield value, key
            yield from _places(value[key])
