"""Tab completion: commands, paths, and the words of kubectl."""

from collections.abc import Sequence
from contextlib import suppress

from core.lib.kube.errors import ApiError
from core.linux.kernel.encoding import to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.registry import PROGRAMS
from core.linux.programs.shell import completion
from core.linux.programs.shell.completion import escaped
from core.models import Cluster
from core.terminal.kubectl.cli.completion import Completion, complete
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import FILES_MAX, Kubeconfig, merge_kubeconfigs, parse_kubeconfig
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.threads import in_thread
from core.terminal.workstation.image import CLIENT, HOME
from core.terminal.workstation.tty import Tty

NOT_COMPLETED = f"{CLIENT}kubeadm"  # it only points to the nodes, and `kube` must complete to kubectl


def in_shell(tty: Tty, line: str) -> list[str] | str:
    """Complete a command or a path. For an argument of kubectl, return the command for `in_cluster` instead."""
    return completion.complete(line, tty.shell, tty.files, HOME, _works)


def kubeconfig_texts(tty: Tty) -> list[str]:
    """Return the contents of the files in `$KUBECONFIG`, or else of `~/.kube/config`."""
    listed = str(tty.shell.state.get("variables", {}).get("KUBECONFIG") or f"{HOME}/.kube/config")
    texts = []
    for path in listed.split(":")[:FILES_MAX]:
        with suppress(SystemCallError):
            texts.append(to_text(tty.files.find(path)[1].data))
    return texts


async def in_cluster(cluster: Cluster, login: str, command: str, kubeconfigs: Sequence[str] = ()) -> Completion:
    """Complete an argument of kubectl. There is none while the API server is down."""
    try:
        start, words = await in_thread(lambda: complete(Client.of(cluster, login), command, _merge(kubeconfigs)))
    except ApiError:
        return Completion(0, [])
    return Completion(start, [escaped(word) for word in words if word.isprintable()])  # a Role can have any name


def _merge(texts: Sequence[str]) -> Kubeconfig | None:
    try:
        return merge_kubeconfigs([parse_kubeconfig("", text) for text in texts]) if texts else None
    except Failed:
        return None


def _works(program: str) -> bool:
    return program in PROGRAMS or (program.startswith(CLIENT) and program != NOT_COMPLETED)
