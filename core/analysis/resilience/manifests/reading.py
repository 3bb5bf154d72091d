"""Selects the files of an input, and collects their objects and image descriptions."""

import os
import posixpath
import re
import sys
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cached_property
from itertools import combinations, islice
from typing import BinaryIO

from core.analysis.resilience.manifests import real_kustomize
from core.analysis.resilience.manifests.kustomizations import Build, is_kustomization
from core.analysis.resilience.manifests.model import STDIN, BadInput, Document, Manifests, bad_input
from core.analysis.resilience.manifests.parsing import Parser, Unrendered
from core.analysis.resilience.manifests.sources import Disk, Source, Upload
from core.analysis.resilience.results import Assumption
from core.kubernetes.runtime.descriptions.configmaps import check_description, name_in
from core.lib.chaos_mesh import is_chaos_mesh, is_litmus
from core.lib.language import noted
from core.simulator.engine.files import BadText, decode_text, decode_yaml
from core.terminal.kubectl.cli.files import BYTES_MAX, FILES_MAX, URL
from core.terminal.kubectl.cli.kustomize.loading import FILE_NAMES

ENTRIES_MAX = 20_000  # files of any type in a folder
KUSTOMIZATIONS_MAX = 50  # in a folder that has none at its top
SUFFIXES = (".yaml", ".yml", ".json")
SECOND_SUFFIX = re.compile(r"\.(ya?ml|json|toml)\.", re.IGNORECASE)
MANIFEST_WORDS = (b"apiVersion", b"kind", b"metadata")
LINE = re.compile(r"\bline (\d+)")

TOO_LARGE = noted("the input is too large: the limit is {files} files and {mebibytes} MiB")
TOO_MANY_FILES = noted("the folder has too many files; pass only the folder of the manifests")
UNREADABLE = noted("cannot read it: {verbatim}")
NO_URLS = noted("cluster-viz does not download manifests; save the file, and pass its path")
NOTHING = noted("the input has no Kubernetes objects")
OVERLAYS = noted("this kustomization and {other} share a base; pass only one of them")
SKIPPED = noted("The file has no Kubernetes objects to deploy, so it is skipped.")
OTHER_SUFFIX = noted("The file has a second extension, so it is skipped. To use the file, remove that extension.")
TEMPLATE = noted("This template is not deployed. Render it first, for example with helm template.")
DUPLICATE = noted("{object} is also defined at {file}:{line}. As with kubectl apply, this later definition applies.")
RELEASE_NAMESPACE = noted("The chart's objects without a namespace are deployed in {namespace}, like its others.")


def read_paths(paths: Iterable[str | os.PathLike[str]], stdin: BinaryIO | None = None) -> Manifests:
    """Read files, folders and kustomizations from the disk. The path `-` is standard input. Raises BadInput."""
    reader = Reader(Disk())
    for path in dict.fromkeys(os.fspath(each) for each in paths):
        if URL.match(path):
            raise bad_input(NO_URLS)
        try:
            if path == "-":
                reader.add_content(STDIN, (stdin or sys.stdin.buffer).read(BYTES_MAX + 1))
            elif os.path.isdir(path):
                reader.add_folder(os.path.abspath(path))
            else:
                reader.add_file(os.path.abspath(path))
        except OSError as error:
            file = reader.source.label(error.filename or path)
            raise bad_input(UNREADABLE.format(verbatim=error.strerror), file) from None
    return reader.result()


def read_files(files: Mapping[str, bytes]) -> Manifests:
    """Read uploaded files, by their relative paths, as one folder. Raises BadInput."""
    upload = Upload(files)
    reader = Reader(upload)
    if len(upload.files) == 1:
        reader.add_file(*upload.files)
    elif upload.files:
        reader.add_folder(posixpath.commonpath([posixpath.dirname(path) for path in upload.files]))
    return reader.result()


class Reader:
    """Collects one input. Its methods raise BadInput or OSError."""

    def __init__(self, source: Source) -> None:
        self.source = source
        self._parser = Parser()
        self._files: dict[str, bytes] = {}
        self._documents: list[Document] = []
        self._images: dict[str, str] = {}
        self._notes: list[Assumption] = []
        self._templates: list[Assumption] = []

    def add_file(self, path: str) -> None:
        """Add a file that the user has named."""
        if is_kustomization(path):
            self._documents += Build(path, self.source, self._read, self._has_kubectl).documents(self._parser)
        else:
            self.add_content(self.source.label(path), self._read(path))

    def add_content(self, file: str, content: bytes) -> None:
        """Add a manifest or an image description."""
        self._keep(file, content)
        try:
            text = decode_text(content) if _image_of(file) else decode_yaml(content)
        except BadText as error:
            raise bad_input(str(error), file, error.line) from None
        if _image_of(file):
            self._add_description(file, text)
        elif documents := self._parser.parse(file, text):
            self._documents += documents
        else:
            self._notes.append(Assumption(SKIPPED, file))

    def add_folder(self, folder: str) -> None:
        """Add the kustomizations in and below a folder, and the files that belong to none."""
        paths = sorted(islice(self.source.walk(folder), ENTRIES_MAX + 1))
        own = [posixpath.join(folder, name) for name in self.source.names(folder) if name in FILE_NAMES]
        kustomizations = own or list(filter(is_kustomization, paths))
        if len(paths) > ENTRIES_MAX or len(kustomizations) > KUSTOMIZATIONS_MAX:
            raise bad_input(TOO_MANY_FILES, self.source.label(folder))
        charts = [path for path in paths if posixpath.basename(path) == "Chart.yaml" and not own]
        self._templates += [Assumption(TEMPLATE, self.source.label(path), 1) for path in charts]
        templates = [posixpath.join(posixpath.dirname(path), "templates") for path in charts]
        claimed = tuple(each.rstrip("/") + "/" for each in (*templates, *map(posixpath.dirname, kustomizations)))
        selected = [path for path in paths if _image_of(path) or (not path.startswith(claimed) and self._select(path))]
        self._add_kustomizations(kustomizations)
        for path in selected:
            try:
                self.add_file(path)
            except Unrendered as error:
                self._templates.append(replace(error.problems[0], text=TEMPLATE))

    def result(self) -> Manifests:
        """Return everything that was added."""
        if not self._documents:
            files = [note.file for note in self._notes] or [""]
            raise BadInput(self._templates or [Assumption(NOTHING, files[0] if len(files) == 1 else "")])
        documents = self._in_release_namespace(self._documents)
        return Manifests(
            documents=tuple(self._distinct([each for each in documents if not _is_chaos(each)])),
            files=self._files,
            chaos=tuple(filter(_is_chaos, documents)),  # each runs alone, so they can share a name
            images=self._images,
            assumptions=(*self._notes, *self._parser.notes),
            untested=tuple(self._templates),
        )

    @cached_property
    def _has_kubectl(self) -> bool:
        return real_kustomize.is_available()

    def _read(self, path: str) -> bytes:
        file = self.source.label(path)
        if file not in self._files:
            self._keep(file, self.source.read(path))
        return self._files[file]

    def _keep(self, file: str, content: bytes) -> None:
        self._files[file] = content
        if len(self._files) > FILES_MAX or sum(map(len, self._files.values())) > BYTES_MAX:
            raise bad_input(TOO_LARGE.format(files=FILES_MAX, mebibytes=BYTES_MAX >> 20), file)

    def _select(self, path: str) -> bool:
        """Keep a file of a folder if it may be a manifest. Other files are not parsed, so their errors do not matter."""
        if not path.lower().endswith(SUFFIXES):
            if SECOND_SUFFIX.search(posixpath.basename(path)):
                self._notes.append(Assumption(OTHER_SUFFIX, self.source.label(path)))
            return False
        content = self.source.read(path)
        letters = content.replace(b"\0", b"")  # also of UTF-16
        if sum(word + b":" in letters or word + b'"' in letters for word in MANIFEST_WORDS) < 2:
            self._notes.append(Assumption(SKIPPED, self.source.label(path)))
            return False
        self._keep(self.source.label(path), content)
        return True

    def _add_kustomizations(self, paths: list[str]) -> None:
        """Build those that no other one includes."""
        builds = [Build(path, self.source, self._read, self._has_kubectl) for path in paths]
        included = {path for build in builds for path in build.files if path != build.path}
        roots = [each for each in builds if each.path not in included and each.root.fields.get("kind") != "Component"]
        for one, other in combinations(roots, 2):
            if one.files.keys() & other.files.keys():
                raise bad_input(OVERLAYS.format(other=self.source.label(other.path)), self.source.label(one.path))
        for build in roots:
            self._documents += build.documents(self._parser)

    def _add_description(self, file: str, text: str) -> None:
        try:
            check_description(_image_of(file), text, self._images)
        except ValueError as error:
            line = LINE.search(str(error))
            raise bad_input(str(error), file, int(line[1]) if line else 1) from None
        self._images[_image_of(file)] = text

    def _in_release_namespace(self, documents: list[Document]) -> list[Document]:
        """`helm template --namespace` sets the namespace only where a template asks for it."""
        rendered = [each for each in documents if each.is_from_helm]
        named = {each.namespace for each in rendered if each.obj["metadata"].get("namespace")} - {"kube-system"}
        unnamed = [each for each in rendered if not each.obj["metadata"].get("namespace")]
        if unnamed and len(named) == 1 and named != {"default"}:
            (namespace,) = named
            self._notes.append(unnamed[0].note(RELEASE_NAMESPACE.format(namespace=namespace)))
            for each in unnamed:
                each.obj["metadata"]["namespace"] = namespace
        return documents

    def _distinct(self, documents: list[Document]) -> list[Document]:
        found: dict[tuple[str, str], Document] = {}
        for document in documents:
            group = document.api_version.rpartition("/")[0]
            key = group if "." in group else "", document.key
            if (earlier := found.get(key)) and earlier.obj != document.obj:
                text = DUPLICATE.format(object=document.title, file=earlier.file, line=earlier.line)
                self._notes.append(document.note(text))
            found[key] = document
        return list(found.values())


def _image_of(path: str) -> str:
    name = posixpath.basename(path).lower()
    return "" if SECOND_SUFFIX.search(name) else name_in(name)


def _is_chaos(document: Document) -> bool:
    return is_chaos_mesh(document.obj) or is_litmus(document.obj)
