"""`kubectx` and `kubens`, which list and select the contexts and namespaces of the kubeconfig."""

from collections.abc import Awaitable, Callable
from copy import deepcopy
from urllib.parse import quote

from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import Kubeconfig, load_kubeconfig, save_kubeconfig
from core.terminal.kubectl.cli.main import builtin_kubectl
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.workstation.process import ClientProcess

USAGE = "cluster-viz simulates these forms: {name} [NAME | - | -c | --current]"
CURRENT, PREVIOUS, HELP = ("-c", "--current"), "-", ("-h", "--help")

Selector = Callable[[ClientProcess, Kubeconfig, str], Awaitable[int]]


async def kubectx(process: ClientProcess) -> int:
    """Return the exit status."""
    return await report_failure(process, _run(process, _select_context))


async def kubens(process: ClientProcess) -> int:
    """Return the exit status."""
    return await report_failure(process, _run(process, _select_namespace))


async def _run(process: ClientProcess, select: Selector) -> int:
    word, *others = process.args or [""]
    usage = USAGE.format(name=process.name)
    if word in HELP:
        return await _print(process, usage)
    if others or "=" in word or (word.startswith("-") and word not in (*CURRENT, PREVIOUS)):
        raise Failed(usage)
    return await select(process, await load_kubeconfig(Files(process)), word)


async def _select_context(process: ClientProcess, config: Kubeconfig, name: str) -> int:
    if not name:
        return await _print(process, *sorted(config.contexts))
    if name in CURRENT:
        config.context()  # fails if there is none
        return await _print(process, config.current)
    files, path = Files(process), _state_path(process, "kubectx")
    if name == PREVIOUS:
        name = await _previous(files, path, "context")
    if name not in config.contexts:
        raise Failed(f'error: no context exists with the name: "{name}"')
    changed = deepcopy(config)
    changed.current = name
    await save_kubeconfig(files, changed, config)
    if name != config.current:
        await files.write(path, config.current.encode())
    return await _print(process, f'Switched to context "{name}".')


async def _select_namespace(process: ClientProcess, config: Kubeconfig, name: str) -> int:
    current = str(config.context().get("namespace") or "default")
    if not name:
        return await _get_namespaces(process, "--no-headers", "--output=custom-columns=NAME:.metadata.name")
    if name in CURRENT:
        return await _print(process, current)
    files, path = Files(process), _state_path(process, f"kubens/{quote(config.current, safe='@')}")
    if name == PREVIOUS:
        name = await _previous(files, path, "namespace")
    if status := await _get_namespaces(process, name, '--output=go-template={{""}}'):
        return status
    changed = deepcopy(config)
    changed.context()["namespace"] = name
    await save_kubeconfig(files, changed, config)
    if name != current:
        await files.write(path, current.encode())
    return await _print(process, f'Context "{config.current}" modified.', f'Active namespace is "{name}".')


async def _get_namespaces(process: ClientProcess, *args: str) -> int:
    """kubectl acts as the context's user, so RBAC applies."""
    process.args = ["get", "namespaces", *args]
    return await builtin_kubectl(process)


def _state_path(process: ClientProcess, name: str) -> str:
    return f"{process.env.get('HOME', '')}/.kube/{name}"


async def _previous(files: Files, path: str, kind: str) -> str:
    if not await files.exists(path):
        raise Failed(f"error: no previous {kind} found")
    return (await files.read_text(path)).strip()


async def _print(process: ClientProcess, *lines: str) -> int:
    await process.write("".join(f"{line}\n" for line in lines).encode())
    return 0
