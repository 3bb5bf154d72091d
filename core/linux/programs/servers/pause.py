"""pause: the program of the sandbox image, which does nothing until it is stopped."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal
from core.linux.kernel.state import CATCH


def main(system: System) -> None:
    """Wait for SIGTERM or SIGINT."""
    if not system.state:
        system.signal(Signal.TERM, CATCH)
        system.signal(Signal.INT, CATCH)
        system.use(memory_mib=0.5)
        system.state["started"] = True
        system.commit()
    system.sleep(None, interruptible=True)
    system.print(
        f"Shutting down, got signal: {'Terminated' if Signal.TERM in system.take_signals() else 'Interrupt'}", 2
    )
