"""The client programs of a script's workstation. Import this on first use, because it would delay the start."""

from contextlib import suppress

from core.terminal.kubectl.cli import builtin, main
from core.terminal.kubectl.cli.grammar import Command, parse_command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.workstation.docker.main import docker
from core.terminal.workstation.editor import NO_EDITOR
from core.terminal.workstation.process import ClientProcess, Program
from core.terminal.workstation.script_shell import CLIENTS
from core.terminal.workstation.ssh.client import ssh
from core.terminal.workstation.ssh.kubectl import node_kubectl
from core.terminal.workstation.ssh.scp import scp


async def run_client(process: Program, backend: builtin.Backend, kubectl_commands: list[Command]) -> None:
    """Run a program, and end its process with the exit status. Add what kubectl runs to `kubectl_commands`."""

    async def run() -> int:
        if process.name in ("ssh", "scp"):
            return await (ssh if process.name == "ssh" else scp)(process)
        if process.name in ("docker", "podman") and isinstance(process, ClientProcess):
            return await docker(process)
        if process.name not in CLIENTS:
            raise Failed(NO_EDITOR)
        if process.node:
            return await node_kubectl(process, backend)
        command = parse_command(process.args)
        if not command.verb or command.verb in main.LOCAL:
            return await main.builtin_kubectl(process)
        command = await main.resolve(process, command)
        kubectl_commands.append(command)
        return await builtin.run(process, command, backend)

    status = 1
    try:
        with suppress(BrokenPipeError):
            status = await report_failure(process, run())
    finally:
        await process.exit(status)
