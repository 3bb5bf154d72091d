"""The `helm` program of the workstation: parses the arguments, and runs the server's Helm in a sandbox."""

import re
from collections.abc import Sequence
from dataclasses import replace

from django.conf import settings

from core.lib.instance.paths import COMMAND
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.binary import is_overloaded
from core.terminal.kubectl.cli.contexts import with_context
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.running import COMPLETION, SECONDS, WAITING_SECONDS, report_failure, within
from core.terminal.kubectl.cli.sandbox import BaseSandbox, open_sandbox
from core.terminal.kubectl.helm.allowlist import ALIASES, BARE, HELM, PARTS, VERBS
from core.terminal.kubectl.helm.charts import BAD_NAME, NAME
from core.terminal.kubectl.helm.connection import NEED_SERVER, check_connection
from core.terminal.kubectl.helm.dependencies import dependency, pull
from core.terminal.kubectl.helm.repositories import repo, search
from core.terminal.kubectl.helm.staging import Staging
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.trials import HELM_VERSION_MIN

NOT_FOUND = 127  # the exit status of a shell for a missing program
WAITING = ("install", "upgrade", "rollback", "test", "uninstall")
BUILT_IN = {"repo": repo, "search": search, "pull": pull, "dependency": dependency}
"""The verbs with which the real Helm would use the network."""

NO_HELM = marked(
    "helm: command not found. This server has no Helm: its administrator can run `{command} install_clients`, "
    "or set CLUSTER_VIZ_HELM."
)
TOO_OLD = marked("the terminal requires Helm {version} or later on the server")
NO_DASHES = marked("helm does not support -- in this terminal")
HELP = marked("""Helm works here on the charts in your home directory and in the course kit, without plugins. Commands:

{verbs}

Start with `helm create demo` and `helm install demo ./demo`.
""")

_supported: set[str] = set()
"""The programs whose version was checked."""


async def helm(process: Process) -> int:
    """Run a command with the server's Helm."""
    return await report_failure(process, run(process), prefix="Error: ")


async def run(process: Process) -> int:
    """Return the exit status. Raises Failed, Refused."""
    if "clients" not in settings.FEATURES:
        raise Failed(tr("helm: command not found. Helm needs an installation of cluster-viz."), NOT_FOUND)
    if not settings.HELM:
        raise Failed(tr(NO_HELM, command=COMMAND), NOT_FOUND)
    command = parse_helm(process.args)
    if command.verb in ("", "completion"):
        await process.write((tr(COMPLETION) if command.verb else tr(HELP, verbs=", ".join(VERBS))).encode())
        return 0
    files = Files(process)
    if command.verb in BUILT_IN and not command.has("help"):
        await process.write((await BUILT_IN[command.verb](files, command)).encode())
        return 0
    command = await with_context(files, command, "kube-context")
    await check_connection(process, command)
    is_delayed = command.verb in NEED_SERVER and await is_overloaded(process)
    async with open_sandbox(process, command.default_namespace, command.credentials, is_delayed=is_delayed) as sandbox:
        await within(SECONDS, check_version(sandbox))
        staging = Staging(files, sandbox)
        arguments = [settings.HELM, *words_of(await staging.stage(command))]
        seconds = WAITING_SECONDS if is_delayed or command.verb in WAITING else SECONDS
        status = await within(seconds, sandbox.run(arguments, process.write, process.write_error))
        if status == 0:
            await staging.copy_back()
        return status


def parse_helm(args: Sequence[str]) -> Command:
    """Parse the words after `helm`. Raises Refused."""
    command = HELM.parse([*args[1:], "--help"] if args[:1] and args[0] == "help" else args)
    command = replace(command, verb=ALIASES.get(command.verb, command.verb))
    if command.rest:
        raise Refused(tr(NO_DASHES))
    if command.verb in PARTS:
        HELM.check_subcommand(command, PARTS[command.verb])
    if command.verb == "package" and "version" in command.flags and not NAME.fullmatch(command.value("version")):
        raise Refused(tr(BAD_NAME, path="--version", field="version"))
    if command.has("help"):
        return Command(command.verb, command.names[: command.verb in PARTS], {"help": ("true",)})
    return command


def words_of(command: Command) -> list[str]:
    """Return the arguments for Helm."""
    bare = {f"--{flag}={BARE}": f"--{flag}" for flag in ("dry-run", "wait")}
    return [bare.get(word, word) for word in command.words]


async def check_version(sandbox: BaseSandbox) -> None:
    """Ask the program for its version, once. Raises Refused if it is too old."""
    if settings.HELM in _supported:
        return
    output = bytearray()

    async def collect(data: bytes) -> None:
        output.extend(data)

    await sandbox.run([settings.HELM, "version", "--short"], collect, collect)
    found = re.search(rb"^v(\d+)\.(\d+)\.(\d+)", output, re.MULTILINE)
    if found is None or tuple(map(int, found.groups())) < HELM_VERSION_MIN:
        raise Refused(tr(TOO_OLD, version=".".join(map(str, HELM_VERSION_MIN))))
    _supported.add(settings.HELM)
