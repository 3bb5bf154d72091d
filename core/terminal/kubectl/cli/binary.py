"""Runs the server's real kubectl in a sandbox, with copies of the files that `inputs.py` has read."""

from functools import partial

from django.conf import settings

from core.lib.kube.errors import ApiError, NotConnected
from core.terminal.kubectl.cli.addon_hints import print_hints
from core.terminal.kubectl.cli.allowlist import PATH_FLAGS
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.sandbox import Sandbox, open_sandbox
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import compute, in_thread

__all__ = ["Sandbox", "run"]


async def run(process: Process, command: Command, *, is_delayed: bool = False, keep_free: int = 0) -> int:
    """Return the exit status of kubectl. Raises Refused."""
    async with open_sandbox(
        process, command.default_namespace, command.credentials, is_delayed=is_delayed, keep_free=keep_free
    ) as sandbox:
        staged = await compute(partial(stage, sandbox, command))
        status = await sandbox.run([settings.KUBECTL, *staged.words], process.write, process.write_error)
    if status:
        await print_hints(process, command)
    return status


async def can_connect(process: Process, command: Command) -> bool:
    """Return False if the simulated connection would fail, which the real kubectl could report only as status 503."""
    try:
        if process.cluster.is_kubeadm and needs_server(command):
            await in_thread(partial(Client.of, process.cluster, process.login))
    except ApiError as error:
        return not isinstance(error, NotConnected)
    return True


async def is_overloaded(process: Process) -> bool:
    """Return whether requests wait in the queue of the cluster's API server."""
    if not process.cluster.is_kubeadm:
        return False
    try:
        client = await in_thread(partial(Client.of, process.cluster, process.login))
    except ApiError:
        return False
    return client.entry.queue_wait > 0


def needs_server(command: Command) -> bool:
    """Return whether a command sends a request."""
    return not any(map(command.has, ("help", "client", "local"))) and command.value("dry-run") != "client"


def stage(sandbox: Sandbox, command: Command) -> Command:
    """Copy a command's files into the sandbox, and return the command with only the paths of those copies."""
    paths: dict[str, list[str]] = {flag: [] for flag in PATH_FLAGS}
    paths["filename"] = [sandbox.stage(path, text.encode()) for path, text in command.manifests]
    for key, content in command.data:
        flag = {"tls.crt": "cert", "tls.key": "key"}.get(key, "")
        if flag in command.flags:
            paths[flag] = [sandbox.stage(command.value(flag), content)]
        else:
            paths["from-file"].append(f"{key}={sandbox.stage(key, content)}")
    if command.verb == "diff" and settings.DIFF:  # kubectl runs it on two directories of its own
        (sandbox.home / "programs" / "diff").symlink_to(settings.DIFF)
    return command.with_flags(paths)
