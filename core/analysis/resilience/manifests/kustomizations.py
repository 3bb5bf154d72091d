"""Builds a kustomization with kubectl or the built-in Kustomize. Both read only the given files and never the network."""

import json
import posixpath
import re
from collections.abc import Callable, Iterator
from contextvars import Context
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import PurePosixPath
from typing import cast

from core.analysis.resilience.manifests import real_kustomize, sources
from core.analysis.resilience.manifests.contents import Contents
from core.analysis.resilience.manifests.model import BadInput, Document, bad_input
from core.analysis.resilience.manifests.parsing import Parser
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.results import Assumption
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.simulator.engine.files import BadText, decode_yaml
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.building import build_objects
from core.terminal.kubectl.cli.kustomize.fields import FIELDS, UnknownField, checked, real_only
from core.terminal.kubectl.cli.kustomize.loading import (
    FILE_NAMES,
    OUTSIDE,
    Kustomization,
    Source,
    is_below,
    load,
    parse_yaml,
)
from core.terminal.kubectl.cli.kustomize.real import UNPRINTABLE, escape
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.downloads import Downloads
from core.terminal.kubectl.manifest.positions import Position, positions_of
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import IS_INLINE

ORIGIN = "cluster-viz.dev/origin"  # a field that follows an object through the build
MISSING = "CLUSTER_VIZ_MISSING_"  # begins the only key of an `envs` file that does not exist
LOGIN = re.compile(r"(?<=://)[^/@]*@")

REMOTE = noted("cluster-viz does not download {url}; pass the output of kubectl kustomize instead")
UNSUPPORTED = noted("the built-in Kustomize lacks the field {field}; pass the output of kubectl kustomize instead")
NOT_ALLOWED = noted("cluster-viz does not support the field {field}; pass the output of kubectl kustomize instead")
TRY_KUBECTL = noted("{verbatim}; if kubectl kustomize builds this, install kubectl or pass its output")
BUILT_IN = noted("No working kubectl was found, so the built-in Kustomize built these objects. Its result can differ.")
NO_RESOURCE = noted("The kustomization names the file {name}, which is missing.")
NO_ENVS = noted("The file {name} is missing. The keys that Pods name get placeholder values.")


class NoDownloads(Downloads):
    """Without a kit and a browser, every URL is refused."""

    def refusal(self, url: str) -> Refused:
        """Return the error for a URL."""
        return Refused(REMOTE.format(url=LOGIN.sub("", url)))


@dataclass(slots=True)
class Inputs:
    """The part of a client's `Process` that Kustomize uses. `files` records what it has read."""

    source: sources.Source
    read: Callable[[str], bytes]
    files: dict[str, bytes]
    has_kubectl: bool
    secret_files: dict[str, Assumption] = field(default_factory=dict)  # each with the note for its absence
    resource_files: dict[str, Assumption] = field(default_factory=dict)  # likewise
    notes: list[Assumption] = field(default_factory=list)
    invalid: list[Assumption] = field(default_factory=list)
    cwd = "/"
    downloads = NoDownloads()

    async def read_file(self, path: str) -> bytes:
        """Return the content of a file. Raises OSError, BadInput, Failed."""
        self._check_links(path)
        try:
            content = self.files[path] = self.read(path)
        except FileNotFoundError:
            if path in self.resource_files:
                self.invalid.append(self.resource_files[path])
                return b""
            if path not in self.secret_files:
                raise
            self.notes.append(self.secret_files[path])
            return f"{MISSING}{len(self.notes)}=x".encode()
        if is_kustomization(path):
            self._read_fields(path, content)
        return content

    async def list_directory(self, path: str) -> list[str]:
        """Return the names in a folder. Raises OSError."""
        try:
            return self.source.names(path)
        except FileNotFoundError:
            if path in self.resource_files:  # `read_file` lists it as missing
                raise NotADirectoryError(path) from None
            raise

    def _check_links(self, path: str) -> None:
        """The built-in Kustomize compares only the paths as they are written, so a link could lead to any file."""
        if (target := self.source.resolve(path)) == path:
            return
        folders = [posixpath.dirname(each) for each in (*self.files, path) if is_kustomization(each)]
        parents = [folder for folder in folders if is_below(path, folder)]
        if not any(is_below(target, self.source.resolve(folder)) for folder in parents):
            raise Failed(OUTSIDE.format(path=target, directory=parents[0]))

    def _read_fields(self, path: str, data: bytes) -> None:
        file = self.source.label(path)
        try:
            text = decode_yaml(data)
        except BadText as error:
            raise bad_input(str(error), file, error.line) from None
        content = parse_yaml(file, text) or {}
        line_of = positions_of(text).line_of
        try:
            fields = checked(content, FIELDS, file)
        except UnknownField as error:
            raise bad_input(NOT_ALLOWED.format(field=error.field), file, line_of(error.field)) from None
        if not self.has_kubectl and (lacking := real_only(fields)):
            raise bad_input(UNSUPPORTED.format(field=lacking[0]), file, line_of(lacking[0]))
        for index, name in enumerate(fields.get("resources", ())):
            if name.endswith((".yaml", ".yml")):
                note = Assumption(NO_RESOURCE.format(name=LOGIN.sub("", name)), file, line_of(f"resources[{index}]"))
                self.resource_files[posixpath.normpath(posixpath.join(path, "..", name))] = note
        for index, generator in enumerate(fields.get("secretGenerator", ())):
            for name in generator.get("envs", ()):
                note = Assumption(NO_ENVS.format(name=name), file, line_of(f"secretGenerator[{index}].envs"))
                self.secret_files[posixpath.normpath(posixpath.join(path, "..", name))] = note


class Builder:
    """Loads the kustomizations of one source, and keeps their files in `contents`."""

    def __init__(self, source: sources.Source, contents: Contents) -> None:
        self.source = source
        self.contents = contents

    def load(self, path: str) -> Build:
        """Raises BadInput."""
        return Build(path, self.source, self._read, self._has_kubectl)

    @cached_property
    def _has_kubectl(self) -> bool:
        return real_kustomize.is_available()

    def _read(self, path: str) -> bytes:
        file = self.source.label(path)
        if file not in self.contents.files:
            self.contents.keep(file, self.source.read(path))
        return self.contents.files[file]


class Build:
    """Loads the kustomization file `path`, and everything that it names. Raises BadInput."""

    def __init__(self, path: str, source: sources.Source, read: Callable[[str], bytes], has_kubectl: bool) -> None:
        self.path = path
        self.folder = posixpath.dirname(path)
        self.files: dict[str, bytes] = {}
        self._label = source.label
        self._inputs = Inputs(source, read, self.files, has_kubectl)
        loading = load(Files(cast("Process", self._inputs)), self.folder)
        context = Context()
        context.run(IS_INLINE.set, True)
        try:
            context.run(loading.send, None)
        except StopIteration as ended:
            self.root: Kustomization = ended.value
        except BadInput:
            raise
        except (Failed, ValueError) as error:
            raise self._located(str(error)) from None

    def documents(self, parser: Parser) -> list[Document]:
        """Return the built objects, each with the location of its source. Raises BadInput."""
        parser.invalid += self._inputs.invalid
        origins = [Document({}, self._label(self.path), Position(1))]
        for each in _included(self.root):
            for name in ("resources", "bases"):
                each.fields[name] = [self._marked(entry, parser, origins) for entry in each.fields.get(name, ())]
        try:
            built = self._objects()
        except (Failed, Refused, ApiError) as error:
            redact = Redactor.of([*(origin.obj for origin in origins[1:]), *_generator_inputs(self.root)])
            message = redact(str(error))
            raise self._located(message if self._inputs.has_kubectl else TRY_KUBECTL.format(verbatim=message)) from None
        parser.notes += self._inputs.notes
        if not self._inputs.has_kubectl:
            parser.notes.append(origins[0].note(BUILT_IN))
        numbered = {str(number): origin for number, origin in enumerate(origins)}
        return [_generated(numbered.get(str(obj.pop(ORIGIN, 0)), origins[0]), obj) for obj in built]

    def _objects(self) -> list[Obj]:
        if not self._inputs.has_kubectl:
            return build_objects(self.root)
        parser = Parser()
        try:
            documents = parser.parse("", real_kustomize.render(self.root))
        except BadInput as error:
            parser.invalid += error.problems
        if parser.invalid:  # its line is one of the output
            raise Failed(parser.invalid[0].text)
        return [each.obj for each in documents]

    def _marked(self, entry: Source | Kustomization, parser: Parser, origins: list[Document]) -> Source | Kustomization:
        """Add the objects of a file to `origins`, and return the file with each object's index."""
        if isinstance(entry, Kustomization):
            return entry
        documents = parser.parse(self._label(entry.path), entry.content.decode())
        items = [each.obj | {ORIGIN: number} for number, each in enumerate(documents, len(origins))]
        origins += documents
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items}, ensure_ascii=False)
        return Source(entry.path, UNPRINTABLE.sub(escape, text).encode(errors="replace"))

    def _located(self, message: str) -> BadInput:
        """Point to the list item whose path the message names, if there is one."""
        message = message.removeprefix("error: ")
        text = self._with_labels(message)
        for path in reversed(list(filter(is_kustomization, self.files))):
            for number, line in enumerate(decode_yaml(self.files[path]).splitlines(), 1):
                entry = line.strip().removeprefix("- ").removeprefix("path: ").strip("\"'").strip("./")
                if entry and (f"/{entry}:" in message or f" {entry};" in message):
                    return bad_input(text, self._label(path), number)
        return bad_input(text, self._label(self.path), 1)

    def _with_labels(self, message: str) -> str:
        """Replace the absolute paths in a message, such as those in a home directory, with their labels."""
        for folder in (self.folder, *map(str, PurePosixPath(self.folder).parents)):
            if folder != "/":
                pattern = rf"(?<![\w./-]){re.escape(folder)}(?![\w.-])"
                message = re.sub(pattern, lambda found: self._label(found[0]), message)
        return message


def is_kustomization(path: str) -> bool:
    """Return whether a file has the name of a kustomization."""
    return posixpath.basename(path) in FILE_NAMES


def _generated(origin: Document, obj: Obj) -> Document:
    keys = obj["data"] if isinstance(obj.get("data"), dict) else {}
    markers = [key for key in keys if key.startswith(MISSING)]
    for key in markers:
        del keys[key]
    return replace(origin, obj={"apiVersion": "", **obj}, is_generated=True, lacks_keys=bool(markers))


def _included(kustomization: Kustomization) -> Iterator[Kustomization]:
    yield kustomization
    for name in ("resources", "bases", "components"):
        for entry in kustomization.fields.get(name, ()):
            if isinstance(entry, Kustomization):
                yield from _included(entry)


def _generator_inputs(root: Kustomization) -> Iterator[Obj]:
    """Yield the literals and variables of each secretGenerator as a Secret. An error can quote them."""
    for each in _included(root):
        for generator in each.fields.get("secretGenerator", ()):
            lines = [line for file in generator["envs"] for line in file.content.decode().splitlines()]
            parts = [part for line in (*lines, *generator.get("literals", ())) for part in line.split("=", 1)]
            yield {"kind": "Secret", "stringData": dict(enumerate(parts))}
