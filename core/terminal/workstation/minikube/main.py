"""The `minikube` program, and the table of its subcommands."""

from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple

from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.nodes import address_of, status_of
from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr
from core.linux.network.addresses import MINIKUBE_ADDRESS
from core.linux.programs.shell.flavors import names
from core.models import Component
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.main import kubectl
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.threads import in_thread
from core.terminal.workstation.docker.local_clusters import docker_env, minikube_image
from core.terminal.workstation.minikube.addons import addons, tunnel
from core.terminal.workstation.minikube.arguments import parse
from core.terminal.workstation.minikube.services import service
from core.terminal.workstation.process import ClientProcess
from core.terminal.workstation.ssh.client import ssh

OTHER_COMMANDS = names(
    "cache completion config cp dashboard delete license logs mount options pause podman-env profile "
    "ssh-host ssh-key stop unpause update-check update-context"
)
UNKNOWN = 'Error: unknown command "{name}" for "minikube"\nRun \'minikube --help\' for usage.'
NOT_SIMULATED = marked("minikube {name} is not simulated; use this page to view and manage the cluster")
ALREADY_RUNNING = marked("your cluster is already running, and kubectl is set up for it. Try: kubectl get nodes")
NO_EFFECT = marked("these options have no effect: {options}")


class Subcommand(NamedTuple):
    """`run` gets the words after the subcommand's name. It returns the exit status, or raises Failed or Refused."""

    run: Callable[[ClientProcess, Sequence[str]], Awaitable[int]]
    summary: str


async def minikube(process: ClientProcess) -> int:
    """Return the exit status."""
    return await report_failure(process, _run(process), "cluster-viz: ")


async def _run(process: ClientProcess) -> int:
    names_default_profile = list(process.args[:2]) == ["-p", "minikube"]
    name, *args = process.args[2 if names_default_profile else 0 :] or ["help"]
    if name in ("help", "--help", "-h") or args in (["--help"], ["-h"]):
        lines = "".join(f"  {word:<12}{each.summary}\n" for word, each in sorted(SUBCOMMANDS.items()))
        await process.write(f"Usage: minikube COMMAND\n\ncluster-viz simulates these commands:\n{lines}".encode())
        return 0
    if name in SUBCOMMANDS:
        return await SUBCOMMANDS[name].run(process, args)
    if name in OTHER_COMMANDS or name.startswith("-"):
        raise Refused(tr(NOT_SIMULATED, name=name))
    raise Failed(UNKNOWN.format(name=name))


async def _ip(process: ClientProcess, args: Sequence[str]) -> int:
    parse("ip", args)
    await process.write(f"{MINIKUBE_ADDRESS}\n".encode())
    return 0


async def _kubectl(process: ClientProcess, args: Sequence[str]) -> int:
    words = list(args)
    if "--" in words:
        words.remove("--")
    process.args = words
    return await kubectl(process)


async def _node(process: ClientProcess, args: Sequence[str]) -> int:
    if list(args) != ["list"]:
        raise Refused(tr(NOT_SIMULATED, name=" ".join(["node", *args])))
    for node in await _nodes(process):
        await process.write(f"{key_of(node).name}\t{address_of(node)}\n".encode())
    return 0


async def _ssh(process: ClientProcess, args: Sequence[str]) -> int:
    command = parse("ssh", args)
    machines = Component.objects.filter(cluster=process.cluster, kind="node").order_by("pk")
    nodes = await in_thread(lambda: list(machines.values_list("node", flat=True)))
    preferred = ("minikube", "worker-1", *nodes)
    default = next((name for name in preferred if name in nodes and not is_control_plane(name)), "worker-1")
    process.args = [command.value("node", default), *command.names, *command.rest]
    return await ssh(process)


async def start(process: ClientProcess, args: Sequence[str]) -> int:
    """Report that the cluster runs, and which options are ignored."""
    await process.write_error(f"cluster-viz: {tr(ALREADY_RUNNING)}\n".encode())
    if args:
        await process.write_error(f"cluster-viz: {tr(NO_EFFECT, options=' '.join(args))}\n".encode())
    return 0


async def _status(process: ClientProcess, args: Sequence[str]) -> int:
    parse("status", args)
    nodes = "".join(f"\n{key_of(node).name}\nstatus: {status_of(node)}\n" for node in await _nodes(process))
    await process.write(f"{process.cluster.name}\napiserver: Running\n{nodes}".encode())
    return 0


async def _version(process: ClientProcess, args: Sequence[str]) -> int:
    parse("version", args)
    await process.write(b"minikube version: v1.36.0 (simulated by cluster-viz)\n")
    return 0


async def _nodes(process: ClientProcess) -> list[Obj]:
    listed = await in_thread(lambda: Client.of(process.cluster, process.login).ask("list", "nodes"))
    return list(listed["items"])


SUBCOMMANDS: dict[str, Subcommand] = {
    "addons": Subcommand(addons, "List the add-ons, or check for one: list, enable NAME"),
    "docker-env": Subcommand(docker_env, "Print the variable that makes docker build for the nodes: [-u]"),
    "image": Subcommand(minikube_image, "Bring images to the nodes: load IMAGE, build -t NAME PATH, ls"),
    "ip": Subcommand(_ip, "Print an address that reaches node ports and Ingresses"),
    "kubectl": Subcommand(_kubectl, "Run kubectl: -- ARGUMENTS"),
    "node": Subcommand(_node, "List the nodes: list"),
    "service": Subcommand(service, "Print the URLs of Services: NAME [-n NAMESPACE] [--url] [--https], --all, list"),
    "ssh": Subcommand(_ssh, "Log in to a worker, or to NODE: [-n NODE] [-- COMMAND]"),
    "start": Subcommand(start, "Do nothing, because the cluster is already running"),
    "status": Subcommand(_status, "Print the state of the API server and the nodes"),
    "tunnel": Subcommand(tunnel, "Wait; the workstation reaches load balancers without a tunnel"),
    "version": Subcommand(_version, "Print the version"),
}
