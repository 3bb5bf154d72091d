"""Applies the `cluster-viz.dev/` annotations to a running container (`core.kubernetes.runtime.annotations`).

The process wakes only when an annotation has an effect. Growth is a rate, which `core.kubernetes.runtime.stats` adds to
the usage.
"""

from math import ceil

from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SIGNALED, Errno, Signal
from core.linux.kernel.processes import OOM_KILLED, end_task
from core.linux.kernel.state import CATCH
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task
from core.linux.programs.kubelet import LINGER

MIB = 1 << 20
NEVER = 1 << 62  # microseconds


def main(system: System) -> None:
    """Apply the annotations, and again whenever one of them is due."""
    for _ in system.loop():
        if (due := system.once(lambda: _apply(system.kernel, system.task))) >= NEVER:
            return
        system.sleep_until(due)


def linger(system: System) -> int:
    """Take the place of a container's process that has exited, until `exit-after` or a stop signal ends the container."""
    if system.once(lambda: "exit-after" not in system.spec.settings):
        return int(system.spec.settings.get("exit-code", system.state["status"]))
    for signal in (Signal.TERM, Signal.INT, Signal.QUIT):
        system.signal(signal, CATCH)
    system.sleep(None, interruptible=True)
    return 0


def _apply(kernel: KernelTables, task: Task) -> int:
    """Return when to do this next."""
    settings, now, init = task.spec.settings, kernel.now, task.processes[task.state.init]

    def after(seconds: float | None) -> int:
        return NEVER if seconds is None else init.started + round(min(seconds, 1e12) * SECOND)

    exits, full = after(settings.get("exit-after")), after(_seconds_until_full(task))
    serves, hangs = after(settings.get("start-seconds", 0)), after(settings.get("unhealthy-after"))
    if exits <= now:
        end_task(kernel, task, int(settings.get("exit-code", 0)))
    elif full <= now:
        end_task(kernel, task, SIGNALED + Signal.KILL, OOM_KILLED)
    elif init.program == LINGER and exits == NEVER:
        end_task(kernel, task, int(settings.get("exit-code", init.state["status"])))
    refusal = int(Errno.ETIMEDOUT if hangs <= now else Errno.ECONNREFUSED if now < serves else 0)
    if refusal != task.state.refusal:
        kernel.note_change(task)
        task.state.refusal = refusal
    return min((each for each in (exits, full, serves, hangs) if each > now), default=NEVER)


def _seconds_until_full(task: Task) -> float | None:
    """Return the container's age at which `memory-growth` reaches its limit."""
    growth, limit = task.spec.settings.get("memory-growth"), task.spec.memory_limit
    if not growth or limit is None:
        return None
    return ceil(min((limit - task.memory_in_use()) / MIB / growth, 1e12) * 1000) / 1000
