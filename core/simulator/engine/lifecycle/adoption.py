"""Gives the containers of an old version their processes, by running them from their start up to now. Pure.

The containers that share volumes run together, on a kernel of their own and without a network. Trial runs come first, and
look ahead. A container that would not keep to its record, as by exiting although it stayed up, then becomes a stand-in.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from functools import partial
from math import inf
from operator import itemgetter

from core.kubernetes.kubelet import prober
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Container, Sandbox
from core.kubernetes.runtime.tasks import SIGKILLED
from core.kubernetes.runtime.volume_mounts import PROJECTIONS
from core.kubernetes.runtime.volumes import Content, Unsaved, Volumes, initial_files, snapshot_key
from core.lib.kube.objects import Obj
from core.linux.kernel import outside
from core.linux.kernel.clock import microseconds
from core.linux.kernel.inodes import DIRECTORY, with_parents
from core.linux.programs.kubelet import PLANNED_EXIT, PROBER
from core.linux.programs.servers import STAND_IN
from core.simulator.engine.lifecycle.old_records import OldContainer, OldVolume

RUN_UNITS, AHEAD_UNITS, EVENT_UNITS = 40_000, 3_000, 600  # of work: for one run, to look ahead, and after each start
CLUSTER_UNITS = 2_000_000
STEP_UNITS = 5  # that each step of the scheduler counts as, besides its own work
AHEAD = 86_400.0  # seconds
SLACK = 1.0  # seconds by which a process may miss the end that was foreseen for it
ENDLESS_LOOP = re.compile(r"\bwhile\s+(?:true|:|sleep)[\s;]")
LEAVES_LOOP = re.compile(r"\b(?:break|exit|exec|until|set)\b")


class Mode(Enum):
    """How a container is adopted. A trial run can only move it down this list."""

    REPLAYED = auto()
    RESUMED = auto()  # it uses the network, so its command starts over now
    STAND_IN = auto()
    IDLE = auto()  # not even the stand-in stays up, as when its port is taken
    OMITTED = auto()  # it has ended, and nobody knows what it did


PROGRAMS = {Mode.STAND_IN: STAND_IN, Mode.IDLE: "pause"}


@dataclass(slots=True)
class Adoptee:
    """An old container, with its `spec` and `status` in its Pod if that still exists.

    stopped_at   when its node lost power;  failing  the kinds of probes that have failed lately
    trusted      the kinds of probes that only succeeded because they were not understood; they are not run
    """

    old: OldContainer
    spec: Obj = field(default_factory=dict)
    status: Obj = field(default_factory=dict)
    stopped_at: float = inf
    failing: frozenset[str] = frozenset()
    mode: Mode = Mode.REPLAYED
    trusted: set[str] = field(default_factory=set)

    def has_ended(self, now: float) -> bool:
        """Return whether it has no processes any more."""
        return self.stopped_at <= now or (self.old.record.exits_at or inf) <= now


@dataclass(slots=True)
class Budget:
    """The work that is left for a cluster. Without any, each command starts over now, and nothing is tried first."""

    units: int = CLUSTER_UNITS


def adopt(
    node: str,
    sandboxes: Sequence[Sandbox],
    adoptees: Sequence[Adoptee],
    volumes: Mapping[str, OldVolume],
    now: float,
    budget: Budget,
) -> tuple[Disk, list[Content]]:
    """Return a disk with the adopted containers and their unsaved logs, and their volumes."""
    start = partial(_Run, node, sandboxes, adoptees, volumes, now, budget)
    while budget.units > 0 and start(is_trial=True).revise():
        pass
    return start(is_trial=False).finish()


class _Run:
    """Runs the containers up to now."""

    def __init__(
        self,
        node: str,
        sandboxes: Sequence[Sandbox],
        adoptees: Sequence[Adoptee],
        volumes: Mapping[str, OldVolume],
        now: float,
        budget: Budget,
        *,
        is_trial: bool,
    ) -> None:
        self.adoptees, self.old_volumes, self.now, self.budget = adoptees, volumes, now, budget
        self.disk, self.contents, self.units = Disk(node), Unsaved(), RUN_UNITS
        self.disk.sandboxes.fill(sandboxes)
        self.runtime = Runtime(self.disk, "instant", lambda *_: None, Volumes(self.contents, {node: self.disk}))
        self.tasks, self.kernel = self.runtime.tasks, self.runtime.tasks.kernel
        self.killed: set[str] = set()
        if is_trial:
            self.kernel.keep_lines = 1
        for time, action in sorted(self._events(), key=itemgetter(0)):
            self._run_until(time)
            action(time)
        self._run_until(now)

    def revise(self) -> bool:
        """Look ahead, and change how the containers that do not keep to their records are adopted. Return if any did."""
        before = [(each.mode, len(each.trusted)) for each in self.adoptees]
        for each in self.adoptees:
            each.trusted.update(self._wrongly_failing(each))
        for task in list(self.kernel.tasks.values()):
            outside.end_hidden(self.kernel, task, lambda process: process.program == PROBER)
        self.units = AHEAD_UNITS
        self._run_until(max(self.now + AHEAD, *((each.old.record.exits_at or 0.0) + SLACK for each in self.adoptees)))
        for each in self.adoptees:
            if (mode := self._mode_for(each)) is not each.mode:
                each.mode, each.trusted = mode, each.trusted if mode is Mode.RESUMED else set()
        return before != [(each.mode, len(each.trusted)) for each in self.adoptees]

    def finish(self) -> tuple[Disk, list[Content]]:
        """Give each record its task. Its times stay as they were."""
        self.tasks.flush()
        for each in self.adoptees:
            record = each.old.record
            ran = self.disk.containers.get(record.id) or record
            record = replace(record, task=ran.task, cpu_time=ran.cpu_time)
            if (record.exits_at or inf) > min(self.now, each.stopped_at):
                stopping = None if record.grace is None else record.exits_at
                end = _not_ended(record) if ran.id in self.killed or ran.task is None else ran
                record = replace(record, exits_at=end.exits_at, code=end.code, reason=end.reason, message=end.message)
                record = replace(record, deadline=stopping, kills_at=stopping)
            self.disk.containers.put(record)
        return self.disk, list(self.contents.values())

    def _events(self) -> Iterator[tuple[float, Callable[[float], None]]]:
        for key, volume in self.old_volumes.items():
            files = volume.content.files if volume.is_projection or volume.since == -inf else initial_files(key)
            self.contents.put(replace(volume.content, node=self.disk.node, files=dict(files)))
            if volume.since > -inf:
                yield min(volume.since, self.now), partial(self._restore, volume)
        for each in self.adoptees:
            record = each.old.record
            if each.mode is Mode.OMITTED:
                continue
            begins = self.now if each.mode is Mode.RESUMED else min(record.started_at or inf, self.now)
            yield begins, partial(self._start, each)
            if each.has_ended(self.now):
                is_own_end = record.grace is None and record.code != SIGKILLED
                ends = min((record.exits_at or inf) + SLACK * is_own_end, each.stopped_at, self.now)
                yield max(ends, begins), partial(self._kill, record)
            elif record.started_at is not None and record.started_at <= self.now:
                for kind in prober.KINDS:
                    if f"{kind}Probe" in each.spec and (kind == prober.STARTUP or each.status.get("started")):
                        yield max(self._probed_since(each, kind), begins), partial(self._probe, each, kind)

    def _probed_since(self, each: Adoptee, kind: str) -> float:
        """Return when the earliest check was due that can still count toward the probe's failure threshold."""
        probe = each.spec[f"{kind}Probe"]
        period = probe.get("periodSeconds") or prober.PERIOD
        checks = probe.get("failureThreshold") or prober.FAILURE_THRESHOLD
        first = (each.old.record.started_at or 0.0) + probe.get("initialDelaySeconds", 0)
        return float(min(first + max((self.now - first) // period - checks + 1, 0) * period, self.now))

    def _restore(self, volume: OldVolume, time: float) -> None:
        """The stored files include everything that was written until now, so they replace what the run has written."""
        key = volume.content.key
        written = {} if volume.is_projection else self.runtime.volumes.content(key, "").files
        directories = {path: inode for path, inode in written.items() if inode.kind == DIRECTORY}
        files = directories | volume.content.files
        self.runtime.write_volume(key, files | {"/": written.get("/", files["/"])}, time)

    def _start(self, each: Adoptee, time: float) -> None:
        old = each.old.record
        record = replace(_not_ended(old), grace=None)
        self.runtime.volumes.mount(record, self.disk.node, time, lambda key: None)
        self._show_files_of_then(each.old, time)
        self.disk.containers.put(record)
        if old.started_at is None:
            return
        self.tasks.start(self.disk, record, time, max(old.started_at, time), program=PROGRAMS.get(each.mode, ""))
        prober.start_hook(self.tasks, record, each.spec, prober.POST_START, max(old.started_at, time), wait=False)
        task, ends = self.kernel.tasks.get(old.id), old.exits_at
        is_annotated = old.grace is None and bool({"exit-after", "memory-growth"} & old.config.settings.keys())
        if task is not None and ends is not None and not each.has_ended(self.now) and not is_annotated:
            at = ends + SLACK * (each.mode is Mode.REPLAYED and old.grace is None)
            state = {"at": microseconds(at), "code": old.code or 0, "reason": old.reason}
            outside.start_hidden(self.kernel, task, PLANNED_EXIT, state, at)

    def _show_files_of_then(self, old: OldContainer, time: float) -> None:
        """A container that started before a volume was stored has its own record of what it found there."""
        record, volumes = old.record, self.runtime.volumes
        for index, mount in enumerate(record.config.volume_mounts):
            found, stored = old.found.get(mount.path), self.old_volumes.get(mount.key)
            if not found or stored is None or time >= stored.since:
                continue
            if mount.kind in PROJECTIONS and mount.folder != "/":
                volumes.put(Content(snapshot_key(record, index), self.disk.node, dict(found)))
            else:
                root = mount.folder.removesuffix("/")
                files = {root + path: inode for path, inode in found.items() if path != "/"}
                self.runtime.write_volume(mount.key, with_parents(volumes.content(mount.key, "").files | files), time)

    def _kill(self, record: Container, time: float) -> None:
        if record.id in self.kernel.tasks:
            self.killed.add(record.id)
            self.tasks.kill(record, time)

    def _probe(self, each: Adoptee, kind: str, time: float) -> None:
        record = each.old.record
        success = {prober.STARTUP: each.status.get("started"), prober.READINESS: each.status.get("ready")}.get(kind)
        is_trusted = kind in each.trusted
        prober.start_prober(
            self.tasks, record, each.spec, kind, time, True if is_trusted or success else None, runs=not is_trusted
        )

    def _wrongly_failing(self, each: Adoptee) -> Iterator[str]:
        """Yield the kinds of probes that fail in this run, although the old version has not seen them fail."""
        record = self.disk.containers.get(each.old.record.id)
        for kind in (prober.LIVENESS, prober.READINESS):
            state = record and prober.state_of(record, kind, each.spec.get(f"{kind}Probe") or {})
            was_good = kind not in each.failing and (kind == prober.LIVENESS or each.status.get("ready"))
            if state and was_good and state.history and not state.history[-1].has_succeeded:
                yield kind

    def _mode_for(self, each: Adoptee) -> Mode:
        old, ran = each.old.record, self.disk.containers.get(each.old.record.id)
        if ran is None or ran.task is None:
            return each.mode
        has_exited = ran.exits_at is not None and ran.id not in self.killed
        if each.has_ended(self.now):
            is_unlike = ran.task.notices or ran.task.connections or (has_exited and ran.code != old.code)
            return Mode.OMITTED if is_unlike else each.mode
        if has_exited and ran.exits_at is not None and ran.exits_at < each.old.foreseen:
            is_early = ran.exits_at < (old.exits_at or inf) - SLACK
            if is_early or ran.code != old.code:
                return Mode.STAND_IN if each.mode in (Mode.REPLAYED, Mode.RESUMED) else Mode.IDLE
        if each.mode is Mode.REPLAYED and ran.task.connections:
            return Mode.RESUMED if old.exits_at is None and _never_ends(old) else Mode.STAND_IN
        return each.mode

    def _run_until(self, time: float) -> None:
        """Past the budget, the processes skip to `time`: a loop then misses iterations, but goes on."""
        allowed = max(self.units, EVENT_UNITS) if self.budget.units > 0 else 0
        kernel, until, before = self.kernel, microseconds(time), self.kernel.work_done

        def should_stop() -> bool:
            kernel.work_done += STEP_UNITS
            return kernel.work_done - before > allowed

        if not kernel.run(time, should_stop):
            for task in kernel.tasks.values():
                for process in task.state.processes:
                    if not process.lazy and process.wake is not None and process.wake < until:
                        kernel.schedule(task, process, until)
        self.units -= kernel.work_done - before
        self.budget.units -= kernel.work_done - before


def _not_ended(record: Container) -> Container:
    return replace(record, exits_at=None, code=None, reason="", message="")


def _never_ends(record: Container) -> bool:
    """Return whether a command that uses the network stays up whatever it finds there: a server, or an endless loop."""
    words = (*record.config.command, *record.config.args)
    if not any(word.rpartition("/")[2] in ("sh", "ash", "bash", "dash") for word in words[:2]):
        return True
    script = " ".join(words)
    return ENDLESS_LOOP.search(script) is not None and LEAVES_LOOP.search(script) is None
