"""kubectl on a node: the built-in kubectl, as the user of a kubeconfig among the node's files."""

import json
from functools import partial

from core.lib.kube.requests import User
from core.lib.language import marked, tr
from core.terminal.kubectl.cli import builtin, main
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.contexts import REFUSED, select
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import listed_paths, load_kubeconfig
from core.terminal.kubectl.cli.running import report_failure, within
from core.terminal.kubectl.cli.secret_attempts import Attempt
from core.terminal.kubectl.credentials import Credentials
from core.terminal.workstation.process import Program

NO_KUBECONFIG = marked(
    "{path} does not exist. Name a kubeconfig with --kubeconfig or KUBECONFIG, or run kubectl on the workstation."
)


async def node_kubectl(process: Program, backend: builtin.Backend | None = None) -> int:
    """Return the exit status."""
    return await report_failure(process, Attempt(process).run(partial(_run, process, backend)))


async def _run(process: Program, backend: builtin.Backend | None, attempt: Attempt) -> int:
    command, files = parse_command(process.args), Files(process)
    if not command.verb or command.has("help") or command.verb in ("completion", "kustomize"):
        return await main.builtin_kubectl(process)
    if command.verb == "version" and command.has("client"):
        return await builtin.run(process, command, backend)
    if command.verb == "config":
        return await main.run_local(files, command, is_built_in=True)
    await _require_kubeconfig(files, command)
    command, credentials = await select(files, await load_kubeconfig(files, command.value("kubeconfig")), command)
    user = await _authenticate(process, credentials)
    command = await main.resolve_files(files, command)
    await attempt.resolved(command)
    return await within(main.time_limit(command), builtin.run(process, command, backend, user))


async def _require_kubeconfig(files: Files, command: Command) -> None:
    path, *others = listed_paths(files, command.value("kubeconfig"))
    if others or "server" in command.flags or await files.exists(path):
        return
    if command.value("kubeconfig"):
        raise Failed(f"error: stat {command.value('kubeconfig')}: no such file or directory")
    raise Failed(f"{REFUSED.format(address='localhost:8080')}\ncluster-viz: {tr(NO_KUBECONFIG, path=path)}")


async def _authenticate(process: Program, credentials: Credentials) -> User:
    match await process.perform("authenticate", json.dumps(credentials)):
        case {"name": name, "groups": groups}:
            return User(name, tuple(groups))
        case {"unreachable": why} if why.endswith("connection refused"):
            raise Failed(REFUSED.format(address=credentials.server.rpartition("://")[2].partition("/")[0]))
        case {"unreachable": why}:
            raise Failed(f"Unable to connect to the server: {why}")
        case failure:
            raise Failed(failure["error"])
