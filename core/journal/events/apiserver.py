"""Journal events of the API server: requests and watches."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.events.base import JournalEvent, each


class Line(NamedTuple):
    """The verdict of one stage of an API request, such as authorization. `who` is the plugin, rule or user concerned."""

    stage: str
    verdict: str
    who: str = ""
    micros: int = 0


@dataclass(frozen=True, slots=True)
class RequestAnswered(JournalEvent):
    """The API server responded to a request, or the request is waiting. A waiting request records what it `waits` for
    and its timeout in wall-clock seconds (`patience`). Its response refers to that entry (`of`) and gives the virtual
    seconds `waited`. Each row of `stages` holds the stage, its verdict, the plugin, rule or user concerned, and the CPU
    time in µs. `refused` is the stage that rejected the request, `revision` the newest revision written, and `cause`
    the revision that the sender was handling. `client` names the program that sent an external request."""

    kind = "request"
    fine = True
    author = "actor"
    actor: str
    verb: str
    resource: str
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    code: int = 0
    message: str = ""
    stages: tuple[Line, ...] = each(Line._make)
    refused: str = ""
    micros: int = 0
    revision: int = 0
    cause: int = 0
    waits: str | None = None
    patience: float | None = None
    of: int | None = None
    waited: float | None = None
    client: str | None = None


@dataclass(frozen=True, slots=True)
class WatchDelivered(JournalEvent):
    """Watches delivered the change to `resource` at `revision` to exactly these `watchers`. `also` lists earlier
    revisions with the same watchers. When there are many watchers on nodes, `on_nodes` gives only their number.
    `clients` are external users with a watch, such as `kubectl get -w`."""

    kind = "watch"
    fine = True
    kept = frozenset({"also"})
    revision: int
    resource: str
    watchers: tuple[str, ...] = each(str)
    on_nodes: int = 0
    clients: tuple[str, ...] = each(str)
    also: tuple[int, ...] = each(int)


@dataclass(frozen=True, slots=True)
class Relisted(JournalEvent):
    """The components relisted everything that they watch, at `revision`. `found` is the number of objects that
    differed from their cache. `role` is that of the process, `worker`.
    """

    kind = "relist"
    author = "role"
    role: str
    revision: int
    found: int


@dataclass(frozen=True, slots=True)
class EventLost(JournalEvent):
    """The watch of `target` missed the change at `revision`. Its cache holds the object at revision `known`, or not at
    all (0)."""

    kind = "watch.lost"
    author = "target"
    target: str
    resource: str
    key: str
    revision: int
    known: int


@dataclass(frozen=True, slots=True)
class CacheRepaired(JournalEvent):
    """The cache of `target` is up to date again after a missed watch event. `by` is `a later change` or `a list`."""

    kind = "watch.mended"
    author = "target"
    target: str
    resource: str
    key: str
    by: str
