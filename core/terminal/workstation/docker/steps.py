"""COPY, ADD and WORKDIR, as operations that the builder either finds in the cache or executes."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from core.kubernetes.runtime.accounts import accounts_of
from core.kubernetes.runtime.built.images import built_image
from core.kubernetes.runtime.built.layers import stacked_layers
from core.kubernetes.runtime.built.manifest import SCRATCH
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode, Tree
from core.linux.kernel.overlay import Overlay
from core.linux.programs.files.modes import apply_mode
from core.terminal.workstation.docker import copying
from core.terminal.workstation.docker.cache import BuildCache
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.configuration import StageState
from core.terminal.workstation.docker.copying import Source
from core.terminal.workstation.docker.dockerfile import Instruction
from core.terminal.workstation.docker.errors import BuildError
from core.terminal.workstation.docker.progress import Progress
from core.terminal.workstation.docker.words import IN_DOCUMENT, expand, words_of

SOURCES_MAX = 100


class Operation(NamedTuple):
    """A step that makes a layer. Its cache key is computed from `inputs`."""

    history: str
    inputs: object
    execute: Callable[[], Awaitable[Tree]]


@dataclass(frozen=True, slots=True)
class StepContext:
    """What a step can use. `origins` has the files that its `--from` names, and the build context under ""."""

    client: Client
    cache: BuildCache
    progress: Progress
    state: StageState
    origins: Mapping[str, Overlay]
    secrets: Mapping[str, str]

    def files(self) -> Overlay:
        """Return the stage's files, with an empty writable layer."""
        return copying.view_of(stacked_layers(self.state.manifest, self.cache))


def workdir(context: StepContext, instruction: Instruction) -> Operation:
    """Set the working directory. If it is new, it belongs to the current user."""
    state = context.state
    path = state.absolute(expand(instruction.arguments, state.variables))
    state.configure(working_dir=path)
    uid, gid = _owner(state, state.config.user)

    def create() -> Tree:
        files = context.files()
        copying.make_directory(files, from_text(path), Inode(DIRECTORY, "", 0o755, uid, gid, context.client.now))
        return files.upper

    return Operation(f"WORKDIR {path}", [path, uid, gid], partial(context.client.call, create))


def copy(context: StepContext, instruction: Instruction) -> Operation:
    """Copy files. Their contents, owners and modes are inputs, but their times are not."""
    state = context.state
    *patterns, written = words_of(instruction, state.variables)
    if not patterns:
        raise BuildError(f"{instruction.name} requires at least two arguments, but only one was provided")
    if len(patterns) > SOURCES_MAX:
        raise BuildError(f"cluster-viz: {instruction.name} can name {SOURCES_MAX} sources")
    sources = _sources(context, instruction, patterns)
    is_directory = written.rpartition("/")[2] in ("", ".")
    destination = from_text(state.absolute(written)) + "/" * is_directory
    uid, gid = _owner(state, expand(instruction.flag("chown"), state.variables))
    if instruction.flag("chown"):
        sources = [copying.with_attributes(each, uid=uid, gid=gid) for each in sources]
    if mode := expand(instruction.flag("chmod"), state.variables):
        sources = [Source(name, {path: _with_mode(files[path], mode) for path in files}) for name, files in sources]

    def create() -> Tree:
        files = context.files()
        for source in sources:
            copying.copy(files, source, destination, Inode(DIRECTORY, "", 0o755, uid, gid, context.client.now))
        return files.upper

    inputs = [destination, uid, gid, [copying.with_attributes(each, mtime=0) for each in sources]]
    return Operation(" ".join([instruction.name, *patterns, written]), inputs, partial(context.client.call, create))


def _sources(context: StepContext, instruction: Instruction, patterns: list[str]) -> list[Source]:
    sources = []
    for name, text, expands in instruction.documents:
        content = expand(text, context.state.variables, IN_DOCUMENT) if expands else text
        sources.append(Source(from_text(name), {"/": Inode(FILE, from_text(content), mtime=context.client.now)}))
    names = {document.name for document in instruction.documents}
    for pattern in (each for each in patterns if not each.startswith("<<") and each not in names):
        if "://" in pattern or pattern.startswith("git@"):
            raise BuildError("cluster-viz: ADD has no network access. Put the file in the build context, and COPY it")
        for source in copying.find_sources(context.origins[instruction.flag("from")], from_text(pattern)):
            sources.append(copying.extracted(source) if instruction.name == "ADD" else source)
            if sources[-1] is not source:
                copying.check_size(sources)
        copying.check_size(sources)
    return sources


def _with_mode(inode: Inode, text: str) -> Inode:
    if (mode := apply_mode(text[:64], inode.mode, is_directory=inode.kind == DIRECTORY)) is None:
        raise BuildError(f"invalid chmod parameter: '{text}'. it should be octal string and between 0 and 07777")
    return replace(inode, mode=mode)


def _owner(state: StageState, text: str) -> tuple[int, int]:
    """Return the IDs for `user[:group]`."""
    accounts = accounts_of(built_image(SCRATCH, state.manifest.text))
    name, _, group = (text or "0").partition(":")
    uid, user = accounts.uid_of(name), accounts.user(name)
    gid = accounts.gid_of(group) if group else user.gid if user else uid
    if uid is None or gid is None:
        raise BuildError(f"unable to find user {text}: no matching entries in passwd file")
    return uid, gid
