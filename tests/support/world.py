"""A whole cluster in a test, driven inline in virtual time: no processes, no sleeping, the same every time."""

from collections.abc import Callable
from functools import wraps
from pathlib import Path
from typing import Any, Self
from unittest.mock import patch

import yaml
from django.conf import settings

from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, PatchType, Request, User
from core.lib.kube.resources import find_by_kind
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.components import CONTROL_LOOPS
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop.drive import Driven, Driver
from core.simulator.engine.loop.host import Host

Wish = dict[str, Any]
START = 1_767_225_600.0  # 2026-01-01T00:00:00Z

_made: dict[str, Checkpoint] = {}
"""Each beginning that a test asked for in this process. The next gets a copy: a hundred requests and the first round of
sixty control loops, in each of two thousand tests, would take most of their time."""

GENUINE = dict(CONTROL_LOOPS)
"""The control loops of each component, before a test replaces any."""


def _key_of(stage: str, wish: Wish) -> str:
    """A cluster holds the CA of its data folder. With another folder's CA, it would rewrite each `kube-root-ca.crt`."""
    return f"{stage} {settings.DATA_DIR} {wish}"


def newborn_cluster(name: str, clock: ManualClock, wish: Wish) -> Cluster:
    """A cluster in which nothing has happened: its nodes do not know each other, and etcd has no leader."""
    if (key := _key_of("newborn", wish)) not in _made:
        cluster = clusters.create(name, **wish, start=START, clock=clock)
        _made[key] = checkpoint.take(cluster, now=START)
        cluster.delete()
    return checkpoint.put(_made[key], name)


def settled_cluster(name: str, clock: ManualClock, wish: Wish) -> Cluster:
    """A cluster at the same moment, after its nodes have joined and its control loops have done what there was to do."""
    if (key := _key_of("settled", wish)) not in _made:
        cluster = newborn_cluster(name, clock, wish)
        with patch.dict(CONTROL_LOOPS, GENUINE):
            Driver(Host(cluster.pk, clock, "test")).drive()
        _made[key] = checkpoint.take(cluster, now=START)
        cluster.delete()
    return checkpoint.put(_made[key], name)


class World:
    """One whole cluster. `api(...)` asks as an administrator; `run(seconds)` lets virtual time pass.

    newborn     begin before anything has happened in it
    """

    def __init__(
        self,
        name: str = "test",
        *,
        members: int = 3,
        workers: int = 3,
        profile: str = "instant",
        seed: int = 1,
        layout: str = "managed",
        without: tuple[str, ...] = (),
        options: ClusterOptions = NO_OPTIONS,
        newborn: bool = False,
    ) -> None:
        make = newborn_cluster if newborn else settled_cluster
        wish = {
            "members": members,
            "workers": workers,
            "profile": profile,
            "seed": seed,
            "layout": layout,
            "without": without,
            "options": options,
        }
        self._live_in(make(name, clock := ManualClock(START), wish), clock)

    @classmethod
    def as_it_was(cls, moment: Checkpoint, name: str) -> Self:
        """A world that goes on from a checkpoint."""
        world = cls.__new__(cls)
        world._live_in(checkpoint.put(moment, name), ManualClock(moment.time))
        return world

    def _live_in(self, cluster: Cluster, clock: ManualClock) -> None:
        self.cluster, self.clock = cluster, clock
        self.host = Host(cluster.pk, clock, "test")
        self.driver = Driver(self.host)

    @property
    def now(self) -> float:
        return self.clock.time

    def run(self, seconds: float = 0.0) -> Driven:
        """Let the cluster work for `seconds` of virtual time (0: until nothing is ready)."""
        return self.driver.drive(until=self.clock.time + seconds)

    def api(self, verb: str, resource: str, namespace: str = "", name: str = "", body: Any = None, **more: Any) -> Obj:
        """One request as `user` (default: the administrator). Raises ApiError."""
        user: User = more.pop("user", ADMIN)
        request = Request(verb, resource, namespace, name, body=body, user=user, **more)
        (answer,) = self.host.transport.execute([request])
        if isinstance(answer, ApiError):
            raise answer
        return answer

    def create(self, resource: str, obj: Obj) -> Obj:
        return self.api("create", resource, obj["metadata"].get("namespace", ""), body=obj)

    def apply(self, path: Path) -> None:
        """Create each object of a manifest, in the namespace `default` if it names none. No unknown field is let pass."""
        for obj in yaml.safe_load_all(path.read_text()):
            row = find_by_kind(obj["apiVersion"], obj["kind"])
            assert row, f"{obj['kind']} is no resource"
            namespace = obj["metadata"].get("namespace", "default") if row.namespaced else ""
            self.api("create", row.name, namespace, body=obj, options={"fieldValidation": "Strict"})

    def patch(
        self, resource: str, namespace: str, name: str, patch: Any, patch_type: PatchType = PatchType.MERGE
    ) -> Obj:
        return self.api("patch", resource, namespace, name, patch, patch_type=patch_type)

    def get(self, resource: str, namespace: str, name: str) -> Obj:
        return self.api("get", resource, namespace, name)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Every object of a resource, straight from the watch cache."""
        self.host.server.cache.catch_up()
        return self.host.server.cache.all(resource, namespace)


def played_once[**Made](play: Callable[Made, World]) -> Callable[Made, World]:
    """A beginning that several tests share: `play` runs once, and every test, also the first, gets a copy of its result.

    For what depends on its arguments alone, not on what a test has patched.
    """

    @wraps(play)
    def begin(*args: Made.args, **options: Made.kwargs) -> World:
        key = f"{play.__module__} {play.__qualname__} {args} {options}"
        if key not in _made:
            world = play(*args, **options)
            _made[key] = checkpoint.take(world.cluster, now=world.now)
            world.cluster.delete()
        (cluster,) = _made[key].cluster
        return World.as_it_was(_made[key], cluster["name"])

    return begin
