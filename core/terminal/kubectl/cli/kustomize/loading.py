"""Reads a kustomization from the workstation, and replaces every path in it with what the path names."""

import posixpath
import re
from dataclasses import dataclass
from functools import partial
from typing import Any

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.terminal.kits.addresses import WEB
from core.terminal.kits.kit import MOUNT
from core.terminal.kubectl.cli.files import NO_URLS, Files, as_text
from core.terminal.kubectl.cli.inputs import BAD_KEY, KEY
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.fields import FIELDS, checked
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.manifest.documents import decode_document
from core.terminal.kubectl.threads import compute

FILE_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
GENERATORS = ("configMapGenerator", "secretGenerator")
REMOTE = re.compile(r"git::|[\w.-]+@[\w.-]+:|(github\.com|gitlab\.com|bitbucket\.org)[/:]|\w+://", re.IGNORECASE)
DEPTH_MAX = 20  # kustomizations that include one another

NO_KUSTOMIZATION = (
    "error: unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '{path}'"
)
SEVERAL = "error: Found multiple kustomization files under: {path}"
EMPTY = "error: kustomization.yaml is empty"
CYCLE = "error: cycle detected: candidate root '{path}' contains visited root '{visited}'"
OUTSIDE = "error: security; file '{path}' is not in or below '{directory}'"
ABSOLUTE = marked("{path}: a kustomization can contain only relative paths")
TOO_DEEP = marked("kustomizations are nested too deeply: the limit is {most}")


@dataclass(frozen=True, slots=True)
class Source:
    """A file that a kustomization names. `key` is its key in a generated ConfigMap or Secret."""

    path: str
    content: bytes
    key: str = ""


@dataclass(frozen=True, slots=True)
class Kustomization:
    """`fields` are those of the file, with a Source or a Kustomization in the place of each path."""

    directory: str
    fields: Obj


async def load(files: Files, directory: str, parents: tuple[str, ...] = ()) -> Kustomization:
    """Raises Failed, Refused."""
    if REMOTE.match(directory):
        if (mounted := await kit_directory(files, directory)) is None:
            raise files.process.downloads.refusal(directory)
        directory = mounted
    directory = files.absolute(directory)
    for visited in parents:
        if is_below(visited, directory):
            raise Failed(CYCLE.format(path=directory, visited=visited))
    if len(parents) >= DEPTH_MAX:
        raise Refused(tr(TOO_DEEP, most=DEPTH_MAX))
    found = [name for name in await files.names(directory) or () if name in FILE_NAMES]
    if len(found) != 1:
        raise Failed((SEVERAL if found else NO_KUSTOMIZATION).format(path=directory))
    path = posixpath.join(directory, found[0])
    content = await compute(partial(parse_yaml, path, await files.read_text(path)))
    if not content:
        raise Failed(EMPTY)
    fields = checked(content, FIELDS, path)
    await Resolver(files, directory, (*parents, directory)).resolve(fields)
    return Kustomization(directory, fields)


@dataclass(frozen=True, slots=True)
class Resolver:
    """Reads the paths of the kustomization in `directory`. `chain` has it and those that include it."""

    files: Files
    directory: str
    chain: tuple[str, ...]

    async def resolve(self, fields: Obj) -> None:
        """Replace the paths in place."""
        for name in ("resources", "bases", "components"):
            if name in fields:
                fields[name] = [await self.resource(path) for path in fields[name]]
        if "patchesStrategicMerge" in fields:
            fields["patchesStrategicMerge"] = [await self.patch(text) for text in fields["patchesStrategicMerge"]]
        for entry in (
            entry for name in ("patches", "patchesJson6902", "replacements") for entry in fields.get(name, ())
        ):
            if "path" in entry:
                entry["path"] = await self.text(entry["path"])
        for generator in (entry for name in GENERATORS for entry in fields.get(name, ())):
            envs = [*generator.get("envs", ()), *filter(None, [generator.pop("env", "")])]
            generator["envs"] = [await self.text(path) for path in envs]
            generator["files"] = [await self.data(source) for source in generator.get("files", ())]

    def locate(self, path: str) -> str:
        """Return the absolute path in the workstation."""
        refuse_remote(path)
        if path.startswith("/"):
            raise Refused(tr(ABSOLUTE, path=path))
        return self.files.absolute(posixpath.join(self.directory, path))

    async def resource(self, path: str) -> Source | Kustomization:
        """Read a manifest or another kustomization."""
        if REMOTE.match(path):
            is_file = WEB.match(path) and await kit_directory(self.files, path) is None
            return await (self.text(path) if is_file else load(self.files, path, self.chain))
        if await self.files.names(self.locate(path)) is None:
            return await self.text(path)
        return await load(self.files, self.locate(path), self.chain)

    async def file(self, path: str) -> Source:
        """Read a URL or a file, which must be in or below the directory, as Kustomize requires."""
        if WEB.match(path):
            return Source(path, await self.files.download(path))
        path = self.locate(path)
        if not is_below(path, self.directory):
            raise Failed(OUTSIDE.format(path=path, directory=self.directory))
        return Source(path, await self.files.read(path))

    async def text(self, path: str) -> Source:
        """Read a text file as UTF-8 with line feeds."""
        source = await self.file(path)
        return Source(source.path, as_text(source.path, source.content).encode())

    async def patch(self, text: str) -> Source:
        """Read a path or an inline patch. Kustomize tries both, so an inline patch becomes a file too."""
        if "\n" not in text and not text.startswith("{"):
            return await self.text(text)
        self.files.charge(len(text))
        return Source("patchesStrategicMerge", text.encode())

    async def data(self, source: str) -> Source:
        """Read `FILE` or `KEY=FILE`."""
        key, _, path = source.rpartition("=")
        key = key or posixpath.basename(path)
        found = await self.file(path)
        if not KEY.fullmatch(key):
            raise Failed(BAD_KEY.format(key=key))
        return Source(found.path, found.content, key)


async def kit_directory(files: Files, remote: str) -> str | None:
    """Return where the workstation has the course kit's copy of a remote directory, or None."""
    kit = await files.process.downloads.refresh_kit()
    directory = kit.directory_of(remote) if kit else None
    return None if directory is None else f"{MOUNT}/{directory}"


def refuse_remote(path: str) -> None:
    """Raises Refused for a URL or a Git repository."""
    if REMOTE.match(path):
        raise Refused(tr(NO_URLS, path=path))


def is_below(path: str, directory: str) -> bool:
    """Report whether a path is a directory or lies in it."""
    return f"{path}/".startswith(f"{directory.rstrip('/')}/")


def parse_yaml(path: str, text: str) -> Any:
    """Return the value of one document. Raises Failed."""
    try:
        return decode_document(text)
    except ApiError as error:
        why = error.message.partition("version/kind; ")[2].rpartition(" (")[0]
        raise Failed(f"error: {path}: {why or error.message}") from None
