"""Gives the read model the impact reports and predictions of a cluster's faults."""

from functools import partial

from core.analysis.incidents.impact.queries import NotKept, impact_of
from core.analysis.incidents.impact.serialization import ImpactReport, report_of
from core.analysis.incidents.predictions import prediction_client, prediction_requests
from core.analysis.incidents.predictions.storage import expected
from core.analysis.readmodel.fault_records import FaultRecords
from core.analysis.readmodel.hidden_components import hidden_in
from core.models import ChaosExperiment, Cluster


def read(cluster: Cluster, now: float) -> FaultRecords:
    """Return the records of a stored cluster up to `now`."""
    return FaultRecords(
        partial(_report_or_none, cluster, now),
        partial(expected, cluster),
        prediction_client.start_server,
        prediction_requests.is_running,
        ChaosExperiment.running(cluster.pk),
        prediction_requests.position,
    )


def visible_report(cluster: Cluster, seq: int, until: float) -> ImpactReport:
    """Return the impact report of the fault `seq`. Raises NotKept, also if an exercise hides its target."""
    return report_of(impact_of(cluster, seq, until, hidden_in(cluster.pk)))


def _report_or_none(cluster: Cluster, now: float, seq: int) -> ImpactReport | None:
    try:
        return visible_report(cluster, seq, now)
    except NotKept:
        return None
