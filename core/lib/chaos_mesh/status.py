"""The status of an experiment, and the phase that it should be in. Reference: Chaos Mesh `controllers/common`."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from typing import Self

from core.lib.apimachinery.structural.values import validate
from core.lib.chaos_mesh.experiment import Experiment, schemas
from core.lib.chaos_mesh.selection import Selected
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.times import parse_timestamp

RUN, STOP = "Run", "Stop"
INJECTED, NOT_INJECTED = "Injected", "Not Injected"
STARTED, PAUSED, TIME_UP, DELETED = "Started", "Paused", "TimeUp", "Deleted"
MESSAGES = {
    STARTED: "Experiment has started",
    PAUSED: "Experiment has been paused",
    TIME_UP: "Time up according to the duration",
    DELETED: "Experiment has been deleted",
}
"""The message of the Event for each reason to run or to stop."""


@dataclass(frozen=True, slots=True)
class Status:
    """`records` has one entry for each selected Pod or container, in the wire format."""

    desired_phase: str = ""
    records: tuple[Obj, ...] = ()

    @classmethod
    def of(cls, obj: Obj) -> Self:
        """Read the status of an object. One that the controller cannot have written counts as empty."""
        if any(validate(obj.get("status"), schemas()["status"])):
            return cls()
        experiment = obj["status"]["experiment"]
        return cls(experiment["desiredPhase"], tuple(experiment.get("containerRecords", ())))

    def selected(self, phase: str = "") -> list[Selected]:
        """Return all targets, or those in one phase."""
        return [Selected(each["id"], each["selectorKey"]) for each in self.records if phase in ("", each["phase"])]

    def with_targets(self, targets: Iterable[Selected]) -> Self:
        """Return the status with a new record for each target."""
        initial = {"phase": NOT_INJECTED, "injectedCount": 0, "recoveredCount": 0}
        records = ({"id": each.id, "selectorKey": each.selector_key, **initial} for each in targets)
        return replace(self, records=tuple(records))

    def with_phase(self, phase: str, ids: Collection[str]) -> Self:
        """Return the status after some targets were injected or recovered."""
        count = "injectedCount" if phase == INJECTED else "recoveredCount"
        records = (
            each | {"phase": phase, count: each[count] + 1} if each["id"] in ids else each for each in self.records
        )
        return replace(self, records=tuple(records))

    def serialize(self, *, is_paused: bool) -> Obj:
        """Return the wire format."""
        phases = {each["phase"] for each in self.records}
        conditions = {
            "Selected": bool(phases),
            "AllInjected": phases == {INJECTED},
            "AllRecovered": phases == {NOT_INJECTED},
            "Paused": is_paused,
        }
        records = {"containerRecords": list(self.records)} if self.records else {}
        return {
            "conditions": [{"type": name, "status": str(holds)} for name, holds in conditions.items()],
            "experiment": {"desiredPhase": self.desired_phase, **records},
        }


def end_time(obj: Obj, experiment: Experiment) -> float:
    """Return when the duration is over. A pause does not extend it."""
    return parse_timestamp(obj["metadata"]["creationTimestamp"]) + experiment.duration


def phase_reason(obj: Obj, experiment: Experiment, now: float) -> str:
    """Return STARTED if an experiment should run now, or else the reason to stop it."""
    if is_deleting(obj):
        return DELETED
    if experiment.is_one_shot:
        return STARTED
    if now >= end_time(obj, experiment):
        return TIME_UP
    return PAUSED if experiment.is_paused else STARTED


def is_finished(obj: Obj, now: float) -> bool:
    """Return whether a valid object has no fault, and will inject none."""
    experiment, status = Experiment.of(obj), Status.of(obj)
    if experiment.schedule:
        return False
    if experiment.is_one_shot:
        return bool(status.selected(INJECTED))
    return now >= end_time(obj, experiment) and not status.selected(INJECTED)
