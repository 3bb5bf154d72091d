"""Stores the predictions for a fault that has not been injected yet: the user's answers, and the estimate."""

from core.analysis.incidents.impact.serialization import ImpactReport
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.journal.events import Intervened
from core.journal.reading import newest
from core.models import Cluster, Prediction
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

EVER = float("-inf")


def expected(cluster: Cluster, fault: PlannedFault, before: float | None = None) -> Prediction | None:
    """Return the prediction for the next injection of `fault`, or for the injection at the time `before`."""
    times = [
        one.time for one in newest(cluster.pk, [Intervened], 2, verb=fault.verb, target=fault.target, peer=fault.peer)
    ]
    last = next((time for time in times if before is None or time < before), EVER)
    found = Prediction.objects.filter(
        cluster=cluster, verb=fault.verb, target=fault.target, peer=fault.peer, time__gt=last
    )
    return (found if before is None else found.filter(time__lte=before)).order_by("-id").first()


def expect(cluster: Cluster, fault: PlannedFault, guess: dict[str, str] | None = None) -> Prediction:
    """Add `guess` (question → answer) to the prediction for `fault`. Create the prediction if there is none."""
    row = expected(cluster, fault)
    with turn():
        if row is None:
            now = WallClock().now(cluster)
            row = Prediction(cluster=cluster, verb=fault.verb, target=fault.target, peer=fault.peer, time=now)
        row.guess |= guess or {}
        row.save()
    return row


def store_estimate(prediction: Prediction, report: ImpactReport | None) -> None:
    """Store the estimated impact report with the prediction."""
    with turn():
        Prediction.objects.filter(pk=prediction.pk).update(bill=report)
