"""What a server does before it opens its ports: it spends `start_cpu`, and then waits for `start_seconds`."""

from dataclasses import replace

from core.linux.kernel.calls import System
from core.linux.kernel.state import CATCH, Startup
from core.linux.kernel.usage import ONE_CORE, process_millis
from core.linux.programs.servers.lifecycle import STOP_SIGNALS, next_signal

STEP = 2.0  # seconds after which a start notices a new limit or a busy neighbor


def start_slowly(system: System) -> bool:
    """Return False if a signal stops the server before it has started."""
    application = system.spec.application
    cpu, seconds = application.get("start_cpu"), application.get("start_seconds")
    if (cpu or seconds) and not application.get("deaf"):
        for signal in STOP_SIGNALS:
            system.signal(signal, CATCH)
    if cpu and not _compute(system, cpu):
        return False
    return not (seconds and next_signal(system, seconds))


def _compute(system: System, cpu: float) -> bool:
    system.use(cpu_millis=ONE_CORE)
    for state in system.loop(left=cpu):
        cores = system.once(lambda: _record_share(system, cpu), "start share") / ONE_CORE
        if next_signal(system, min(state["left"] / cores, STEP)):
            return False
        state["left"] -= STEP * cores
        if state["left"] <= 0:
            break
    system.use(cpu_millis=0)
    system.once(lambda: _record_end(system), "start end")
    return True


def _record_share(system: System, cpu: float) -> float:
    """Return the millicores that the start gets beside the container's other processes."""
    task = system.task
    share = system.kernel.supervisor.available_millis(task) / max(process_millis(task.state), ONE_CORE)
    task.state.startup = Startup(cpu, max(min(share, 1.0) * ONE_CORE, 1.0))
    return task.state.startup.millis


def _record_end(system: System) -> None:
    if (startup := system.task.state.startup) is not None:
        system.task.state.startup = replace(startup, ended=system.kernel.now)
