"""Creates a recording in a job, from a copy of the cluster and its history."""

from collections.abc import Callable
from typing import Any

from django.utils import translation

from core.lib.language import speaking
from core.models import Cluster, LabRun, Prediction
from core.simulator.engine.history.past import Forgotten, earliest
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, send_result
from core.web.dashboard.lanes import Period

KIND = "recording"


def record(client: JobClient, period: Period, language: str, on_percent: Callable[[int], object]) -> bytes:
    """Return the HTML file. Raises JobFailed, or Cluster.DoesNotExist if the cluster is deleted while the job waits."""

    def arguments() -> tuple[Any, ...]:
        state = checkpoint.take_with_short_lock(period.cluster, without=frozenset({Prediction}))
        hidden = LabRun.objects.filter(cluster=period.cluster).values_list("fog", flat=True).first()
        return state, hidden or {}, period.start, period.end, language

    return client.file(arguments, on_percent)


def run_job(
    state: checkpoint.Checkpoint, hidden: dict[str, str], start: float, end: float, language: str
) -> bytes | JobFailed:
    """In a job: send the progress in percent, and return the file. It omits the components that a lab has `hidden`."""
    from core.web.dashboard.recording.page import recording_of  # it imports every view, which the caller does not need

    (row,) = state.cluster
    Cluster.objects.filter(name=row["name"]).delete()  # a warm-up may have used the name
    cluster = checkpoint.put(state, row["name"])
    if hidden:
        LabRun.objects.create(cluster=cluster, fog=hidden)
    start = max(start, earliest(cluster))  # the oldest history may have expired while the job waited
    if start >= end:
        return JobFailed(str(Forgotten(start)))
    with speaking(language), translation.override(language):
        return recording_of(Period(cluster, start, end), on_percent=send_result.get())
