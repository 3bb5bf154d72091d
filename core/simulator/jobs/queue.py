"""Decides which jobs are admitted, and in which order they start.

Jobs start in the order of their arrival, but each step of priority counts as arriving later, and so does each other job
of the same student. There are two exceptions: grading goes first while it has fewer than half of the slots, and replays
and proofs go ahead of all waiting reports.
"""

from bisect import insort
from dataclasses import dataclass
from math import ceil, inf
from multiprocessing.connection import Connection

from core.lib.language import noted
from core.simulator.jobs.kinds import KINDS, Kind
from core.simulator.jobs.protocol import JobRefused, Request
from core.simulator.processes.cpu_shares import CpuShares
from core.simulator.processes.sizing import PROCESS_BYTES, usable_cores, usable_memory

SLOTS = 1 + ceil(min(usable_cores(), usable_memory() / PROCESS_BYTES))
STEP_SECONDS = 10.0
OVERTAKE_SECONDS = 600.0  # the most by which a replay or a proof moves ahead of reports
QUEUE_MAX = 60  # waiting jobs of one kind
REQUESTER_MAX = 4  # waiting and running jobs
BURST = 180.0  # CPU seconds; enough to run a report, change the application, and run it again

QUEUE_FULL = noted("too many simulations are waiting; try again in {seconds:d} s")
SHARE_USED = noted("your simulations have used your share of this server; try again in {seconds:d} s")


@dataclass(slots=True, eq=False)
class Job:
    """An admitted request. `position` is the last one that its client was sent."""

    request: Request
    client: Connection
    rank: float = 0.0
    position: int = 0
    started: float = 0.0
    pid: int = 0

    @property
    def kind(self) -> Kind:
        """The job's row in the table of kinds."""
        return KINDS[self.request.kind]


class JobQueue:
    """The waiting and running jobs. The times are wall seconds of a monotonic clock."""

    def __init__(self, slots: int = SLOTS) -> None:
        self.slots = slots
        self.waiting: list[Job] = []
        self.running: list[Job] = []
        self._shares = CpuShares(inf, BURST)
        self._last_duration: dict[str, float] = {}  # by kind

    def check_admission(self, request: Request, now: float) -> None:
        """Raise JobRefused if the request's kind can be refused, and a limit is reached."""
        if not KINDS[request.kind].can_refuse:
            return
        if delay := self._shares.delay(request.requester, now):
            raise JobRefused(SHARE_USED.format(seconds=ceil(delay)))
        waiting = sum(job.request.kind == request.kind for job in self.waiting)
        if waiting >= QUEUE_MAX or self._count_own_jobs(request) >= REQUESTER_MAX:
            seconds = max(STEP_SECONDS, self._last_duration.get(request.kind, 0))
            raise JobRefused(QUEUE_FULL.format(seconds=ceil(seconds)))

    def add(self, job: Job) -> None:
        """Insert a job among the waiting ones."""
        steps = job.kind.priority + self._count_own_jobs(job.request)
        job.rank = job.request.since + steps * STEP_SECONDS
        if job.kind.is_awaited:
            reports = [each for each in self.waiting if each.kind.is_long and not each.kind.is_awaited]
            ahead = min([job.rank, *(report.rank - 1 for report in reports)])
            job.rank = max(ahead, job.rank - OVERTAKE_SECONDS)
        insort(self.waiting, job, key=lambda each: each.rank)

    def start_next(self, now: float) -> Job | None:
        """Give a free slot to the first job that may have it. Long jobs never get all slots."""
        if len(self.running) >= self.slots:
            return None
        long_jobs = sum(job.kind.is_long for job in self.running)
        is_grading_first = sum(job.request.kind == "grading" for job in self.running) < (self.slots - long_jobs) // 2
        first = [job for job in self.waiting if is_grading_first and job.request.kind == "grading"]
        for job in first + self.waiting:
            long_max = self.slots - 1 if job.kind.is_awaited else self.slots * 2 // 3
            if not job.kind.is_long or long_jobs < long_max:
                self.waiting.remove(job)
                self.running.append(job)
                job.started = now
                return job
        return None

    def finish(self, job: Job, cpu_seconds: float, now: float) -> None:
        """Free a job's slot, and count its CPU time against the requester's share."""
        self.running.remove(job)
        self._last_duration[job.request.kind] = now - job.started
        if job.request.requester.is_limited:
            self._shares.forget_idle(now)
            self._shares.charge(job.request.requester, cpu_seconds, now)

    def _count_own_jobs(self, request: Request) -> int:
        jobs = self.waiting + self.running if request.requester.is_limited else []
        return sum(job.request.requester == request.requester for job in jobs)
