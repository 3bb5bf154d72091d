"""Groups the labs for the lab catalog, each with the visitor's progress."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.http import HttpRequest

from core.teaching.exercise_format.loading.curriculum import Part, lab_parts
from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.exercise_format.loading.registry import lab_names
from core.teaching.runs.progress import Item, Progress, Tally
from core.teaching.topics.topics import LAB


@dataclass(frozen=True, slots=True)
class LabList:
    """The labs by part. `next` is the lab to work on, or None if all are finished."""

    parts: list[tuple[Part, list[Item]]]
    tally: Tally
    next: Item | None


def lab_list(names: Iterable[str], progress: Progress) -> LabList:
    """Return the list of these labs."""
    parts = [(part, [progress.item(LAB, name) for name in part.labs]) for part in lab_parts(names)]
    tally = Tally([item for _, items in parts for item in items])
    return LabList(parts, tally, tally.next_item())


def visible_labs(request: HttpRequest, progress: Progress) -> Tally:
    """Return every lab that the visitor may see, in the order of the catalog, without reading the built-in ones."""
    parts = lab_parts(visible(request, dict.fromkeys(lab_names())))
    return progress.tally((LAB, name) for part in parts for name in part.labs)
