"""The result of a run of `own_application/`: a resilience report, and whether it meets the objective. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Self

from core.analysis.resilience.results import Objective, Report, Row


@dataclass(frozen=True, slots=True)
class ApplicationResult:
    """It has the properties of `budget.Result` that lists and rankings read.

    limits    the seconds of outage that each fault may cause; their sum is the error budget
    outages   the seconds that each judged fault has caused at its worst target
    missed    the faults that miss the objective
    problems  why the run does not count
    report    as JSON, if the faults were run
    cpu       the millicores that the application requested
    """

    limits: Mapping[str, int]
    outages: Mapping[str, int] = field(default_factory=dict)
    missed: Sequence[str] = ()
    problems: Sequence[str] = ()
    report: dict[str, Any] | None = field(default=None, repr=False)
    cpu: int = 0

    @classmethod
    def of(cls, report: Report, limits: Mapping[str, int], cpu: int) -> Self:
        """Grade a report. A fault that does not apply misses the objective too, because the application avoids it."""
        objective = Objective(faults={fault: Objective(max_outage_s=seconds) for fault, seconds in limits.items()})
        outages = {row.fault: _worst_outage(row) for row in report.rows if row.is_judged}
        met = outages.keys() - {row.base_fault for row in objective.missed(report)}
        return cls(limits, outages, [fault for fault in limits if fault not in met], (), report.to_json(), cpu)

    @property
    def is_met(self) -> bool:
        """Whether every fault is within its limit, and the run counts."""
        return not self.missed and not self.problems

    @property
    def spent(self) -> int:
        """The percentage of the error budget that is spent, rounded up."""
        return -(-100 * sum(self.outages.values()) // max(sum(self.limits.values()), 1))

    @property
    def outage(self) -> int:
        """The seconds of the longest outage."""
        return max(self.outages.values(), default=0)

    @property
    def rank(self) -> tuple[bool, int, int]:
        """A key by which better runs sort first."""
        return bool(self.problems), len(self.missed), sum(self.outages.values())


def _worst_outage(row: Row) -> int:
    return max(figures.outage_s for figures in (row.figures, *row.targets.values()))
