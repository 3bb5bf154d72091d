"""What a server can do: its CPU, its workers and its queue. Single requests and steady load both read it here.

A request waits in the queue, takes a worker, and then uses at most one core. A server without a description has
unlimited workers, and a queue that holds 30 seconds of work, so only its CPU limits it.
"""

import random

from core.linux.kernel import throttling, usage
from core.linux.kernel.clock import SECOND
from core.linux.kernel.load_state import UNCOUNTED, Load
from core.linux.kernel.state import Process, TaskState
from core.linux.kernel.system_servers import system_server
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

QUEUE_SECONDS, QUEUE_MAX = 30, 4096  # net.core.somaxconn
SLOW = 0.5  # seconds from which a response can matter to a probe, whose shortest timeout is one second
IDLE_MILLIS = 100  # a container's other processes slow its server down only above this
NEGLIGIBLE_MILLIS = 5  # a neighbor that uses no more than this counts from the next solution of steady load
RANDOM_WAITS = ((0.5, 0.1), (0.3, 1.0), (0.15, 2.6), (0.05, 5.2))
"""The distribution of `Load.random_wait`: a share of the requests, and their multiple of the mean."""
WORKER = "worker"  # the event of a thread's end


def workers_of(task: Task) -> int:
    """Return how many requests a server handles at a time, or 0 without a limit."""
    return int(task.spec.application.get("workers", 0))


def queue_limit(task: Task, capacity: float) -> float:
    """Return how many requests can wait for a server that serves `capacity` a second."""
    most = system.queue if (system := system_server(task)) else QUEUE_MAX
    return float(task.spec.application.get("queue", min(capacity * QUEUE_SECONDS, most)))


def cores_of(kernel: KernelTables, task: Task) -> float:
    """Return the cores that a container's limit, its neighbors and its other processes leave for requests."""
    millis = kernel.supervisor.available_millis(task)
    if (others := usage.process_millis(task.state)) > IDLE_MILLIS:
        millis = max(millis - others, millis * usage.ONE_CORE / (usage.ONE_CORE + others))
    return max(millis, 1.0) / usage.ONE_CORE


def is_quota(task: Task, cores: float) -> bool:
    """Return whether `cores` is a container's whole CPU limit, which it can spend at full speed."""
    return cores == (task.spec.cpu_limit or 0) / usage.ONE_CORE


def time_for(cpu: float, cores: float, *, has_quota: bool) -> float:
    """Return the mean time for `cpu` seconds of work on a server that has no other request."""
    return throttling.on_idle_server(cpu, cores)[0] if has_quota else cpu / min(cores, 1.0)


def random_waits(mean: float, delayed: float) -> list[tuple[float, float]]:
    """Return shares of the requests with their random waits, shortest first. Only the share `delayed` has one."""
    waits = [(share * delayed, mean * multiple / delayed) for share, multiple in RANDOM_WAITS if delayed]
    return [(1 - delayed, 0.0), *waits] if delayed < 1 else waits


def load_of(state: TaskState, now: int) -> Load:
    """Return the steady load on a server. Without any, describe the single requests that it is working on."""
    if state.load is not None:
        return state.load
    backlog = max(state.cpu_busy_until - now, 0) / SECOND
    threads = _admitted(state)
    working = sum(each.trace is not None and each.trace.has_worker for each in threads)
    if not (backlog and threads):
        return Load(now, busy_workers=working)
    return Load(now, capacity=len(threads) / backlog, waiting=len(threads), busy_workers=working)


def queue_wait(load: Load, now: int, draw: float) -> float:
    """Return how long a request waits behind steady load. `draw` is a random number from 0 to 1."""
    for share, wait in random_waits(load.random_wait, load.delayed):
        if (draw := draw - share) < 0:
            return load.wait_at(now) + wait
    return load.wait_at(now)


def can_fail_probe(load: Load) -> bool:
    """Return whether a probe can be refused or time out because of steady load."""
    longest = load.wait_at(load.at + SECOND) + random_waits(load.random_wait, load.delayed)[-1][1]
    computing = load.cpu * usage.ONE_CORE / max(load.available_millis, 1.0)
    return load.refused > 0 or longest + computing > SLOW


def chance(task: Task, now: int, client: str) -> float:
    """Return a random number for a request. It does not depend on how many examples the server has had."""
    task.state.draws += 1  # so that a prober does not take its result for granted
    return draw_for(task, now, client)


def draw_for(task: Task, now: int, client: str) -> float:
    """Return a random number for a choice that cannot change the result of a probe."""
    return random.Random(f"{task.id}:{now}:{client}").random()


def refuses(task: Task, now: int, client: str) -> bool:
    """Return whether a new connection finds the server's queue full."""
    load, application = task.state.load, task.spec.application
    if load is not None and load.refused and chance(task, now, client) < load.refused:
        return True
    if "queue" not in application:
        return False
    connections = sum(each.is_thread and each.mode not in UNCOUNTED for each in task.state.processes)
    return bool(connections >= max(workers_of(task), 1) + application["queue"])


def ahead_of(state: TaskState, thread: Process) -> int:
    """Return how many requests have a worker, or get one before `thread`."""
    threads = _admitted(state)
    place = threads.index(thread)
    return place + sum(each.trace is not None and each.trace.has_worker for each in threads[place + 1 :])


def _admitted(state: TaskState) -> list[Process]:
    return [each for each in state.processes if each.trace and each.trace.is_queued and each.mode not in UNCOUNTED]
