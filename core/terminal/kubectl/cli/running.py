"""What kubectl and Helm share as programs: time limits, and failures as a message and an exit status."""

import asyncio
from collections.abc import Awaitable

from core.lib.kube.errors import ApiError
from core.lib.language import marked, tr
from core.simulator.processes import load_monitor
from core.terminal.kubectl.cli.invocation import Failed, error_text
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.process import Process

SECONDS = 60.0  # that a command may take
WAITING_SECONDS = 3600.0  # that a command may take if it waits for the cluster or for the user
TIMED_OUT = 124  # the exit status of timeout(1)

COMPLETION = marked("# Completion is built into this terminal: press Tab.\n")
TOO_LONG = marked("\n[stopped: time limit exceeded]\n")
OVERLOADED = marked("[the server is over capacity; this is not a fault in the cluster]")


async def within[T](seconds: float, work: Awaitable[T]) -> T:
    """Return the result of `work`. Raises Failed if it takes too long."""
    try:
        async with asyncio.timeout(seconds):
            return await work
    except TimeoutError:
        message = tr(TOO_LONG) + (tr(OVERLOADED) if load_monitor.overloaded.is_set() else "")
        raise Failed(message.removesuffix("\n"), TIMED_OUT) from None


async def report_failure(process: Process, work: Awaitable[int], prefix: str = "error: ") -> int:
    """Return the exit status of `work`, and print its failure to standard error with the program's prefix."""
    try:
        return await work
    except (Refused, Failed, ApiError) as error:
        if message := error_text(error):
            message = prefix + message.removeprefix("error: ") if message.startswith("error: ") else message
            await process.write_error(f"{message}\n".encode(errors="replace"))
        return error.status if isinstance(error, Failed) else 1
