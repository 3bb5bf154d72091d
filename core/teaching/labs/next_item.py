"""Where *Continue* leads from the end of an exercise, for `learn/next.html`."""

from dataclasses import dataclass
from functools import cached_property

from django.http import HttpRequest

from core.teaching.exercise_format.loading.private_uploads import visible
from core.teaching.exercise_format.loading.registry import lab_names
from core.teaching.runs.progress import Item, Tally, progress_of
from core.teaching.scripts import jobs
from core.teaching.topics.topics import DRILL, LAB, TASK, topic_of


@dataclass(frozen=True)
class NextItem:
    """What follows the item with the key `after`. It reads the progress only if a page asks for `item`."""

    request: HttpRequest
    after: str = ""

    @cached_property
    def item(self) -> Item | None:
        """The next item, or None at the end of the course. A lab that is in no topic leads to the next such lab."""
        progress = progress_of(self.request)
        added = Tally([progress.item(LAB, name) for name in self._later_added_labs()])
        return added.first_open() or progress.next_item(self.after)

    def prepare(self) -> None:
        """Start the job server if the item needs it, so that Continue does not wait for it."""
        if self.item and self.item.kind in (TASK, DRILL):
            jobs.prepare()

    def _later_added_labs(self) -> list[str]:
        if not self.after or topic_of(self.after):
            return []
        names = [name for name in visible(self.request, dict.fromkeys(lab_names())) if not topic_of(name)]
        return names[names.index(self.after) + 1 :] if self.after in names else []
