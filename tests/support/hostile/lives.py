"""A life of each hostile object: made, changed, reported about, deleted while virtual time passes.

Nothing that a client may store makes the API answer a 5xx or a loop fail on an exception.
"""

import logging
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any
from unittest.mock import patch

from core.lib.kube.errors import ApiError, ServerTimeout
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource
from tests.support.hostile.samples import NAMES, NAMESPACE, STORED
from tests.support.world import World, played_once

Place = tuple[str, str, str]
"""The resource, namespace and name of an object."""

INT32, INT64 = (2**31 - 1, -(2**31)), (2**63 - 1, -(2**63))
EXTREMES: dict[str, tuple[Any, ...]] = {
    "integer": (0, 1, -1, *INT32, *INT64),
    "number": (0, -1, 1e300, -1e300, 5e-324),
    "quantity": ("1k", "2E", "100u", "-1", "0", "1e999", "1e-999", "9" * 70, 10**18, 1e300),
    "integer or text": (0, -1, *INT32, "0%", "999999%", "-1%", "9" * 30 + "%", "a"),
    "time": ("0000-01-01T00:00:00Z", "9999-12-31T23:59:59.999999999Z", "1970-01-01T00:00:00+23:59"),
}

EXCLUSIVE = {*NAMES, "servicecidrs.networking.k8s.io", "resourcequotas", "limitranges"}
"""Resources of which one object would keep the next from being created or used."""


class Failed(AssertionError):
    """A promise was broken; the message says by what."""


class Errors(logging.Handler):
    """What was logged as an error while it listened."""

    def __init__(self) -> None:
        super().__init__(logging.ERROR)
        self.found: list[str] = []

    def emit(self, record: logging.LogRecord) -> None:
        self.found.append(f"{record.getMessage()}: {record.exc_info[1]!r}" if record.exc_info else record.getMessage())


@contextmanager
def listening() -> Iterator[list[str]]:
    handler = Errors()
    logging.getLogger().addHandler(handler)
    try:
        yield handler.found
    finally:
        logging.getLogger().removeHandler(handler)


@contextmanager
def limiting_requests(world: World, most: int) -> Iterator[None]:
    """Fail once the block has sent more than `most` requests. A loop that keeps waking itself would never end."""
    execute, sent = world.host.transport.execute, 0

    def counting(requests: Sequence[Request], *more: Any, **options: Any) -> Any:
        nonlocal sent
        sent += len(requests)
        if sent > most:
            raise Failed(f"more than {most} requests; the last is {requests[-1]}")
        return execute(requests, *more, **options)

    with patch.object(world.host.transport, "execute", counting):
        yield


def ask(world: World, *told: Any, **more: Any) -> Obj | ApiError:
    """The answer, or the refusal if it is the client's fault."""
    try:
        return world.api(*told, **more)
    except ServerTimeout as error:
        return error
    except ApiError as error:
        if error.code >= 500:
            raise Failed(f"{told}: {error.code} {error.message}") from error
        return error


def place_of(row: Resource, obj: Obj) -> Place:
    return row.name, NAMESPACE if row.namespaced else "", obj["metadata"]["name"]


def batches(resource: str, objects: Iterable[tuple[Obj, Obj]]) -> list[list[tuple[Obj, Obj]]]:
    """Group objects that can exist at the same time: all of them, unless they compete for a name or an address."""
    return [[one] for one in objects] if resource in EXCLUSIVE else [list(objects)]


def create_all(world: World, resource: str, objects: Iterable[tuple[Obj, Obj]]) -> list[Place]:
    """Create each object and report its status; return the places of those that the API server accepted."""
    row, places = STORED[resource], []
    for obj, status in objects:
        made = ask(world, "create", resource, NAMESPACE if row.namespaced else "", body=obj)
        if not isinstance(made, ApiError):
            places.append(place_of(row, made))
            if status and "status" in row.subresources:
                ask(world, "update", *places[-1], made | {"status": status}, subresource="status")
    return places


def delete_all(world: World, places: list[Place], seconds: float) -> None:
    """Delete the objects gracefully, let `seconds` pass, and delete them by force."""
    for place in places:
        ask(world, "delete", *place)
    world.run(seconds)
    for place in places:
        ask(world, "delete", *place, options={"gracePeriodSeconds": 0})


@played_once
def start(name: str) -> World:
    """A small world with a namespace for hostile objects, in which a quota keeps the flood of pods small."""
    world = World(name, members=1, workers=1)
    world.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    hard = {"pods": "40", "count/jobs.batch": "40", "persistentvolumeclaims": "40", "count/replicasets.apps": "40"}
    meta = {"name": "flood", "namespace": NAMESPACE}
    world.create(
        "resourcequotas", {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": meta, "spec": {"hard": hard}}
    )
    world.run(5)
    return world
