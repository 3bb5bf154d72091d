"""The input of a report or an import: Kubernetes objects, each with its file and line."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from core.analysis.resilience.presentation import location
from core.analysis.resilience.results import Assumption
from core.lib.kube.objects import Obj
from core.lib.language import translate_noted
from core.terminal.kubectl.manifest.positions import Position

STDIN = "<stdin>"
PROBLEMS_MAX = 20
MESSAGE_MAX = 600  # characters


class BadInput(ValueError):
    """The input cannot be used. Each of the `problems` has a message, and its file and line if they are known."""

    def __init__(self, problems: Iterable[Assumption]) -> None:
        first = list(dict.fromkeys(problems))[:PROBLEMS_MAX]
        self.problems = tuple(Assumption(each.text[:MESSAGE_MAX], each.file, each.line) for each in first)
        super().__init__(self.problems)

    def __str__(self) -> str:
        return "\n".join(
            ": ".join(filter(None, (location(each), translate_noted(each.text)))) for each in self.problems
        )


class TooLarge(BadInput):
    """The input as a whole exceeds a limit."""


def bad_input(text: str, file: str = "", line: int = 0) -> BadInput:
    """Return the error for one problem."""
    return BadInput([Assumption(text, file, line)])


@dataclass(frozen=True, slots=True)
class Document:
    """One object as the user wrote it. If `is_generated`, Kustomize built it from the text at `position`."""

    obj: Obj
    file: str = ""
    position: Position = field(default_factory=lambda: Position(0))
    is_generated: bool = False
    is_from_helm: bool = False
    lacks_keys: bool = False  # an `envs` file of its generator is missing

    @property
    def line(self) -> int:
        """The line on which the object begins."""
        return self.position.line

    @property
    def kind(self) -> str:
        """Its kind."""
        return str(self.obj["kind"])

    @property
    def api_version(self) -> str:
        """Its group and version."""
        return str(self.obj["apiVersion"])

    @property
    def name(self) -> str:
        """Its name, or the prefix of a generated name."""
        metadata = self.obj["metadata"]
        return str(metadata.get("name") or metadata.get("generateName", ""))

    @property
    def namespace(self) -> str:
        """The namespace in which it is deployed, if its kind has one."""
        return str(self.obj["metadata"].get("namespace") or "default")

    @property
    def key(self) -> str:
        """`Kind/namespace/name`."""
        return f"{self.kind}/{self.namespace}/{self.name}"

    @property
    def title(self) -> str:
        """Its kind and name, for messages."""
        return f"{self.kind} {self.name}"

    def line_of(self, path: str) -> int:
        """Return the line of a field such as `spec.containers[0].image`, or else of its nearest parent."""
        return self.position.line_of(path)

    def note(self, text: str, path: str = "") -> Assumption:
        """Return a message that is located at a field."""
        return Assumption(text, self.file, self.line_of(path))


@dataclass(frozen=True, slots=True)
class Manifests:
    """One input.

    files     the original bytes of each file
    images    the text of each description, by the image's name
    untested  the templates and charts that could not be rendered
    skipped   the files and folders without manifests
    invalid   the documents that cannot be read
    """

    documents: tuple[Document, ...]
    files: dict[str, bytes] = field(default_factory=dict)
    chaos: tuple[Document, ...] = ()
    images: dict[str, str] = field(default_factory=dict)
    assumptions: tuple[Assumption, ...] = ()
    untested: tuple[Assumption, ...] = ()
    skipped: tuple[Assumption, ...] = ()
    invalid: tuple[Assumption, ...] = ()
