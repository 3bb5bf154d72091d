"""Groups the list of drills by topic.

The topic of a drill hints at its cause. During an exam, the groups are therefore the exam domains,
which every drill shows anyway.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from core.lib.language import tr
from core.teaching.drills.drill import DOMAINS
from core.teaching.drills.practice import SOLVED, DrillProgress
from core.teaching.topics.topics import Topic, topics

UNFOLDED_MAX = 30  # drills; a longer list starts with its groups folded


@dataclass(frozen=True, slots=True)
class DrillGroup:
    """The drills below one heading, whose `title` is in the reader's language."""

    name: str
    title: str
    drills: list[DrillProgress]
    topic: Topic | None = None

    @property
    def solved(self) -> int:
        """The number of its drills that the visitor has solved."""
        return sum(one.status == SOLVED for one in self.drills)


def drill_groups(drills: Sequence[DrillProgress], *, uses_topics: bool) -> list[DrillGroup]:
    """Return the groups that have any of these drills. Each drill is in exactly one."""
    groups = _by_topic(drills) if uses_topics else _by_domain(drills)
    return [group for group in groups if group.drills]


def _by_topic(drills: Sequence[DrillProgress]) -> list[DrillGroup]:
    def of(topic: Topic | None) -> list[DrillProgress]:
        return [one for one in drills if one.topic is topic]

    outages = [one for one in of(None) if one.card.is_outage]
    added = [one for one in of(None) if not one.card.is_outage]
    return [
        DrillGroup("added", tr("Added to this server"), added),
        *(DrillGroup(topic.name, tr(topic.title), of(topic), topic) for topic in topics()),
        DrillGroup("outages", tr("Real outages"), outages),
    ]


def _by_domain(drills: Sequence[DrillProgress]) -> list[DrillGroup]:
    return [
        DrillGroup(name, tr(title), [one for one in drills if one.card.domain == name])
        for name, title in DOMAINS.items()
    ]
