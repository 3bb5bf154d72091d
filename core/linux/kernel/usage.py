"""Accounts for the CPU time and memory of a task.

A process declares what it uses while it waits (`cpu_millis`, `memory_mib`). The work of commands and requests is added up
by second. Lazy processes only declare, so the result does not depend on when they run.
"""

from core.lib.kube import consumption
from core.linux.kernel.clock import SECOND
from core.linux.kernel.state import TaskState

WINDOW = int(consumption.WINDOW)  # seconds over which work is averaged
ONE_CORE = 1000.0


def add_cpu(state: TaskState, now: int, microseconds: int) -> None:
    """Count CPU time that was spent at `now`."""
    second, samples = now // SECOND, state.cpu
    state.cpu_total += microseconds
    if samples and samples[-1][0] >= second:
        samples[-1][1] += microseconds
        return
    samples.append([second, microseconds])
    while samples[0][0] < second - WINDOW:
        del samples[0]


def declared_millis(state: TaskState) -> float:
    """Return the millicores that the processes and the steady load use all the time."""
    return process_millis(state) + (state.load.cpu_millis if state.load is not None else 0.0)


def process_millis(state: TaskState) -> float:
    """Return the millicores that the processes use all the time."""
    return sum(ONE_CORE if each.computing else each.cpu_millis for each in state.processes if not each.stopped)


def recent_millis(state: TaskState, now: float) -> float:
    """Return the millicores of the work in the last whole seconds before `now`."""
    second = int(now)
    return sum(spent for at, spent in state.cpu if second - WINDOW <= at < second) / WINDOW / 1000


def memory_mib(state: TaskState) -> float:
    """Return the memory of all processes, and of the open requests of steady load."""
    held = state.load.memory_mib if state.load is not None else 0.0
    return held + sum(process.memory_mib for process in state.processes)
