"""The document of the Application view. All its text is translated and short, and none of it is markup."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from core.web.dashboard.marks.model import Mark, Replica, Slots

Tone = Literal["", "wait", "bad", "gone", "active"]
"""Healthy, waiting or out of date, broken, finished or terminating, and on the path of a request."""


@dataclass(slots=True)
class Row:
    """A field on a card, or a heading above some fields.

    id    unique on its card
    key   shown as it is, so it includes its colon if it needs one
    path  the keys and indexes of the field in the card's object; empty if the manifest has no such field
    filled  how full its queue is, from 0 to 1
    mark  drawn below the text, or alone if the row has no text

    If the field comes from a Pod template, `object` is the workload, and `path` leads into it.
    """

    id: str
    key: str
    value: str = ""
    note: str = ""
    tone: Tone = ""
    is_heading: bool = False
    path: tuple[str | int, ...] = ()
    filled: float = 0
    object: str = ""
    mark: Mark | None = None


@dataclass(slots=True)
class Card:
    """An object, a stack of `count` equal objects, or a missing object.

    subject   what selecting the card opens, as in a `#kind/subject` link; empty if there is no such panel
    subjects  all that the card stands for, to match highlights: also the rest of a stack, and folded owners
    object    `resource/namespace/name` or `resource/name` of the object that the paths of the rows refer to
    can_open  whether `?open=ID` shows more
    is_open   whether the card is one that `?open=` asked for; to close it, remove its id
    request   the value for `?request=` that the card offers
    figures   the rate and latency of the calls that it gets, and then their problems
    is_subject  whether the focus names it
    icon      its key in `static/js/icons.js`, if that is not `kind`
    workload  the name that decides its color; a Pod is named by this and its `suffix`
    short_names  ever shorter forms of `name` and `workload`, for a card with less room
    pods      the shapes that replace its icon
    marks     drawn between the title and the rows
    """

    id: str
    kind: str
    name: str
    subject: str = ""
    group: str = ""
    status: str = ""
    tone: Tone = ""
    count: int = 1
    can_open: bool = False
    is_open: bool = False
    is_missing: bool = False
    rows: list[Row] = field(default_factory=list)
    subjects: list[str] = field(default_factory=list)
    object: str = ""
    request: str = ""
    figures: list[str] = field(default_factory=list)
    is_subject: bool = False
    icon: str = ""
    workload: str = ""
    suffix: str = ""
    short_names: list[str] = field(default_factory=list)
    pods: list[Replica] = field(default_factory=list)
    marks: list[Mark] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Badge:
    """An icon on a workload's card. That of a Service is the card's port."""

    kind: str
    title: str
    subject: str = ""
    tone: Tone = ""
    node_ports: Sequence[int] = ()


@dataclass(slots=True)
class WorkloadCard(Card):
    """A card of the far distance. It `is_affected` if its own objects are healthy, and its calls fail too."""

    slots: Slots | None = None
    badges: list[Badge] = field(default_factory=list)
    is_affected: bool = False


@dataclass(slots=True)
class Edge:
    """A line from the card `source` on the left to `target` on the right. Without a row, it ends at the card's title.

    state    met, waiting, stale, broken or unknown; active on the path of a request
    label    a few words beside the line
    message  a sentence that explains what is wrong
    rate     the requests per second, if the line is a call
    subject  what selecting the line opens
    failed   the share of the requests that fail
    """

    source: str
    target: str
    source_row: str = ""
    target_row: str = ""
    state: str = "met"
    label: str = ""
    message: str = ""
    rate: int | None = None
    subject: str = ""
    failed: float = 0


@dataclass(frozen=True, slots=True)
class Group:
    """A frame around the cards of a namespace or a node."""

    id: str
    label: str


@dataclass(slots=True)
class Document:
    """What the view draws. The focus leaves out `omitted` objects, and `namespaces` are the values for `?namespace=`.

    is_changing  whether it can change without a feed message, so that the browser has to ask again
    workloads    how many have Pods, whatever the focus
    """

    cards: list[Card] = field(default_factory=list)
    edges: list[Edge] = field(default_factory=list)
    groups: list[Group] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    omitted: int = 0
    is_changing: bool = False
    namespaces: list[str] = field(default_factory=list)
    workloads: int = 0
