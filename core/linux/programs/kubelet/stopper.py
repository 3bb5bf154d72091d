"""Sends a container its stop signal, and SIGKILL at the end of the grace period, whether or not the kubelet still runs."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal
from core.linux.kernel.processes import end_task, send_signal


def main(system: System) -> None:
    """The state has the `signal`, and the times `signal_at` and `kill_at` in microseconds."""
    state = system.state
    if state["signal_at"] < state["kill_at"]:
        system.sleep_until(state["signal_at"])
        system.once(lambda: _send(system, state["signal"]))
    system.sleep_until(state["kill_at"])
    system.once(lambda: _send(system, Signal.KILL))


def planned_exit(system: System) -> None:
    """End a container of an old version as its record foresaw. The state has the time `at`, the `code` and the `reason`."""
    state = system.state
    system.sleep_until(state["at"])
    system.once(lambda: end_task(system.kernel, system.task, state["code"], state["reason"]))


def _send(system: System, signal: int) -> None:
    kernel, task = system.kernel, system.task
    task.state.successor = ""
    kernel.note_change(task)
    send_signal(kernel, task, task.processes[task.state.init], signal, from_outside=True)
