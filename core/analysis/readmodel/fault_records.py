"""Read access to a cluster's injected faults: impact reports, predictions and the running chaos experiment."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from core.models import ChaosExperiment, Cluster, Prediction
from core.simulator.engine.hooks import hooks


def nothing(*_: object) -> None:
    """The default query, which finds nothing."""


@dataclass(frozen=True, slots=True)
class FaultRecords:
    """Queries on a cluster's faults. The defaults describe a cluster without any.

    report      the impact report of the fault with this journal number; None if it is no longer recorded
    expected    the prediction for a fault: the pending one, or the one made for the given injection time
    prepare     start the prediction process ahead of a likely request
    is_looking  whether the simulation for a prediction is running
    experiment  the running chaos experiment
    position    a prediction's position in the job queue, or 0
    """

    report: Callable[[int], dict[str, Any] | None] = nothing
    expected: Callable[..., Prediction | None] = nothing
    prepare: Callable[[], None] = nothing
    is_looking: Callable[[int], bool] = bool
    experiment: ChaosExperiment | None = None
    position: Callable[[int], int] = lambda _: 0

    @classmethod
    def of(cls, cluster: Cluster, now: float) -> FaultRecords:
        """Return the records of a stored cluster up to `now`."""
        records: FaultRecords = hooks.read_fault_records(cluster, now)
        return records
