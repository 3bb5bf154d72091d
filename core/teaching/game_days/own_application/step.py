"""resilience: deploy your own application, and keep its outages within limits."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, ClassVar

from core.analysis.resilience.faults.registry import FAULTS
from core.lib.language import phrase
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.game_days.own_application.resources import ResourceBudget
from core.teaching.game_days.step import read_condition, read_quantity, read_zones
from core.teaching.parsing.fields import Fields

OUTAGE_MAX = 900  # seconds
MIN_POD_CPU = 50  # millicores, by default
TITLES = {fault.key: fault.title for fault in FAULTS}


@dataclass(frozen=True, slots=True, kw_only=True)
class Resilience(Step):
    """Passed by a run that meets the objective. The stored answer is the share of the error budget that it spent.

    max_outage  the seconds of outage that each fault of the report may cause
    zones       the nodes of each zone
    rules       what must hold at the start of a run
    """

    kind: ClassVar[str] = "resilience"
    word: ClassVar[str] = phrase("game day")

    max_outage: Mapping[str, int]
    budget: ResourceBudget
    zones: Mapping[str, tuple[str, ...]]
    rules: tuple[Must, ...]

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The objective, the resource budget and the conditions."""
        max_outage = _max_outage(fields)
        zones = read_zones(fields)
        if "zone" in max_outage and not zones:
            fields.report("the fault 'zone' needs 'zones'", "max_outage")
        rules = tuple(map(read_condition, fields.inner("rules", [])))
        return {"max_outage": max_outage, "budget": _budget(fields), "zones": zones, "rules": rules}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Only `session.py` stores an answer, because this step takes none from the learner."""
        return StepResult(StepStatus.PASSED if isinstance(given, int) else StepStatus.OPEN)


def _max_outage(fields: Fields) -> dict[str, int]:
    limits = fields.take("max_outage", dict)
    if not limits:
        fields.report("'max_outage' must give the seconds for at least one fault, as in `node: 60`", "max_outage")
    for fault, seconds in limits.items():
        if fault not in TITLES:
            fields.report(f"unknown fault {fault!r}; choose from: {', '.join(TITLES)}", "max_outage")
        elif type(seconds) is not int or not 0 <= seconds <= OUTAGE_MAX:
            fields.report(f"the limit of {fault!r} must be a number of seconds from 0 to {OUTAGE_MAX}", "max_outage")
    return limits


def _budget(fields: Fields) -> ResourceBudget:
    cpu = read_quantity(fields, "cpu_budget", "cpu")
    min_pod_cpu = read_quantity(fields, "min_pod_cpu", "cpu") or MIN_POD_CPU
    if cpu < min_pod_cpu:
        fields.report(f"'cpu_budget' is required, and must cover at least one Pod of {min_pod_cpu}m", "cpu_budget")
    return ResourceBudget(cpu, read_quantity(fields, "memory_budget", "memory"), min_pod_cpu)
