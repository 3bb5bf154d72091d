"""Runs commands on the nodes and the workstation of a `World`, in its virtual time."""

import shlex
from contextlib import closing

from core.terminal.workstation.shell_result import ShellResult
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.world import World


def on_workstation(world: World, line: str, stdin: str = "") -> ShellResult:
    """Run a line of bash with kubectl and ssh. Virtual time passes while it waits, and each call has a new home."""
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        return shell.run(line, stdin)


def on_node(world: World, node: str, line: str, stdin: str = "") -> ShellResult:
    """Run a line of bash as root on a node. Return `(output, status)`; the output includes standard error."""
    return on_workstation(world, f"ssh {node} {shlex.quote(line)}", stdin)
