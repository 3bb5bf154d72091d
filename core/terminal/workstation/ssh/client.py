"""ssh: runs a command or a shell on a node of the cluster, as root."""

import getopt
from typing import NamedTuple

from core.lib.kube.streams import Login
from core.terminal.workstation.process import Program
from core.terminal.workstation.ssh.session import Session, SshError, connect

FAILED = 255
USER = "root"
USAGE = "usage: ssh [-nqTt] [-i identity_file] [-l login_name] [-o option] [-p port] destination [command]"
NO_TERMINAL = b"Pseudo-terminal will not be allocated because stdin is not a terminal.\n"
DENIED = "{user}@{node}: Permission denied (publickey).\ncluster-viz: log in as root, with: ssh {node}"
HARMLESS_OPTIONS = ("stricthostkeychecking", "userknownhostsfile", "loglevel", "batchmode", "connecttimeout")
"""The values of `-o` that change nothing here, because a node asks no question and responds at once."""


class Arguments(NamedTuple):
    """`flags` has the letters of the options that take no value."""

    flags: str
    user: str
    port: str
    operands: list[str]


async def ssh(process: Program) -> int:
    """Return the exit status of the remote command."""
    try:
        arguments = parse_arguments(list(process.args), "nqTti:l:o:p:", "p", USAGE)
        destination, *rest = arguments.operands
        arguments = parse_arguments(rest, "nqTti:l:o:p:", "p", USAGE, arguments)
        node, line, flags = node_of(destination, arguments), " ".join(arguments.operands), arguments.flags
        tty = "T" not in flags and ("t" in flags or not line)
        if tty and not process.is_stdin_terminal and "q" not in flags:
            await process.write_error(NO_TERMINAL)
        login = Login(node, line, "n" not in flags, tty and process.is_stdin_terminal, process.node)
        status = await Session(process, login, await connect(process, login)).run()
    except SshError as error:
        await process.write_error(f"{error}\n".encode())
        return FAILED
    if login.tty and "q" not in flags:
        await process.write_error(f"Connection to {node} closed.\n".encode())
    return status


def parse_arguments(
    words: list[str], letters: str, port: str, usage: str, before: Arguments | None = None
) -> Arguments:
    """Parse the options of ssh or scp, which add to those `before` the destination. Raises SshError."""
    try:
        options, operands = getopt.getopt(words, letters)
    except getopt.GetoptError as error:
        raise SshError(f"cluster-viz: the option -{error.opt} is not simulated, or lacks its value\n{usage}") from None
    if not operands and before is None:
        raise SshError(usage)
    for option, value in options:
        if option == "-o" and not value.lower().startswith(HARMLESS_OPTIONS):
            raise SshError(f"cluster-viz: the option -o {value} is not simulated")
    values, before = dict(options), before or Arguments("", USER, "22", [])
    flags = before.flags + "".join(option[1] for option, value in options if not value)
    return Arguments(flags, values.get("-l", before.user), values.get(f"-{port}", before.port), operands)


def node_of(destination: str, arguments: Arguments) -> str:
    """Return the host of `[USER@]HOST`. Raises SshError."""
    user, _, node = destination.rpartition("@")
    if arguments.port != "22":
        raise SshError(f"ssh: connect to host {node} port {arguments.port}: Connection refused")
    if (user := user or arguments.user) != USER:
        raise SshError(DENIED.format(user=user, node=node))
    return node
