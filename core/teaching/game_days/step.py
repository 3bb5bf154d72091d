"""experiment: harden an application, and then face a chaos experiment with an error budget."""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, ClassVar

from core.lib.kube import quantities, rates
from core.lib.kube.objects import Key
from core.lib.language import phrase
from core.simulator.faults.experiments.parsing import InvalidExperiment, parse
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.expressions.cel_context import CelContext
from core.teaching.game_days import targets
from core.teaching.game_days.budget import Objective
from core.teaching.parsing.fields import Fields
from core.teaching.scripts.manual_roles import NO_ROLES, ROLE_COMMANDS

RATE_MAX = rates.RATE_MAX
SECONDS_MAX, MILLIS_MAX = 900, 999  # a client waits for one second
SERVICE = re.compile(r"(?:([a-z0-9-]{1,63})/)?([a-z0-9-]{1,63})")
ZONE = re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")
WORKER = re.compile(r"worker-\d{1,3}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Experiment(Step):
    """Passed by a run that meets the objective. The stored answer is the share of the budget that the best run spent.

    tiers   the Services that each request passes; the clients call the first
    faults  the `at` lines of a chaos experiment, which can use the selectors of `targets.py`
    zones   the nodes of each zone
    rules   what must hold before and after the experiment
    wants   what must hold after it
    """

    kind: ClassVar[str] = "experiment"
    word: ClassVar[str] = phrase("game day")

    objective: Objective
    tiers: tuple[Key, ...]
    faults: str
    zones: Mapping[str, tuple[str, ...]]
    rules: tuple[Must, ...]
    wants: tuple[Must, ...]

    @classmethod
    def own(cls, fields: Fields) -> dict[str, Any]:
        """The objective, the application, the faults and the conditions."""
        objective, zones = _objective(fields), read_zones(fields)
        conditions = {name: tuple(map(read_condition, fields.inner(name, []))) for name in ("rules", "wants")}
        faults = _faults(fields, objective, has_zones=bool(zones))
        return {"objective": objective, "tiers": _tiers(fields), "faults": faults, "zones": zones, **conditions}

    def judge(self, context: CelContext, given: Any) -> StepResult:
        """Only `session.py` stores an answer, because this step takes none from the learner."""
        return StepResult(StepStatus.PASSED if isinstance(given, int) and given <= 100 else StepStatus.OPEN)


def _objective(fields: Fields) -> Objective:
    percent = fields.take("percent", float)
    millis, seconds = _up_to(fields, "millis", MILLIS_MAX, 300), _up_to(fields, "seconds", SECONDS_MAX)
    objective = Objective(percent, millis, seconds, _rate(fields), read_quantity(fields, "cpu_budget", "cpu"))
    if not 0 < percent < 100 or not objective.budget:
        fields.report("'percent' must be above 0, and leave a budget of at least one request", "percent")
    return objective


def _rate(fields: Fields) -> int | str:
    if not rates.parse_rate(rate := fields.take("rate", str, "2")):
        fields.report(f"'rate' must be {rates.EXPECTED}", "rate")
        return RATE_MAX
    return int(rate) if rate.isdigit() else rate


def read_quantity(fields: Fields, name: str, resource: str) -> int:
    """Return an amount of CPU in millicores or of memory in bytes, or 0 if the field is absent."""
    if not (given := fields.take(name, str, "")):
        return 0
    with suppress(quantities.BadQuantity):
        if (amount := quantities.count(resource, given)) > 0:
            return amount
    fields.report(f"{name!r} must be a quantity above 0, such as {'800m' if resource == 'cpu' else '1Gi'}", name)
    return 0


def _up_to(fields: Fields, name: str, most: int, default: int | None = None) -> int:
    if not 1 <= (value := fields.take(name, int, default)) <= most:
        fields.report(f"{name!r} must be from 1 to {most}", name)
        return most
    return value


def _tiers(fields: Fields) -> tuple[Key, ...]:
    found = [SERVICE.fullmatch(name) for name in fields.texts("tiers")]
    if not found or None in found:
        fields.report("'tiers' must list Services, such as `web` or `shop/web`", "tiers")
    return tuple(Key(each[1] or "default", each[2]) for each in found if each)


def read_zones(fields: Fields) -> dict[str, tuple[str, ...]]:
    """Return the nodes of each zone."""
    zones = fields.take("zones", dict, {})
    for name, nodes in zones.items():
        if not (ZONE.fullmatch(str(name)) and isinstance(nodes, list) and all(WORKER.fullmatch(str(n)) for n in nodes)):
            fields.report("'zones' must give the nodes of each zone, as in `zone-a: [worker-1]`", "zones")
            return {str(name): ()}
    return {str(name): tuple(nodes) for name, nodes in zones.items()}


def _faults(fields: Fields, objective: Objective, *, has_zones: bool) -> str:
    has_spike = isinstance(objective.rate, str)
    faults = fields.take("faults", str, "" if has_spike else None)
    if has_spike and not faults:
        return ""
    if targets.ZONE in faults and not has_zones:
        fields.report(f"{targets.ZONE} needs 'zones'", "faults")
    if any(line.split()[:1] not in ([], ["at"]) for line in faults.splitlines()):
        fields.report("each line of 'faults' must start with `at`", "faults")
    try:
        plan = parse(f"{targets.SELECTOR.sub('node/any', faults).rstrip()}\ntitle any")
    except InvalidExperiment as error:
        fields.report(f"'faults': {error}", "faults")
        return faults
    for verb in sorted(ROLE_COMMANDS.intersection(act.verb for act in plan.acts)):
        fields.report(NO_ROLES.format(name=verb), "faults")
    if any(act.at[1] + (act.lasts or (0, 0))[1] > objective.seconds for act in plan.acts):
        fields.report("each line of 'faults' must end within 'seconds'", "faults")
    return faults


def read_condition(fields: Fields) -> Must:
    """Read an entry of `rules` or `wants`."""
    condition = Must(fields.take("say", str), fields.expression("that"))
    fields.end()
    return condition
