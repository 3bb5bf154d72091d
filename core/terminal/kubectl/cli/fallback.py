"""Shares the sandboxes between commands, and lets the built-in kubectl run a command that the real one cannot."""

from collections.abc import Awaitable, Callable

from core.terminal.kubectl.cli import sandbox
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.verbs.table import check_supported, find_command
from core.terminal.kubectl.errors import Refused

NEWER_FLAGS = {"autoscale": ("cpu", "memory")}
"""Flags that kubectl 1.32 and 1.33 lack, by verb."""


async def real_or_built_in[T](real: Awaitable[T], built_in: Callable[[], Awaitable[T]]) -> T:
    """Return the result of `real`, or that of `built_in` if no sandbox is free. Raises NoFreeSandbox if neither runs."""
    try:
        return await real
    except sandbox.NoFreeSandbox as refusal:
        try:
            return await built_in()
        except Refused:  # its advice to install kubectl would be wrong
            raise refusal from None


def sandboxes_to_keep_free(command: Command) -> int:
    """A watch leaves a third of the sandboxes to other commands. A command that is built in leaves another third."""
    thirds = is_watch(command) + _is_fully_built_in(command)
    return thirds * (sandbox.RUNNING_MAX // 3)


def is_watch(command: Command) -> bool:
    """Return whether a command only follows changes, which it may do for an hour."""
    name, _ = find_command(command)
    return name in ("wait", "rollout status") or any(map(command.has, ("watch", "watch-only", "follow")))


def needs_newer_kubectl(command: Command) -> bool:
    """Return whether the server's kubectl may be too old for a command that the built-in one can run."""
    has_newer_flag = any(flag in command.flags for flag in NEWER_FLAGS.get(command.verb, ()))
    prints_kyaml = command.value("output") == "kyaml"  # kubectl refuses it before 1.35
    return (has_newer_flag or prints_kyaml) and _is_supported(command)


def _is_fully_built_in(command: Command) -> bool:
    """The built-in kubectl supports only a part of Go templates and of `--raw`."""
    is_partial = command.has("raw") or command.has("template") or "template" in command.value("output")
    return _is_supported(command) and not is_partial


def _is_supported(command: Command) -> bool:
    """Return whether the built-in kubectl has the verb and the flags of a command."""
    try:
        check_supported(command)
    except Refused:
        return False
    return True
