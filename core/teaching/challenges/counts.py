"""The requests of a challenge for each second, as the journal of a cluster has counted them."""

from collections.abc import Mapping
from dataclasses import dataclass

from core.journal.events import Outcome
from core.journal.traffic import counts_between
from core.teaching.challenges.catalog import Challenge


@dataclass(frozen=True, slots=True)
class Counts:
    """`by_outcome` maps each `Outcome` to the requests of each second from the start.

    The counts of the copy also have a series for each `Reason` (`reasons.py`).
    """

    by_outcome: Mapping[str, list[int]]

    def until(self, second: int) -> Counts:
        """Return the counts before a second."""
        return Counts({outcome: each[:second] for outcome, each in self.by_outcome.items()})

    def of(self, *outcomes: str) -> list[int]:
        """Return the requests of each second that had one of these outcomes."""
        series = (self.by_outcome[outcome] for outcome in outcomes)
        return [sum(second) for second in zip(*series, strict=True)]

    @property
    def sent(self) -> list[int]:
        """The requests of each second."""
        return self.of(*Outcome)

    @property
    def failed(self) -> list[int]:
        """The failed requests of each second."""
        return self.of(*(outcome for outcome in Outcome if outcome != Outcome.SUCCESS))


def read_counts(cluster_id: int, challenge: Challenge, began: float) -> Counts:
    """Return the counts of a challenge that started at the virtual time `began`."""
    by_outcome = {outcome.value: [0] * challenge.seconds for outcome in Outcome}
    for count in counts_between(cluster_id, began, began + challenge.seconds - 1):
        if count.service == challenge.service:
            by_outcome[count.outcome][count.second - int(began)] += count.requests
    return Counts(by_outcome)
