"""Runs reports as jobs, one for each person at a time.

The web process that starts a run claims it, and stores its results as they arrive, so any process can show or cancel it.
A run that has lost its claim has failed.
"""

import logging
import threading
from contextlib import closing
from dataclasses import asdict, replace

from django.db import IntegrityError, connections, transaction

from core import background
from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.resilience.results import Assumption, Options, Progress, Report, Row
from core.lib.language import noted
from core.models import ChaosExperiment, Cluster, ClusterObject, Prediction, ResilienceRun
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.client import JobClient, check_admission
from core.simulator.jobs.protocol import NO_RESULT, JobFailed, JobRefused, Requester
from core.simulator.processes.shared_state import shared
from core.web.reports import runs
from core.web.reports.runs import Scope
from core.web.reports.stored_baseline import StoredBaseline

logger = logging.getLogger(__name__)

OBJECTS_MAX = 10_000  # of a cluster that is copied

QUEUED = noted("Your report is number {position:d} in the queue")
INTERRUPTED = noted("the server stopped during this run; run it again")
ALREADY_RUNNING = noted("you already have a running report; wait for it, or cancel it")
HIDDEN = noted("a report could reveal what this exercise hides, so it is unavailable for now")
TOO_LARGE = noted("this cluster has more than {most:d} objects; upload the files of one application instead")

threads: dict[int, threading.Thread] = {}  # by run
_uploads: dict[int, dict[str, bytes]] = {}  # by run
_lock = threading.RLock()


def start(scope: Scope, requester: Requester, files: dict[str, bytes], options: Options) -> ResilienceRun:
    """Queue a run of the files, or else of the cluster. A repeated request gets the same run. Raises JobRefused."""
    with _lock:
        fail_interrupted()
        if not runs.running().filter(requester=requester.key).exists():
            check_admission("report", requester)
        try:
            with transaction.atomic():
                run = runs.create(scope, requester.key, list(files), options)
                shared().claim(_claim(run))  # before any other process can see the run
        except IntegrityError:
            return _repeated(scope, requester, files, options)
        _uploads[run.pk] = files
        threads[run.pk] = background.Thread(target=_run, args=(run, requester, files), name="resilience", daemon=True)
        threads[run.pk].start()
    return run


def fail_interrupted() -> None:
    """End the runs whose web process has stopped."""
    with _lock:
        for run in runs.running().exclude(pk__in=list(threads)):
            if not shared().get(_claim(run)):
                runs.fail(run, Assumption(INTERRUPTED))


def _repeated(scope: Scope, requester: Requester, files: dict[str, bytes], options: Options) -> ResilienceRun:
    run = scope.runs().filter(requester=requester.key, state=runs.State.RUNNING).first()
    if run is None or run.files != sorted(files) or Report.from_json(run.report).options != options:
        raise JobRefused(ALREADY_RUNNING)
    if files and _uploads.get(run.pk) != files:
        raise JobRefused(ALREADY_RUNNING)
    return run


def _run(run: ResilienceRun, requester: Requester, files: dict[str, bytes]) -> None:
    try:
        _store_results(run, requester, files)
    except JobFailed as error:
        runs.fail(run, Assumption(str(error)))
    except Exception:
        logger.exception("The resilience run %s failed", run.pk)
        runs.fail(run, Assumption(NO_RESULT))
    finally:
        connections.close_all()
        with _lock:
            shared().release(_claim(run))
            del threads[run.pk], _uploads[run.pk]


def _copy_of(cluster: Cluster) -> Checkpoint:
    if hidden_in(cluster.pk):
        raise JobRefused(HIDDEN)
    if ClusterObject.objects.filter(cluster=cluster).count() > OBJECTS_MAX:
        raise JobRefused(TOO_LARGE.format(most=OBJECTS_MAX))
    return checkpoint.take(cluster, without=frozenset({ChaosExperiment, Prediction}), past=0)


def _store_results(run: ResilienceRun, requester: Requester, files: dict[str, bytes]) -> None:
    report = Report.from_json(run.report)
    rows: dict[str, Row] = {}

    def show_position(position: int) -> None:
        text = QUEUED.format(position=position) if position else noted("Starting the simulation")
        runs.update(run, progress=asdict(Progress(0, 0, text)))

    def get_arguments() -> tuple[object, ...]:
        source = _copy_of(run.cluster) if run.cluster and not files else files
        return source, report.options, 1 if requester.is_limited else 2

    client = JobClient("report", requester, runs.running().filter(pk=run.pk).exists, show_position)
    with closing(client.results(get_arguments)) as results:
        for result in results:
            match result:
                case Progress():
                    runs.update(run, progress=asdict(result))
                case StoredBaseline():
                    runs.update(run, **result._asdict())
                case bytes():
                    runs.update(run, manifests=result)
                case dict():
                    runs.update(run, diagrams=result)
                case Row():
                    rows[result.fault] = result  # a row comes again with its advice
                    runs.update(run, report=replace(report, rows=tuple(rows.values())).to_json())
                case Report():
                    runs.finish(run, result)
                case list():
                    runs.fail(run, *result)


def _claim(run: ResilienceRun) -> str:
    return f"resilience:{run.pk}"
