"""Collects what the files of one input contain. A file that cannot be read is listed, and the others still count."""

import posixpath
import re
from collections.abc import Iterator
from contextlib import contextmanager
from time import monotonic

from core.analysis.resilience.manifests.model import PROBLEMS_MAX, BadInput, Document, Manifests, TooLarge, bad_input
from core.analysis.resilience.manifests.parsing import Parser
from core.analysis.resilience.manifests.placeholders import fill_in
from core.analysis.resilience.results import Assumption
from core.kubernetes.runtime.descriptions.configmaps import check_description, name_in
from core.lib.chaos_mesh import is_chaos_mesh, is_litmus
from core.lib.language import noted, noted_n
from core.simulator.engine.files import BadText, decode_text, decode_yaml
from core.terminal.kubectl.cli.files import BYTES_MAX, FILES_MAX

SKIPPED_MAX = 100  # entries of the list
SECONDS_MAX = 60  # after which no further chart or kustomization is rendered
SECOND_SUFFIX = re.compile(r"\.(ya?ml|json|toml)\.", re.IGNORECASE)
LINE = re.compile(r"\bline (\d+)")

TOO_LARGE = noted("the input is too large: the limit is {files} files and {mebibytes} MiB")
TOO_SLOW = noted("the input takes more than {seconds} seconds to render; pass only the folder of one application")
NOTHING = noted("the input has no Kubernetes objects")
SKIPPED = noted("The file has no Kubernetes objects to deploy, so it is skipped.")
DUPLICATE = noted("{object} is also defined at {file}:{line}. As with kubectl apply, this later definition applies.")
RELEASE_NAMESPACE = noted("The chart's objects without a namespace are deployed in {namespace}, like its others.")


class Contents:
    """The attributes become those of `Manifests`. The methods raise BadInput."""

    def __init__(self) -> None:
        self.parser = Parser()
        self.files: dict[str, bytes] = {}
        self.documents: list[Document] = []
        self.images: dict[str, str] = {}
        self.notes: list[Assumption] = []
        self.untested: list[Assumption] = []
        self.skipped: list[Assumption] = []
        self._deadline = monotonic() + SECONDS_MAX

    @contextmanager
    def listing_problems(self) -> Iterator[None]:
        """List what makes one file unusable, and go on. An input above a limit is still refused."""
        try:
            yield
        except TooLarge:
            raise
        except BadInput as error:
            self.parser.invalid += error.problems

    def keep(self, file: str, content: bytes) -> None:
        """Count a file against the limits, and keep its bytes."""
        self.files[file] = content
        if len(self.files) > FILES_MAX or sum(map(len, self.files.values())) > BYTES_MAX:
            raise TooLarge([Assumption(TOO_LARGE.format(files=FILES_MAX, mebibytes=BYTES_MAX >> 20), file)])

    def check_time(self) -> None:
        """Call this before you render something. Each program has its own limit, but an input can need hundreds."""
        if monotonic() > self._deadline:
            raise TooLarge([Assumption(TOO_SLOW.format(seconds=SECONDS_MAX))])

    def parse(self, file: str, content: bytes) -> list[Document]:
        """Return the objects of a manifest, or keep an image description."""
        self.keep(file, content)
        try:
            text = decode_text(content) if image_of(file) else decode_yaml(content)
        except BadText as error:
            raise bad_input(str(error), file, error.line) from None
        if image_of(file):
            self._add_description(file, text)
            return []
        problems = len(self.parser.invalid)
        documents = self.parser.parse(file, text)
        if not documents and len(self.parser.invalid) == problems:
            self.skipped.append(Assumption(SKIPPED, file))
        return documents

    def result(self) -> Manifests:
        """Return everything that was added."""
        if not self.documents:
            file = self.skipped[0].file if len(self.skipped) == 1 else ""
            hints = self.notes[: PROBLEMS_MAX - 1]
            raise BadInput([*self.parser.invalid, *self.untested] or [Assumption(NOTHING, file), *hints])
        placeholders = {note.text: note for each in reversed(self.documents) for note in fill_in(each)}
        documents = self._in_release_namespace(self.documents)
        return Manifests(
            documents=tuple(self._distinct([each for each in documents if not _is_chaos(each)])),
            files=self.files,
            chaos=tuple(filter(_is_chaos, documents)),  # each runs alone, so they can share a name
            images=self.images,
            assumptions=(*self.notes, *self.parser.notes, *reversed(placeholders.values())),
            untested=tuple(self.untested),
            skipped=_shortened(self.skipped),
            invalid=tuple(dict.fromkeys(self.parser.invalid)),
        )

    def _add_description(self, file: str, text: str) -> None:
        try:
            check_description(image_of(file), text, self.images)
        except ValueError as error:
            line = LINE.search(str(error))
            raise bad_input(str(error), file, int(line[1]) if line else 1) from None
        self.images[image_of(file)] = text

    def _in_release_namespace(self, documents: list[Document]) -> list[Document]:
        """`helm template --namespace` sets the namespace only where a template asks for it."""
        rendered = [each for each in documents if each.is_from_helm]
        named = {each.namespace for each in rendered if each.obj["metadata"].get("namespace")} - {"kube-system"}
        unnamed = [each for each in rendered if not each.obj["metadata"].get("namespace")]
        if unnamed and len(named) == 1 and named != {"default"}:
            (namespace,) = named
            self.notes.append(unnamed[0].note(RELEASE_NAMESPACE.format(namespace=namespace)))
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
                self.notes.append(document.note(text))
            found[key] = document
        return list(found.values())


def image_of(path: str) -> str:
    """Return the name of the image that a file describes, if it is a description."""
    name = posixpath.basename(path).lower()
    return "" if SECOND_SUFFIX.search(name) else name_in(name)


def _is_chaos(document: Document) -> bool:
    return is_chaos_mesh(document.obj) or is_litmus(document.obj)


def _shortened(skipped: list[Assumption]) -> tuple[Assumption, ...]:
    if (count := len(skipped) - SKIPPED_MAX) <= 0:
        return tuple(skipped)
    rest = noted_n("{count} more file or folder is skipped.", "{count} more files or folders are skipped.", count)
    return *skipped[:SKIPPED_MAX], Assumption(rest)
