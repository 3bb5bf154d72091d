"""Runs the table of faults on copies of a baseline."""

import os
from collections.abc import Generator, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial

from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.faults import chaos_mesh
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.measuring.application import Application, Target
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.run import Measurement, measure
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.results import Options, Progress, Row
from core.analysis.resilience.verdicts import row_of
from core.lib.language import noted
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.child import is_fork_safe
from core.simulator.jobs.fork_map import can_fork, fork_map

WORKERS_MAX = 4
ABORTED = Measurement(flaw=noted("The simulation failed, or exceeded its limit of CPU time or memory."))


def rows(baseline: Baseline, options: Options, workers: int = WORKERS_MAX) -> Generator[Progress | Row, None, None]:
    """Yield the row of each selected fault as soon as it is known. The result does not depend on `workers`."""
    if baseline.start_incident:
        return
    application = survey(baseline.checkpoint, baseline.workloads, options, baseline.calls)
    known = (*FAULTS, *chaos_mesh.faults_of(baseline.chaos))
    faults = [fault for fault in known if not options.faults or fault.key in options.faults]
    table = [(fault, list(fault.targets(application))) for fault in faults]
    runs = {_run_key(target): target for _, targets in table for target in targets if target.experiment}
    done: dict[str, Measurement] = {}
    with closing(_measurements(baseline.checkpoint, application, list(runs.values()), workers)) as results:
        for fault, targets in table:
            for target in targets:
                if target.experiment and _run_key(target) not in done:
                    yield Progress(len(done), len(runs), target.title)
                    done[_run_key(target)] = next(results) or ABORTED
            row = row_of(fault, application, [(each, done.get(_run_key(each), Measurement())) for each in targets])
            row = replace(row, reason=baseline.redact(row.reason), unjudged=tuple(map(baseline.redact, row.unjudged)))
            yield replace(row, incident=row.incident and baseline.redact.incident(row.incident))


def _run_key(target: Target) -> str:
    """A node and a zone with only that node share one run."""
    return repr(replace(target, name="", title=""))


def _measurements(
    state: Checkpoint, application: Application, targets: Sequence[Target], workers: int
) -> Generator[Measurement | None, None, None]:
    measure_copy = partial(_measure_copy, state, application)
    processes = min(workers, os.cpu_count() or 1)
    if workers <= 1 or not can_fork():
        yield from map(measure_copy, targets)
    elif is_fork_safe():
        with temporary_copy(state) as original:
            yield from fork_map(partial(measure, original, application), targets, processes)
    else:
        yield from fork_map(measure_copy, targets, processes)


def _measure_copy(state: Checkpoint, application: Application, target: Target) -> Measurement:
    with temporary_copy(state) as runner:
        return measure(runner, application, target)
