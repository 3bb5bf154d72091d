"""The `kubectl` program of the workstation: resolves a command's inputs, and runs the real or the built-in kubectl."""

from functools import partial

from django.conf import settings

from core.lib.language import marked, tr
from core.terminal.kubectl.cli import binary, builtin, class_apply, class_reads, kuberc
from core.terminal.kubectl.cli.allowlist import ALWAYS_BUILT_IN, VERBS
from core.terminal.kubectl.cli.arguments import Command, Manifest
from core.terminal.kubectl.cli.contexts import with_context
from core.terminal.kubectl.cli.fallback import is_watch, needs_newer_kubectl, real_or_built_in, sandboxes_to_keep_free
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.inputs import resolve_inputs, with_manifests
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize import building, hints, loading, real
from core.terminal.kubectl.cli.running import COMPLETION, SECONDS, WAITING_SECONDS, report_failure, within
from core.terminal.kubectl.cli.secret_attempts import Attempt, record_manifests
from core.terminal.kubectl.cli.verbs.config import configure
from core.terminal.kubectl.cli.verbs.table import uses_streams, verbs
from core.terminal.kubectl.client import user_of
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import compute

WAITING = ("edit", "rollout", "wait", "drain", "delete", "replace", "exec", "run", "attach", "debug", "port-forward")
LOCAL = ("completion", "config", "kustomize")
"""Verbs that need no cluster."""

POD_NAMES = ("all", "po", "pod", "pods")

ONE_SOURCE = "error: only one of -f or -k can be specified"
ONE_DIRECTORY = "error: specify one path to kustomization.yaml"
NO_SHELL = "error: Shell not specified."
HELP = marked("""kubectl controls the cluster {cluster} as the user {user}. Commands:

{verbs}

`kubectl edit` opens the object in the page's editor.
""")
NO_SYSTEM_PODS = marked(
    "in this cluster, the system components do not run as Pods. For control plane Pods, use the kubeadm layout."
)
REAL = marked("This is the server's kubectl. To use the built-in kubectl instead, run `builtin kubectl get pods`.\n")
BUILT_IN = marked("This is the built-in kubectl, which supports the common commands and flags.\n")


async def kubectl(process: Process) -> int:
    """Run a command with the server's kubectl if it has one, and otherwise with the built-in kubectl."""
    return await report_failure(process, run(process, is_built_in=not settings.KUBECTL))


async def builtin_kubectl(process: Process) -> int:
    """Run a command with the built-in kubectl."""
    return await report_failure(process, run(process, is_built_in=True))


async def run(process: Process, *, is_built_in: bool) -> int:
    """Return the exit status. Raises Failed, Refused, ApiError."""
    return await Attempt(process).run(partial(_run, process, is_built_in=is_built_in))


async def _run(process: Process, attempt: Attempt, *, is_built_in: bool) -> int:
    args = [*process.args[1:], "--help"] if process.args[:1] and process.args[0] == "help" else process.args
    await kuberc.report_ignored(process)
    command = parse_command(args)
    if not command.verb:
        await process.write(help_text(process, is_built_in=is_built_in).encode())
        return 0
    if command.has("help"):
        return await execute(
            process, Command(command.verb, command.names, {"help": ("true",)}), is_built_in=is_built_in
        )
    if command.verb in LOCAL:
        return await run_local(Files(process), command, is_built_in=is_built_in)
    command = await resolve(process, command, is_built_in=is_built_in)
    await attempt.resolved(command)
    if lists_system_pods(command) and not process.cluster.is_kubeadm:
        await process.write_error(f"cluster-viz: {tr(NO_SYSTEM_PODS)}\n".encode())
    answer = class_apply.answer if command.verb == "apply" else class_reads.answer
    status = None if is_built_in else await within(SECONDS, answer(process, command))
    if status is not None:
        return status
    prints_address = command.verb == "cluster-info" and not command.names  # the real kubectl would print the host's
    is_built_in = is_built_in or prints_address or command.verb in ALWAYS_BUILT_IN or uses_streams(command)
    is_built_in = is_built_in or (command.verb == "diff" and not settings.DIFF)
    is_built_in = is_built_in or needs_newer_kubectl(command)
    is_built_in = is_built_in or not await binary.can_connect(process, command)
    return await execute(process, command, is_built_in=is_built_in)


async def execute(process: Process, command: Command, *, is_built_in: bool) -> int:
    """Run a resolved command within its time limit."""
    if is_built_in:
        return await within(time_limit(command), builtin.run(process, command))
    is_delayed = binary.needs_server(command) and await binary.is_overloaded(process)
    seconds = WAITING_SECONDS if is_delayed else time_limit(command)
    running = binary.run(process, command, is_delayed=is_delayed, keep_free=sandboxes_to_keep_free(command))
    return await real_or_built_in(within(seconds, running), partial(execute, process, command, is_built_in=True))


async def resolve(process: Process, command: Command, *, is_built_in: bool = True) -> Command:
    """Return a parsed command with its namespace and the contents of its files. Raises Failed, Refused."""
    files = Files(process)
    return await resolve_files(files, await with_context(files, command, "context"), is_built_in=is_built_in)


async def resolve_files(files: Files, command: Command, *, is_built_in: bool = True) -> Command:
    """Return a parsed command with the contents of its files. Raises Failed, Refused."""
    if "kustomize" in command.flags and "filename" in command.flags:
        raise Failed(ONE_SOURCE)
    command = await resolve_inputs(files, command)
    if "kustomize" not in command.flags:
        return command
    directory = command.value("kustomize")
    return with_manifests(command, [Manifest(directory, await kustomize(files, directory, is_built_in=is_built_in))])


async def kustomize(files: Files, directory: str, *, is_built_in: bool) -> str:
    """Return the manifests of a kustomization."""
    kustomization = await loading.load(files, directory)
    if hints.has_target(kustomization):
        for hint in await compute(partial(hints.unmatched_patches, kustomization)):
            await files.process.write_error(f"cluster-viz: {hint}\n".encode(errors="replace"))
    build = partial(building.build, kustomization)
    if is_built_in:
        return await compute(build)
    return await real_or_built_in(within(SECONDS, real.build(files.process, kustomization)), lambda: compute(build))


async def run_local(files: Files, command: Command, *, is_built_in: bool) -> int:
    """Run one of LOCAL."""
    if command.verb == "config":
        return await configure(files, await resolve_inputs(files, command))
    if command.verb == "completion":
        if not command.names:
            raise Failed(NO_SHELL)
        await files.process.write(tr(COMPLETION).encode())
        return 0
    if command.names[1:]:
        raise Failed(ONE_DIRECTORY)
    text = await kustomize(files, "".join(command.names) or ".", is_built_in=is_built_in)
    await record_manifests(files.process, text)
    manifests = text.encode()
    await (
        files.write(command.value("output"), manifests) if command.value("output") else files.process.write(manifests)
    )
    return 0


def lists_system_pods(command: Command) -> bool:
    """Return whether a command looks for Pods in kube-system without naming one."""
    if command.value("namespace", command.default_namespace) != "kube-system":
        return False
    if command.verb == "logs":
        return "selector" in command.flags
    return command.verb == "get" and " ".join(command.names) in POD_NAMES


def time_limit(command: Command) -> float:
    """Return the seconds that a command may take."""
    waits = command.verb in (*WAITING, "proxy") or is_watch(command) or command.has("wait")
    return WAITING_SECONDS if waits else SECONDS


def help_text(process: Process, *, is_built_in: bool) -> str:
    """List the commands, and name the implementation."""
    known = ", ".join(sorted({*verbs(), *LOCAL} if is_built_in else VERBS))
    text = tr(HELP, user=user_of(process.login).name, cluster=process.cluster.name, verbs=known)
    return text + tr(BUILT_IN if is_built_in else REAL)
