"""Runs the table of faults on copies of a baseline."""

import os
from collections.abc import Collection, Generator, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.baseline.worst_placement import PlacementFailed, worst_placement
from core.analysis.resilience.faults import chaos_mesh
from core.analysis.resilience.faults.drain_all import DRAIN_ALL
from core.analysis.resilience.faults.fault import Fault
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.measuring.application import Application, Target, name_of
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.measuring.run import Measurement, measure
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.results import WORST, Experiment, Options, Progress, Row, Verdict
from core.analysis.resilience.verdicts import row_of
from core.lib.kube.pods import node_of, workload_of
from core.lib.language import noted
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.execution import can_fork

WORKERS_MAX = 4
ABORTED = Measurement(flaw=noted("The simulation failed, or exceeded its limit of CPU time or memory."))
NOT_PLACED = noted("The manifests allow a worse placement, but the report could not start the Pods in it.")
WORST_TITLES = {
    "drain": noted("A node is drained in the worst placement"),
    "node": noted("A node loses power in the worst placement"),
    "zone": noted("A zone fails in the worst placement"),
}


class Result(NamedTuple):
    """One run. In the worst placement, `packed` has the workloads that were moved."""

    fault: str
    target: Target
    measured: Measurement
    application: Application
    packed: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """The key of its row."""
        return WORST + self.fault if self.packed else self.fault

    @property
    def experiment(self) -> Experiment | None:
        """Repeats the run on the baseline, which does not have the worst placement."""
        experiment = None if self.packed else self.target.experiment
        return experiment and replace(experiment, seconds=self.measured.seconds)

    def hits(self, workload: str) -> bool:
        """Return whether the target can include a Pod of the workload."""
        return _hits(self.application, self.target, [workload])


def extra_faults(baseline: Baseline, options: Options) -> list[str]:
    """Return the keys of the extra rows. Without replicas, they would only repeat the others."""
    if all(obj["spec"].get("replicas", 1) < 2 for obj in baseline.objects):
        return []
    extended = {WORST + fault: fault for fault in WORST_TITLES} | {DRAIN_ALL.key: "drain"}
    return [key for key, fault in extended.items() if not options.faults or fault in options.faults]


class Table:
    """Collects the rows and runs of one baseline. With `only`, it skips the targets that miss those workloads."""

    def __init__(self, baseline: Baseline, options: Options, workers: int, only: Collection[str] = ()) -> None:
        self.baseline = baseline
        self.options = options
        self.workers = workers
        self.only = only
        self.rows: dict[str, Row] = {}
        self.extra_rows: list[Row] = []
        self.results: list[Result] = []

    def run(self, extra: Collection[str] = ()) -> Generator[Progress | Row]:
        """Run the selected faults and the extra ones with these keys. Extra rows are not yielded."""
        if self.baseline.start_incident or not self.baseline.workloads:
            return
        known = (*FAULTS, *chaos_mesh.faults_of(self.baseline.chaos))
        faults = [fault for fault in known if not self.options.faults or fault.key in self.options.faults]
        yield from self._run(self.baseline, [*faults, DRAIN_ALL] if DRAIN_ALL.key in extra else faults)
        repeated = [fault for fault in FAULTS if WORST + fault.key in extra]
        try:
            if repeated and (packed := worst_placement(self.baseline, self.options)):
                yield from self._run(packed, repeated)
        except PlacementFailed:
            self.extra_rows += [
                Row(WORST + each.key, WORST_TITLES[each.key], Verdict.NOT_JUDGED, reason=NOT_PLACED)
                for each in repeated
            ]

    def _run(self, baseline: Baseline, faults: Sequence[Fault]) -> Generator[Progress | Row]:
        application = survey(baseline.checkpoint, baseline.workloads, self.options, baseline.calls)
        table = [(fault, self._targets(baseline, application, fault)) for fault in faults]
        runs = {_run_key(target): target for _, targets in table for target in targets if target.experiment}
        done: dict[str, Measurement] = {}
        with closing(_measurements(baseline.checkpoint, application, list(runs.values()), self.workers)) as results:
            for fault, targets in table:
                for target in targets:
                    if target.experiment and _run_key(target) not in done:
                        yield Progress(len(done), len(runs), target.title)
                        done[_run_key(target)] = next(results) or ABORTED
                measured = [(each, done.get(_run_key(each), Measurement())) for each in targets]
                self.results += [Result(fault.key, *each, application, baseline.packed) for each in measured]
                row = _redacted(baseline, row_of(fault, application, measured))
                if baseline.packed:
                    row = replace(row, fault=WORST + fault.key, title=WORST_TITLES[fault.key], experiment=None)
                if not baseline.packed and fault is not DRAIN_ALL:
                    self.rows[row.fault] = row
                    yield row
                elif targets:
                    self.extra_rows.append(row)

    def _targets(self, baseline: Baseline, application: Application, fault: Fault) -> list[Target]:
        targets = list(fault.targets(application))
        if baseline.packed:
            targets = [each for each in targets if each.name in baseline.packed_targets]
        return [each for each in targets if not self.only or _hits(application, each, self.only)]


def _hits(application: Application, target: Target, workloads: Collection[str]) -> bool:
    name = "/".join(target.name.split("/")[:3])  # without a container
    if name.startswith(("node/", "pod/")):
        pods = (pod for pod in application.pods if workload_of(pod) in workloads)
        return any(name in (f"node/{node_of(pod)}", f"pod/{name_of(pod)}") for pod in pods)
    return name in workloads or name not in application.workloads


def _redacted(baseline: Baseline, row: Row) -> Row:
    row = replace(row, reason=baseline.redact(row.reason), unjudged=tuple(map(baseline.redact, row.unjudged)))
    return replace(row, incident=row.incident and baseline.redact.incident(row.incident))


def _run_key(target: Target) -> str:
    """A node and a zone with only that node share one run."""
    return repr(replace(target, name="", title=""))


def _measurements(
    state: Checkpoint, application: Application, targets: Sequence[Target], workers: int
) -> Generator[Measurement | None]:
    measure_copy = partial(_measure_copy, state, application)
    processes = min(workers, os.cpu_count() or 1)
    if workers <= 1 or not can_fork():
        yield from map(measure_copy, targets)
        return
    from core.simulator.jobs.child import is_fork_safe  # only a system that can fork has their imports
    from core.simulator.jobs.fork_map import fork_map

    if is_fork_safe():
        with temporary_copy(state) as original:
            yield from fork_map(partial(measure, original, application), targets, processes)
    else:
        yield from fork_map(measure_copy, targets, processes)


def _measure_copy(state: Checkpoint, application: Application, target: Target) -> Measurement:
    with temporary_copy(state) as runner:
        return measure(runner, application, target)
