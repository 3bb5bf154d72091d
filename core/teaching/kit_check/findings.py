"""What the check reports."""

from collections import Counter
from enum import Enum, StrEnum, auto
from typing import NamedTuple

from core.lib.language import marked
from core.terminal.kits.config import toml_value

IMAGE, URL, COMMAND, API_VERSION, FILE, NAME = "image", "url", "command", "api", "file", "name"
IMAGE_ALIASES, CONTROLLER_ALIASES = "aliases.images", "aliases.controllers"
NODE_ALIASES, PORT_ALIASES = "aliases.nodes", "aliases.ports"


class Effect(Enum):
    """When a problem stops a learner."""

    ALWAYS = auto()
    IF_OPERATOR = auto()  # if the image is the operator of the page's custom resources
    NONE = auto()


class Verdict(StrEnum):
    """Whether a teacher can assign a page, from best to worst."""

    NO_OBSTACLE = "no-obstacle"
    NEEDS_ENTRIES = "needs-entries"
    FAILS_ON_KUBERNETES = "fails-on-kubernetes"
    CANNOT_WORK = "cannot-work"


TITLES = {
    Verdict.NO_OBSTACLE: marked("No obstacle found"),
    Verdict.NEEDS_ENTRIES: marked("Needs entries in kit.toml"),
    Verdict.FAILS_ON_KUBERNETES: marked("Also fails on Kubernetes"),
    Verdict.CANNOT_WORK: marked("Cannot work as written"),
}
NEEDS_KUBEADM = marked("needs the kubeadm layout")
ONE_WORKER = marked("may need a single worker")


class Entry(NamedTuple):
    """A key of `kit.toml` that would solve a problem. `is_found` means that `value` is a path that the kit has.

    In the table `images`, `value` is the catalog's equivalent of the image, if there is one.
    """

    table: str
    key: str
    value: str | int | tuple[str, ...] = ""
    is_found: bool = False

    def __str__(self) -> str:
        return f"[images.{toml_value(self.key)}]" if self.table == "images" else f"[{self.table}] {self.assignment}"

    @property
    def assignment(self) -> str:
        """Its line in its table."""
        return f"{toml_value(self.key)} = {toml_value(self.value)}"


class Problem(NamedTuple):
    """Something that will not work. `message` is in the reader's language.

    fails_on_kubernetes  a real cluster refuses it too
    """

    kind: str
    subject: str
    message: str
    entry: Entry | None = None
    effect: Effect = Effect.ALWAYS
    fails_on_kubernetes: bool = False

    @property
    def verdict(self) -> Verdict:
        """The verdict of a page that has no other obstacle."""
        if self.fails_on_kubernetes:
            return Verdict.FAILS_ON_KUBERNETES
        return Verdict.NEEDS_ENTRIES if self.entry else Verdict.CANNOT_WORK

    @property
    def is_stand_in(self) -> bool:
        """Whether it is about an image that runs without its own behavior."""
        return self.kind == IMAGE and self.entry is not None and self.effect != Effect.ALWAYS


class Finding(NamedTuple):
    """A problem at one line of a file."""

    path: str
    line: int
    problem: Problem

    def __str__(self) -> str:
        kind, subject, message, *_ = self.problem
        return f"{self.path}:{self.line}: {kind} {subject}: {message}"


class PageVerdict(NamedTuple):
    """A page, a manifest, or a folder with a final slash. `obstacles` are the findings that decide its verdict."""

    path: str
    obstacles: list[Finding]
    stand_ins: list[str]
    needs_kubeadm: bool
    may_need_one_worker: bool

    @property
    def notes(self) -> list[str]:
        """What the page needs of its cluster, untranslated."""
        applies = {NEEDS_KUBEADM: self.needs_kubeadm, ONE_WORKER: self.may_need_one_worker}
        return [note for note in applies if applies[note]]

    @property
    def verdict(self) -> Verdict:
        """The verdict of the worst obstacle."""
        verdicts = (each.problem.verdict for each in self.obstacles)
        return max(verdicts, key=list(Verdict).index, default=Verdict.NO_OBSTACLE)


class Report(NamedTuple):
    """`checked` counts the files that were read, `draft` is a `kit.toml`, and `skipped` has paths by the reason."""

    checked: int
    findings: list[Finding]
    draft: str
    notices: list[str]
    pages: list[PageVerdict]
    skipped: dict[str, list[str]]

    @property
    def has_failed(self) -> bool:
        """Whether the command exits with 1."""
        return bool(self.findings)

    @property
    def suggests_descriptions(self) -> bool:
        """Whether the draft has an entry for an image."""
        return any(each.problem.kind == IMAGE and each.problem.entry for each in self.findings)

    @property
    def pages_by_verdict(self) -> list[tuple[str, list[PageVerdict]]]:
        """The untranslated title of each verdict that occurs, with its pages."""
        groups = ((title, [page for page in self.pages if page.verdict == each]) for each, title in TITLES.items())
        return [(title, pages) for title, pages in groups if pages]

    @property
    def stand_ins(self) -> list[tuple[str, int]]:
        """Each image that runs as a stand-in, with the number of pages that use it, the most frequent one first."""
        return Counter(name for page in self.pages for name in page.stand_ins).most_common()
