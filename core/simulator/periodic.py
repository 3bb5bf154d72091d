"""The jobs that a process repeats in the background, and the loop that runs them.

Each job has its own thread, so a slow job delays only itself and never overlaps with its next run. Like Django's settings,
the table names functions by path, so a process imports only the jobs that it runs. Start jobs after any fork.
"""

import logging
import threading
from collections.abc import Callable
from dataclasses import dataclass
from math import inf
from time import monotonic

from django.conf import settings
from django.db import close_old_connections, connections
from django.utils.module_loading import import_string

from core.lib.instance.peers import peers
from core.lib.instance.usage import SharedCounts

logger = logging.getLogger(__name__)

WEB, WORKER = "web", "worker"
RETRY_SECONDS = 1.0  # while another process runs an exclusive job
FREQUENT_SECONDS = 10.0
"""A job with at most this period keeps its connection, because SQLite parses the schema for each new one."""

_running = SharedCounts("periodic-jobs")


@dataclass(frozen=True, slots=True)
class Job:
    """`period` is the wall seconds between two runs. A job without `processes` is started by the code that needs it.

    Of a host's web processes, only one runs a job that `is_leader_only`. Each runs a job that `is_exclusive`, so `wake`
    works in all of them, but not at the same time.
    """

    function: str
    period: float
    processes: tuple[str, ...] = ()
    runs_at_start: bool = False
    is_leader_only: bool = False
    is_exclusive: bool = False


JOBS = {
    "exam-timer": Job("core.teaching.exams.ending.check_deadlines", 60, (WEB,), runs_at_start=True, is_exclusive=True),
    "exam-heartbeat": Job("core.teaching.exams.timing.beat_all", 5, (WEB,)),
    "exam-early-checks": Job("core.teaching.exams.early_checks.check_due", 10, (WEB,)),
    "freeze-submissions": Job(
        "core.teaching.classes.submissions.closing.freeze_due", 60, (WEB,), runs_at_start=True, is_exclusive=True
    ),
    "live-drills": Job("core.teaching.classes.live_drills.upkeep.sync_all", 2, (WEB,), is_leader_only=True),
    "step-checks": Job("core.teaching.classes.student_work.step_checks.check_active", 15, (WEB,), is_leader_only=True),
    "exercise-proofs": Job("core.teaching.classes.waivers.job.prove_next", 30, (WEB,), is_leader_only=True),
    "draft-proofs": Job("core.teaching.material.proofs.submit_due", 15, (WEB,), runs_at_start=True),
    "load-monitor": Job("core.simulator.processes.load_monitor.update", 3, (WEB,)),
    "activity": Job("core.simulator.engine.lifecycle.suspension.store_activity", 2, (WEB,)),
    "peers": Job("core.lib.instance.peers.refresh", 2, (WEB,)),
    "caches": Job("core.simulator.engine.memory.trim_caches", 10, (WEB, WORKER)),
    "memory": Job("core.simulator.engine.memory.give_back", 60, (WEB, WORKER)),
    "request-totals": Job("core.simulator.processes.request_totals.send_all", 2),
    "command-output": Job("core.terminal.workstation.watched_output.send_all", 1),
    "expired-commands": Job("core.terminal.workstation.watched_log.delete_expired", 600, (WEB,), is_leader_only=True),
    "claims": Job("core.simulator.processes.shared_state.renew_claims", 2),
}


class JobThread(threading.Thread):
    """Runs one job until `stop` or the end of the process."""

    def __init__(self, name: str, job: Job) -> None:
        super().__init__(name=name, daemon=True)
        self._function: Callable[[], object] = import_string(job.function)
        self._job, self._period = job, job.period
        self._due = monotonic() + (0 if job.runs_at_start else job.period)
        self._changed = threading.Condition()
        self._is_stopping = False
        self._last_error = ""

    def run(self) -> None:
        """Run the job whenever it is due."""
        while self._wait_until_due():
            with _running.counting(self.name):
                if self._job.is_exclusive and _running.elsewhere(self.name):
                    self.wake(RETRY_SECONDS)
                elif peers.is_leader or not self._job.is_leader_only:
                    self._run_once()
            self.wake(self._period)

    def wake(self, within: float = 0.0) -> None:
        """Start a run within this many wall seconds. A run that is under way does not count."""
        with self._changed:
            self._due = min(self._due, monotonic() + within)
            self._changed.notify()

    def stop(self) -> None:
        """Start no more runs."""
        with self._changed:
            self._is_stopping = True
            self._changed.notify()

    def _wait_until_due(self) -> bool:
        with self._changed:
            while not self._is_stopping and (left := self._due - monotonic()) > 0:
                self._changed.wait(left)
            self._due = inf
            return not self._is_stopping

    def _run_once(self) -> None:
        """Log an error only once while it repeats, because a job can fail every two seconds for hours."""
        try:
            self._run_function()
        except Exception as error:
            if repr(error) != self._last_error:
                logger.exception("the periodic job %s failed; it runs again within %g s", self.name, self._period)
            self._last_error = repr(error)
        else:
            self._last_error = ""

    def _run_function(self) -> None:
        close = connections.close_all
        try:
            self._function()
            if self._period <= FREQUENT_SECONDS:
                close = close_old_connections
        finally:
            close()


_threads: dict[str, JobThread] = {}
_lock = threading.Lock()


def start_all(process: str) -> None:
    """Start the jobs of a web process or of a worker."""
    for name, job in JOBS.items():
        if process in job.processes:
            start(name)


def start(name: str) -> JobThread:
    """Start a job, unless this process already runs it, and return its thread."""
    with _lock:
        if name not in _threads or not _threads[name].is_alive():  # a fork inherits no threads
            _threads[name] = import_string(settings.WAKEUPS["periodic"])(name, JOBS[name])
            _threads[name].start()
        return _threads[name]


def wake(name: str, within: float = 0.0) -> None:
    """Run a job within this many wall seconds, if this process has started it."""
    if name in _threads:
        _threads[name].wake(within)
