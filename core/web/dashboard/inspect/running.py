"""Reads the files and processes of one container from its node's disk, without changing them."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import observe
from core.lib.kube.objects import Obj
from core.lib.language import tr, translate_noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task
from core.linux.programs.accounts import Accounts, parse_accounts

PROCESSES_SHOWN = 50
COMMAND_MAX = 200  # characters


class Observed(NamedTuple):
    """A container as of now. `files` are read as root."""

    pod: Obj
    record: Container
    task: Task
    files: FileSystem
    accounts: Accounts


class ProcessRow(NamedTuple):
    """A process, as `ps` lists it."""

    pid: int
    user: str
    command: str


class PortRow(NamedTuple):
    """A listening socket, and the process that owns it."""

    protocol: str
    address: str
    pid: int


def observed(view: ClusterView, namespace: str, pod_name: str, name: str) -> Observed:
    """Return the newest container with this name that was started, even if it has ended. Raises NothingThere."""
    key, pod = f"{namespace}/{pod_name}", view.find("pods", namespace, pod_name)
    node = pod["spec"].get("nodeName", "")
    for part in view.parts.values():
        # The processes would reveal whether a hidden machine has power.
        if part.node == node and part.kind == "node" and part.hidden_reason:
            raise NothingThere(tr("this component is {hidden}", hidden=translate_noted(part.hidden_reason)))
    if node:
        disk = view.disk(node)
        tasks, copy = observe(disk, view.volumes(disk), key, view.now)
        started = (each for each in copy.containers.of_pod(key) if each.name == name and each.task is not None)
        if (record := max(started, key=lambda each: (each.started_at or 0, each.attempt), default=None)) is not None:
            task = tasks.task_of(copy, record)
            files = FileSystem(task.overlay)
            accounts = parse_accounts(_content(files, "/etc/passwd"), _content(files, "/etc/group"))
            return Observed(pod, record, task, files, accounts)
    raise NothingThere(tr("container {name!r} of Pod {pod} has not started, or does not exist", name=name, pod=key))


def activity(view: ClusterView, namespace: str, pod_name: str, name: str) -> dict[str, object]:
    """Return the rows of a container's processes and listening ports, or nothing if they cannot be shown."""
    try:
        found = observed(view, namespace, pod_name, name)
    except NothingThere:
        return {}
    state, rule = found.task.state, view.secret_filter
    processes = [each for each in state.processes if not each.hidden and each.status is None]
    return {
        "processes": [_process_row(view, found, each) for each in processes[:PROCESSES_SHOWN]],
        "more_processes": max(0, len(processes) - PROCESSES_SHOWN),
        "ports": [
            PortRow(each.protocol, view.secrets.masked(found.pod, each.local) if rule else each.local, each.pid)
            for each in state.listeners
        ],
    }


def _process_row(view: ClusterView, found: Observed, process: Process) -> ProcessRow:
    """A read-only visitor gets no arguments, because those of `kubectl exec` can hold any password."""
    user, rule = shown(found.accounts.user_name(process.uid)), view.secret_filter
    if rule is None:
        return ProcessRow(process.pid, user, _command(process.argv))
    user = user if rule.output(found.pod, user) == user else str(process.uid)
    return ProcessRow(process.pid, user, rule.output(found.pod, _command(process.argv[:1])))


def shown(data: str) -> str:
    """Return a name from a container as text, with `?` for each character that is not printable, as `ls` does."""
    return "".join(character if character.isprintable() else "?" for character in to_text(data))


def _command(argv: list[str]) -> str:
    line = " ".join(argv).replace("\n", " ")
    return shown(line[:COMMAND_MAX]) + "…" * (len(line) > COMMAND_MAX)


def _content(files: FileSystem, path: str) -> str:
    try:
        return files.find(path)[1].data
    except SystemCallError:
        return ""
