"""The programs that only the workstation has. Each is a coroutine that acts as a process (`process.py`)."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from core.lib.language import marked, tr
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.errors import SIGNALED, Signal
from core.linux.kernel.scheduler import INTERNAL_ERROR
from core.linux.programs.manual import help_text
from core.models.refusals import refusal
from core.terminal.kubectl.cli.main import builtin_kubectl, kubectl
from core.terminal.kubectl.helm import helm
from core.terminal.workstation import history
from core.terminal.workstation.cluster_tools import cluster_tool
from core.terminal.workstation.docker.main import docker
from core.terminal.workstation.download import download
from core.terminal.workstation.editor import edit
from core.terminal.workstation.git.main import git
from core.terminal.workstation.kubectx import kubectx, kubens
from core.terminal.workstation.limits import (
    CLIENT_WAIT_SECONDS,
    CLIENTS_MAX,
    CLIENTS_PER_SECOND,
    HOME_BYTES,
    HOME_FILES,
)
from core.terminal.workstation.minikube.main import minikube
from core.terminal.workstation.pager import page
from core.terminal.workstation.process import ClientProcess, Program
from core.terminal.workstation.ssh.client import ssh
from core.terminal.workstation.ssh.kubectl import node_kubectl
from core.terminal.workstation.ssh.scp import scp
from core.terminal.workstation.ssh.session import FOR_CONTAINERS

logger = logging.getLogger(__name__)

NOT_FOUND = 127
TOO_MANY_CLIENTS = marked("a workstation can run kubectl and helm {count} times at once; end one with Ctrl-C or kill")
FILES_HELP = marked("Drop files here to upload them, and save them with download PATH. git clones a course kit.")
HELP = marked("""This is a simulated bash on a workstation outside the cluster.
  kubectl, k, helm   work with the cluster
  docker, podman     build, try and push images
  ssh, scp           log in to a node, and copy files
  nano, vi           edit a file in the page's editor
  curl, wget, nc     reach node ports, load balancers and Ingresses
  grep, jq, watch    and other common tools work with pipes and redirection
Your home directory, with ~/.bashrc, is kept. It holds {size} MiB in {count} files.
Tab completes, the arrow keys recall commands, and Ctrl-C ends a command.
""")
ON_CONTROL_PLANE = marked(
    "this tool is on the nodes of a cluster with the kubeadm layout. To log in, use: ssh control-plane-1"
)
ON_NODE = marked("this tool is on the nodes. To log in to one, use: ssh NODE")
NO_TMUX = marked("this terminal has tabs instead. To open another shell, click New tab.")


async def run_client(process: Program) -> None:
    """Run a program, and end its process with the exit status."""
    main = (PROGRAMS if isinstance(process, ClientProcess) else FOR_NODES).get(process.name, _unknown)
    if process.name in ("ssh", "scp", "vi", "vim", "nano", "history") and list(process.args) == ["--help"]:
        main = _usage
    try:
        status = await main(process)
    except BrokenPipeError:
        status = SIGNALED + Signal.PIPE
    except OSError as error:
        await process.write_error(f"{process.name}: {error.strerror or error}\n".encode())
        status = 1
    except Exception as error:
        if process.host.runner.is_stopped:
            return
        if why := refusal(error):
            await process.write_error(f"cluster-viz: {process.name}: {tr(why)}\n".encode())
            await process.exit(1)
            return
        logger.exception("The workstation's program %s failed", process.name)
        await process.write_error(f"cluster-viz: {process.name}: internal error of the simulator\n".encode())
        status = INTERNAL_ERROR
    await process.exit(status)


def is_simulated(name: str) -> bool:
    """Return whether one of PROGRAMS does more than say what to use instead."""
    program = PROGRAMS[name]
    return not (isinstance(program, partial) and program.func is _explain)


async def _limited(main: Callable[[Any], Awaitable[int]], process: Program) -> int:
    """Run a program that costs the server memory and processor time outside the workstation's slices."""
    host = process.host
    try:
        async with asyncio.timeout(CLIENT_WAIT_SECONDS):
            await host.slots.acquire()
    except TimeoutError:
        await process.write_error(f"cluster-viz: {tr(TOO_MANY_CLIENTS, count=CLIENTS_MAX)}\n".encode())
        return 1
    try:
        return await _paced(main, process)
    finally:
        host.slots.release()


async def _paced(main: Callable[[Any], Awaitable[int]], process: Program) -> int:
    """Run a program that a loop must not start at full speed."""
    await asyncio.sleep(process.host.starts.take(1, CLIENTS_PER_SECOND))
    return await main(process)


async def _builtin(process: ClientProcess) -> int:
    """Run `builtin kubectl`. The shell itself runs its own builtins."""
    if not process.args:
        return 0
    name, *process.args = process.args
    if name in ("kubectl", "k"):
        return await _limited(builtin_kubectl, process)
    await process.write_error(f"bash: builtin: {name}: not a shell builtin\n".encode())
    return 1


async def _complete(process: ClientProcess) -> int:
    """Accept the line with which tutorials turn on completion for an alias of kubectl. It is always on."""
    if {"__start_kubectl", "__start_helm"}.isdisjoint(process.args):
        await process.write_error(b"cluster-viz: programmable completion is not simulated\n")
        return NOT_SIMULATED
    return 0


async def _help(process: ClientProcess) -> int:
    await process.write(tr(HELP, size=HOME_BYTES >> 20, count=HOME_FILES).encode())
    await process.write(f"{tr(FILES_HELP)}\n".encode())
    return 0


async def _usage(process: Program) -> int:
    await process.write(help_text(process.name).encode())
    return 0


async def _history(process: Program) -> int:
    tty, runner = process.attachment.tty, process.host.runner
    match process.args:
        case ["-c"]:
            if not process.node:
                await process.write_file(history.PATH, b"")
            await runner.call(partial(tty.forget_history, process.node))
            return 0
        case []:
            count = history.COMMANDS_MAX
        case [number] if number.isascii() and number.isdecimal():
            count = int(number[:9])
        case _:
            await process.write_error(b"history: usage: history [-c] [n]\n")
            return 2
    commands = await runner.call(partial(tty.history_of, process.node))
    lines = [f"{number:5}  {command}\n" for number, command in enumerate(commands, 1)]
    await process.write("".join(lines[max(len(lines) - count, 0) :]).encode())
    return 0


async def _unknown(process: Program) -> int:
    """A node forwards a program by the name under which it was started."""
    await process.write_error(f"cluster-viz: {process.name} does not work under this name\n".encode())
    return NOT_SIMULATED


async def _explain(message: str, process: ClientProcess) -> int:
    await process.write_error(f"{process.name}: {tr(message)}\n".encode())
    return NOT_FOUND


PROGRAMS: dict[str, Callable[[Any], Awaitable[int]]] = {
    **dict.fromkeys(("kubectl", "k"), partial(_limited, kubectl)),
    "helm": partial(_limited, helm),
    "download": partial(_limited, download),
    "git": partial(_paced, git),
    **dict.fromkeys(("vi", "vim", "nano"), edit),
    **dict.fromkeys(("less", "more"), page),
    "builtin": _builtin,
    "complete": _complete,
    "help": _help,
    "history": _history,
    **dict.fromkeys(("docker", "podman"), partial(_limited, docker)),
    **dict.fromkeys(("etcdctl", "etcdutl", "kubeadm"), partial(_explain, ON_CONTROL_PLANE)),
    **dict.fromkeys(("crictl", "journalctl", "systemctl", "lsmod", "modprobe", "swapoff"), partial(_explain, ON_NODE)),
    "ssh": partial(_paced, ssh),
    "scp": partial(_paced, scp),
    **dict.fromkeys(("tmux", "screen"), partial(_explain, NO_TMUX)),
    "kubectx": partial(_limited, kubectx),
    "kubens": partial(_limited, kubens),
    "minikube": partial(_limited, minikube),
    **dict.fromkeys(("kind", "k3d"), partial(_limited, cluster_tool)),
}
FOR_NODES: dict[str, Callable[[Any], Awaitable[int]]] = {
    **dict.fromkeys(("kubectl", "k"), partial(_limited, node_kubectl)),
    **{name: PROGRAMS[name] for name in (*FOR_CONTAINERS, "ssh", "scp")},
}
"""The programs that a process on a node can have its ssh client run."""
