"""Package managers, which say why they do not work and what to use instead."""

from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.programs.assumptions import report
from core.linux.programs.languages import DESCRIBE_INSTEAD, is_language_tool


def package_manager(system: System) -> None:
    """Refuse to install anything."""
    advice = DESCRIBE_INSTEAD if is_language_tool(system.name) else "use an image that has apt or apk"
    _refuse(system, f"{system.name} is not simulated: {advice}")


def _refuse(system: System, message: str) -> NoReturn:
    report(system, message)
    system.exit(NOT_SIMULATED)
