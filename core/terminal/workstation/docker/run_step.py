"""RUN: a command runs in a temporary container, whose writable layer becomes a layer of the image."""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial

import orjson

from core.kubernetes.runtime.built.manifest import Step
from core.kubernetes.runtime.records import Config
from core.lib.kube.streams import End
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode, Tree
from core.linux.kernel.spec import Mount
from core.terminal.workstation.docker.configuration import StageState, command_of, pairs_text
from core.terminal.workstation.docker.containers import LocalContainer
from core.terminal.workstation.docker.copying import Source, check_size, find_sources, with_attributes
from core.terminal.workstation.docker.dockerfile import HERE_DOCUMENT, Instruction
from core.terminal.workstation.docker.errors import BuildError, not_simulated
from core.terminal.workstation.docker.steps import Operation, StepContext
from core.terminal.workstation.docker.words import expand
from core.terminal.workstation.runner import Stopped

HOSTNAME = "buildkitsandbox"
MOUNTS_MAX = 8
MOUNT_ALIASES = {"src": "source", "dst": "target", "destination": "target"}
MOUNT_OPTIONS = {"type", "source", "target", "from", "id", "sharing", "required"}
REFUSAL = re.compile(r" is not simulated(?::|$)")


def run(context: StepContext, instruction: Instruction) -> Operation:
    """The inputs are the text of the command and its environment, so the cache does not notice a changed secret."""
    state = context.state
    if instruction.flag("network") not in ("", "default", "none"):
        raise not_simulated(f"RUN --network={instruction.flag('network')}")
    command = _command(state, instruction)
    mounts = [mount for options in mounts_of(instruction) if (mount := _mount(context, options))]
    bound = [with_attributes(Source(each.path, each.tree()), mtime=0) for each in mounts if each.name == "bind"]
    check_size(bound)
    inputs = [command, instruction.flags, state.variables, state.config.user, state.config.working_dir, bound]
    arguments = f"|{len(state.arguments)} {pairs_text(state.arguments)} " if state.arguments else ""
    execute = partial(_execute, context, command, mounts, has_network=instruction.flag("network") != "none")
    return Operation(f"RUN {arguments}{' '.join(command)}", inputs, execute)


def mounts_of(instruction: Instruction) -> list[dict[str, str]]:
    """Return the options of each `--mount`. Raises BuildError."""
    mounts = [options_in(value) for name, value in instruction.flags if name == "mount"]
    if len(mounts) > MOUNTS_MAX:
        raise BuildError(f"cluster-viz: RUN can have {MOUNTS_MAX} mounts")
    return mounts


def options_in(text: str) -> dict[str, str]:
    """Return the options in a text such as `id=token,src=token.txt`."""
    pairs = (option.partition("=") for option in text.split(","))
    return {MOUNT_ALIASES.get(name, name): value for name, _, value in pairs}


def _command(state: StageState, instruction: Instruction) -> list[str]:
    if not instruction.documents:
        return command_of(state, instruction)
    if not HERE_DOCUMENT.fullmatch(instruction.arguments):
        documents = "".join(f"\n{each.text}{each.name}" for each in instruction.documents)
        return [*state.config.shell, instruction.arguments + documents]
    script = instruction.documents[0].text
    if script.startswith("#!"):
        return [*script[2:].partition("\n")[0].split(), "-c", script]
    return [*state.config.shell, script]


def _mount(context: StepContext, written: Mapping[str, str]) -> Mount | None:
    """A cache mount starts empty each time, as it may with BuildKit."""
    options = {name: expand(value, context.state.variables) for name, value in written.items()}
    kind, target = options.get("type", "bind"), options.get("target", "")
    if unknown := sorted(options.keys() - MOUNT_OPTIONS):
        raise not_simulated(f"the option {unknown[0]} of RUN --mount")
    if kind == "secret":
        name = options.get("id") or target.rpartition("/")[2]
        if name not in context.secrets:
            if options.get("required", "false") != "false":
                raise BuildError(f"secret {name}: not found")
            return None
        files, target = {"/": Inode(FILE, context.secrets[name], 0o400)}, target or f"/run/secrets/{name}"
    elif kind == "bind":
        found = find_sources(context.origins[written.get("from", "")], from_text(options.get("source", "/")))
        if not found:
            raise BuildError(f'failed to compute cache key: "{options["source"]}": not found')
        files = found[0].files
    elif kind in ("cache", "tmpfs"):
        files = {"/": Inode(DIRECTORY, mode=0o1777)}
    else:
        raise not_simulated(f"RUN --mount=type={kind}")
    if not target or (path := context.state.absolute(target)) == "/":
        raise BuildError(f'invalid mount target "{target}"')
    return Mount(from_text(path), kind, lambda: files, read_only=kind in ("secret", "bind"))


async def _execute(context: StepContext, command: list[str], mounts: list[Mount], *, has_network: bool) -> Tree:
    client, state = context.client, context.state
    manifest = replace(state.manifest, steps=state.manifest.steps or (Step("", 0),))  # with a step, it has no stand-in
    config = Config(
        manifest.base, tuple(command or [""]), env=state.variables, hostname=HOSTNAME, image_manifest=manifest.text
    )
    container = await client.call(lambda: LocalContainer(client.host, context.cache, config, mounts))
    if has_network:
        client.host.kernel.may_download.add(container.task.id)
    try:
        connection = await client.call(container.start_attached)
        while not isinstance(item := await connection.read(), End):
            await context.progress.output(item.data)
        await context.progress.output(b"")
    finally:
        with suppress(Stopped):
            await client.call(container.kill)
        client.host.kernel.may_download.discard(container.task.id)
    if container.status:
        quoted = orjson.dumps(" ".join(command)).decode()
        raise BuildError(f"process {quoted} did not complete successfully: exit code: {container.status}")
    if refusals := [notice for notice in container.task.state.notices if REFUSAL.search(notice)]:
        raise BuildError(f"cluster-viz: {refusals[0]}, so the layer would be incomplete")
    return await client.call(container.changes)
