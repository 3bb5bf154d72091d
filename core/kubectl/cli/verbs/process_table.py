"""The built-in verbs that use the workstation's terminal, files or ports. They run even if the server has a kubectl."""

from collections.abc import Awaitable, Callable

from core.kubectl.cli.grammar import Command
from core.kubectl.cli.invocation import Invocation
from core.kubectl.process import Process

ProcessVerb = Callable[[Process, Invocation], Awaitable[int]]
"""Returns the exit status. It must honor or refuse every flag that the allowlist has for it."""

PROCESS_VERBS: dict[str, ProcessVerb] = {}


def process_verb(command: Command) -> ProcessVerb | None:
    """Return the implementation of a command that needs the `Process`, or None."""
    return PROCESS_VERBS.get(command.verb)
