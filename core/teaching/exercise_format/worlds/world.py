"""A world as a lab's text has it: what is in it, what others do there, how hard it is, and what must hold."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request
from core.teaching.exercise_format.worlds.server import NAMESPACE, Server
from core.teaching.expressions.compiling import BadExpression, Expression
from core.teaching.parsing.fields import Fields

SEEN = {"now", "objects", "history"}
"""What the clauses of a world may ask for. It has no etcd, no wires and no nodes."""

LINE = re.compile(r"(\d+(?:\.\d+)?)s (\w+) (.+)")
NO_LINE = "each entry of 'happens' must look like `5s delete pods web-1` (or *) or `5s scale replicasets web 1`"
SEES = f"the goals of a test scenario can use only {', '.join(sorted(SEEN))}, and cannot call connect"
NO_KIND = "each entry of 'start' must be an object with apiVersion, kind and metadata"


@dataclass(frozen=True, slots=True)
class ExternalChange:
    """What somebody else does, `at` a second of the world."""

    at: float
    verb: str
    words: tuple[str, ...]

    def do(self, server: Server) -> None:
        """Raises ApiError where it is not possible any more."""
        VERBS[self.verb].do(server, *self.words)


@dataclass(frozen=True, slots=True)
class Want:
    """A clause. `always`: after each write, too, and not only at the end."""

    say: str
    that: Expression
    always: bool


@dataclass(frozen=True, slots=True)
class World:
    """
    late    seconds until the function hears of a change
    twice   it is told everything twice
    dies    after how many writes its process dies, once; 0: never
    """

    name: str
    start: tuple[Obj, ...]
    happens: tuple[ExternalChange, ...]
    wants: tuple[Want, ...]
    late: float
    twice: bool
    dies: int


def add(server: Server, objects: tuple[Obj, ...]) -> None:
    """Raises ApiError, KeyError."""
    for obj in objects:
        row = server.registry.find_by_kind(obj["apiVersion"], obj["kind"])
        if row is None:
            raise KeyError(obj["kind"])
        server.create(row.name, obj)


def _delete(server: Server, resource: str, name: str) -> None:
    """`*` is the one in the middle: who numbers what is there forgets that one first."""
    resource = server.resource_name(resource)
    names = [obj["metadata"]["name"] for obj in server.all(resource)] or [name]
    server.delete(resource, names[len(names) // 2] if name == "*" else name)


def _scale(server: Server, resource: str, name: str, count: str) -> None:
    patch = {"spec": {"replicas": int(count)}}
    server.execute(
        Request("patch", server.resource_name(resource), NAMESPACE, name, body=patch, patch_type=PatchType.MERGE)
    )


class Verb(NamedTuple):
    """What others may do: how its words look, and how it is done."""

    words: str
    do: Callable[..., None]


VERBS = {"delete": Verb(r"(\S+) (\S+)", _delete), "scale": Verb(r"(\S+) (\S+) (\d{1,3})", _scale)}


# -- From the text ------------------------------------------------------------------------------------------------------


def read_world(fields: Fields, common: tuple[Obj, ...]) -> World:
    """`common`: what is in every world of the step. Raises BadLab."""
    world = World(
        name=fields.take("name", str),
        start=(*common, *read_objects(fields)),
        happens=tuple(filter(None, (_change(fields, line) for line in fields.texts("happens", [])))),
        wants=tuple(_want(each) for each in fields.inner("wants")),
        late=fields.take("late", float, 0.0),
        twice=fields.take("twice", bool, False),
        dies=fields.take("dies", int, 0),
    )
    fields.end()
    _try_out(fields, world)
    return world


def read_objects(fields: Fields) -> tuple[Obj, ...]:
    """Those of the field `start`. Raises BadLab."""
    found = fields.take("start", list, [])
    if not all(isinstance(obj, dict) and obj.keys() >= {"apiVersion", "kind", "metadata"} for obj in found):
        fields.report(NO_KIND, "start")
        return ()
    return tuple(found)


def _want(fields: Fields) -> Want:
    word = "always" if fields.has("always") else "that"
    want = Want(fields.take("say", str), fields.expression(word), word == "always")
    fields.end()
    if not want.that.names <= SEEN or "connect" in want.that.program.added_calls:
        fields.report(SEES)
    return want


def _change(fields: Fields, line: str) -> ExternalChange | None:
    found = LINE.fullmatch(line)
    words = re.fullmatch(VERBS[found[2]].words, found[3]) if found and found[2] in VERBS else None
    if not found or not words:
        fields.report(NO_LINE, "happens")
        return None
    return ExternalChange(float(found[1]), found[2], words.groups())


def _try_out(fields: Fields, world: World) -> None:
    """Whether the world can begin, and what happens in it be meant. Raises BadLab."""
    server = Server(lambda change: None)
    try:
        add(server, world.start)
        for change in world.happens:
            server.resource_name(change.words[0])
    except (ApiError, BadExpression) as error:
        fields.report(str(error))
    except KeyError as error:
        fields.report(f"unknown kind {error}")
