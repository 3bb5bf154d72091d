"""What an open part consists of. A `tone` is `bad`, `wait`, or empty, and a text always matches its drawing."""

from collections.abc import Sequence
from typing import NamedTuple

from core.web.dashboard.marks.model import Caption, Replica
from core.web.dashboard.marks.words import caption_of, details_of
from core.web.dashboard.parts.node_model import OpenNode, PodOnNode


class Cell(NamedTuple):
    """A mark or only a caption, with a note below it. A timer needs the cluster time `now`."""

    mark: Caption
    note: str = ""
    now: float = 0.0

    @property
    def words(self) -> tuple[str, str]:
        """The text above the mark, and the text that stands for its drawing."""
        return caption_of(self.mark, self.now), details_of(self.mark)


class Card(NamedTuple):
    """A box. Its title opens the panel of `subject`. It shows the icon of its `kind`, or the shape of its `pod`."""

    title: str
    subject: str
    lines: Sequence[str] = ()
    cells: Sequence[Cell] = ()
    tone: str = ""
    kind: str = ""
    pod: Replica | None = None
    suffix: str = ""
    on_node: PodOnNode | None = None


class Group(NamedTuple):
    """Cards in rows, below a heading."""

    title: str
    cards: Sequence[Card]


class Chart(NamedTuple):
    """Lines as (CSS class, label, SVG path). `excess` is the path of the area in which load exceeds capacity.

    `top` labels the highest value, `period` has the cluster times at both edges, and `ticks` are seconds on the clock.
    """

    title: str
    lines: Sequence[tuple[str, str, str]]
    excess: str = ""
    top: str = ""
    period: Sequence[float] = ()
    ticks: Sequence[float] = ()


class Detail(NamedTuple):
    """An open part: cards about the whole on the left, and rows and charts on the right. A node has its own layout."""

    summary: Sequence[Card]
    groups: Sequence[Group]
    charts: Sequence[Chart] = ()
    note: str = ""
    node: OpenNode | None = None
