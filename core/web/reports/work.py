"""The functions of the jobs `report` and `replay`. Each runs in its own process and database."""

from collections.abc import Iterator
from dataclasses import replace
from io import BytesIO

from django.utils import translation

from core.analysis.readmodel.secret_filter import CheckpointFilter
from core.analysis.resilience import injection
from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.manifests import BadInput, Manifests, read_files
from core.analysis.resilience.masks import rewritten
from core.analysis.resilience.results import Experiment, Options, Report, Row
from core.lib.language import speaking
from core.models import Cluster
from core.simulator.engine.history import clusterfile
from core.simulator.engine.history.clusterfile.layout import PARTS, fields_of
from core.simulator.engine.history.past import earliest
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table
from core.web.common import hooks
from core.web.dashboard.lanes import Period
from core.web.dashboard.recording.page import recording_of
from core.web.reports.diagram import diagrams_of
from core.web.reports.runs import BASELINE_MAX
from core.web.reports.stored_baseline import StoredBaseline

LEAD_IN = 3  # virtual seconds of a recording before its fault


def report(source: dict[str, bytes] | Checkpoint, options: Options, workers: int) -> Iterator[object]:
    """Yield the results of `analyze`, with the baseline in its stored form, and the diagrams before the report.

    Uploaded files first give the bytes for *Open as a cluster*. Bad input gives a list of problems.
    """
    try:
        application = source if isinstance(source, Checkpoint) else read_files(source)
        if isinstance(application, Manifests) and (packed := hooks.packed_input(application)):
            yield packed
        for result in analyze(application, options, workers):
            if isinstance(result, Baseline):
                baseline = result
                if len((stored := _packed(baseline.checkpoint)).baseline) <= BASELINE_MAX:
                    yield stored
                continue
            if isinstance(result, Report) and result.rows:
                yield diagrams_of(baseline, result.findings or ())
            yield baseline.redact.names(result) if isinstance(result, Row | Report) else result
    except BadInput as error:
        yield list(error.problems)


def recording(stored: StoredBaseline, experiment: Experiment, language: str) -> Iterator[bytes]:
    """Repeat a row's experiment, and yield its recording."""
    checkpoint = unpacked(stored)
    experiment = rewritten(experiment, CheckpointFilter(checkpoint).aliases.resolved)
    runner = injection.replay(checkpoint, experiment)
    Cluster.objects.filter(pk=runner.cluster.pk).update(clock_base=runner.now(), paused=True)
    runner.cluster.refresh_from_db()
    history_start = earliest(runner.cluster)  # a copy's history begins with its first write, such as a heartbeat
    start = max(runner.now() - experiment.seconds - LEAD_IN, history_start)
    with speaking(language), translation.override(language):
        page = recording_of(Period(runner.cluster, start, runner.now()))
    yield page


def _packed(state: Checkpoint) -> StoredBaseline:
    (cluster,) = state.cluster
    empty = {model: Table(tuple(fields_of(model)), ()) for model in PARTS.values()}  # a file needs every table
    whole = replace(state, parts={**empty, **state.parts})
    return StoredBaseline(clusterfile.write(whole, clusterfile.Header("baseline")), cluster["signing_key"])


def unpacked(stored: StoredBaseline) -> Checkpoint:
    """Return the cluster of a stored baseline."""
    _, state = clusterfile.read(BytesIO(stored.baseline))
    return replace(state, cluster=state.cluster.with_values(signing_key=stored.signing_key))
