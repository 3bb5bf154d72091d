"""Package managers, which say why they do not work and what to use instead."""

from typing import NoReturn

from core.kernel.calls import System
from core.kernel.calls.processes import NOT_SIMULATED
from core.programs.assumptions import report


def package_manager(system: System) -> None:
    """Refuse to install anything."""
    _refuse(
        system,
        f"{system.name} is not simulated: Pods have no internet access and cannot install packages. "
        "Use an image that has the tools, such as busybox or nicolaka/netshoot.",
    )


def _refuse(system: System, message: str) -> NoReturn:
    report(system, message)
    system.exit(NOT_SIMULATED)
