"""Selects the work items that fit on one page of the card, with their shapes and buttons."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import NamedTuple

from core.analysis.by_hand.model import Choice, WorkItem
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import durations, tr
from core.web.dashboard.parts.by_hand.shapes import Shape, largest_node, shape_of

ITEMS_MAX = 12
BUTTONS_MAX = 200  # with many nodes, a page has fewer items
CHOICES_IN_SIGHT = 3
TIME = "{time}"  # the page's script replaces it


class Button(NamedTuple):
    """A choice. Its `id` names its action, so an update never changes what a button does."""

    id: str
    action: str
    label: str
    target: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    """A work item. `timer` has a placeholder for the time, and `timer_now` has the time."""

    id: str
    subject: str
    title: str
    detail: str
    since: float | None
    due: float | None
    shape: Shape
    all_choices: Sequence[Button]
    timer: str
    timer_now: str = field(repr=False)  # it is no part of the card's version

    @property
    def choices(self) -> Sequence[Button]:
        """The choices that are always visible."""
        return self.all_choices[:CHOICES_IN_SIGHT]

    @property
    def more_choices(self) -> Sequence[Button]:
        """The choices that open on request."""
        return self.all_choices[CHOICES_IN_SIGHT:]


class ItemList(NamedTuple):
    """One page of a list that has `total` items."""

    id: str
    items: Sequence[Item] = ()
    total: int = 0
    page: int = 1
    pages: int = 1

    @property
    def left_out(self) -> int:
        """The number of items on the other pages."""
        return self.total - len(self.items)


def page_of(
    view: ClusterView,
    list_id: str,
    items: Sequence[WorkItem],
    page: int,
    *,
    may_act: bool,
) -> ItemList:
    """Return a page of the items, or their last page if they have fewer."""
    if not items:
        return ItemList(list_id)
    most_choices = max(len(item.choices) for item in items) if may_act else 0
    size = max(1, min(ITEMS_MAX, BUTTONS_MAX // max(1, most_choices)))
    pages = ceil(len(items) / size)
    page = max(1, min(page, pages))
    capacity, repeats = largest_node(view), Counter[str]()
    shown = []
    for item in items[(page - 1) * size : page * size]:
        repeats[item.subject] += 1  # a Pod can be an item of several Services
        item_id = f"{list_id}:{item.subject}:{repeats[item.subject]}"
        choices = item.choices if may_act else ()
        shown.append(_item(item_id, item, shape_of(view, item, capacity), choices, view.now))
    return ItemList(list_id, shown, len(items), page, pages)


def _item(
    item_id: str,
    item: WorkItem,
    shape: Shape,
    choices: Sequence[Choice],
    now: float,
) -> Item:
    due = item.due if item.due is not None and item.due > now else None
    timer, seconds = "", 0.0
    if due is not None:
        timer, seconds = tr("due in {time}", time=TIME), due - now
    elif item.since is not None:
        timer, seconds = tr("waiting {time}", time=TIME), max(0.0, now - item.since)
    return Item(
        id=item_id,
        subject=item.subject,
        title=item.title,
        detail=item.detail,
        since=item.since,
        due=due,
        shape=shape,
        all_choices=[_button(item_id, choice) for choice in choices],
        timer=timer,
        timer_now=timer.replace(TIME, durations.span(seconds)),
    )


def _button(item_id: str, choice: Choice) -> Button:
    action = str(choice.action)
    return Button(f"{item_id}:{action.replace(' ', ':')}", action, choice.label, choice.target)
