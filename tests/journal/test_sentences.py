"""Each thing that happens is told in one plain sentence."""

import pytest

from core.journal.events import (
    Elected,
    VoteCast,
    Waited,
)
from core.journal.events.base import JournalEvent
from core.journal.sentences import reason, sentence
from tests.support.journal.sentences import SAID


@pytest.mark.parametrize(("happening", "said"), SAID, ids=lambda value: value if isinstance(value, str) else "")
def test_it_is_told_in_one_sentence(happening: JournalEvent, said: str) -> None:
    assert sentence(happening) == said


WAITED = [
    ([1.0], "etcd-0 waited 1.0 s"),
    ([1.0, 1.4], "etcd-0 waited 1.0 s, etcd-1 would have waited 1.4 s"),
    ([1.0, 1.2, 1.4, 1.9], "etcd-0 waited 1.0 s, the others would have waited 1.2 to 1.9 s"),
]


@pytest.mark.parametrize(("seconds", "said"), WAITED, ids=lambda value: value if isinstance(value, str) else "")
def test_why_it_was_this_member_is_told_by_how_long_each_waited(seconds: list[float], said: str) -> None:
    waits = tuple(Waited(f"etcd-{i}", one) for i, one in enumerate(seconds))
    assert reason(Elected("etcd-0", 2, len(waits), ("etcd-0",), waits)) == said


def test_what_needs_no_reason_has_none() -> None:
    assert reason(VoteCast("etcd-2", "etcd-1", 5, granted=True)) == ""
