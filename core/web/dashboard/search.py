"""Finds objects and components by name, kind, namespace, label or health, and concepts by name.

docs/dashboard.md has the syntax.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from core.analysis.incidents import detection
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.why.availability import panel_of
from core.analysis.why.subjects import address_of
from core.lib.apimachinery.labelselectors import label_selector
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.resources import CHATTER, WORKLOADS
from core.lib.language import tr, trc
from core.web.dashboard.concepts.matching import Rank, matching_concepts
from core.web.dashboard.concepts.places import Place, place_of

QUERY_MAX = 400  # characters
WORDS_MAX = 8
LISTED_MAX = 30
CONCEPTS_MAX, LEADING_MAX = 6, 3  # in all, and before the objects that only contain the words
FILTER_SIGNS = ("=", ":")
FIRST = ("nodes", "services", *WORKLOADS, "pods")


class BadQuery(ValueError):
    """The message explains what is wrong with the query."""


class Entry(NamedTuple):
    """Something that has a panel. `kind_names` are the words that kubectl accepts for its kind."""

    subject: str
    kind: str
    name: str
    namespace: str = ""
    labels: Mapping[str, str] | None = None
    kind_names: tuple[str, ...] = ()


class ConceptEntry(NamedTuple):
    """A concept and its place. If `is_leading`, the query names it, and is not merely a part of its name."""

    name: str
    place: Place
    is_leading: bool


@dataclass(frozen=True, slots=True)
class Results:
    """The matches of a query, best first, or its error. The first `named` matches have a word as their whole name."""

    matches: list[Entry] = field(default_factory=list)
    error: str = ""
    concepts: list[ConceptEntry] = field(default_factory=list)
    named: int = 0

    @property
    def listed(self) -> list[Entry]:
        """The matches that a page lists."""
        return self.matches[:LISTED_MAX]

    @property
    def rows(self) -> list[Entry | ConceptEntry]:
        """The listed matches and the concepts. An object comes first for its own name."""
        leading = [concept for concept in self.concepts if concept.is_leading]
        others = [concept for concept in self.concepts if not concept.is_leading]
        return [*self.listed[: self.named], *leading, *self.listed[self.named :], *others]

    @property
    def is_filter(self) -> bool:
        """Whether the page shows only the matches. A query that finds nothing but concepts hides no object."""
        return not self.error and bool(self.matches or not self.concepts)

    @property
    def subjects(self) -> list[str]:
        """The panels of all matches."""
        return [entry.subject for entry in self.matches]


@isolating
def search(view: ClusterView, query: str) -> Results | None:
    """Return what matches every word of `query`, or None if it has no words."""
    words = query.split()
    if not words:
        return None
    if len(query) > QUERY_MAX or len(words) > WORDS_MAX:
        return Results(error=tr("Enter at most {words} words and {size} characters.", words=WORDS_MAX, size=QUERY_MAX))
    try:
        tests = [_test(view, word) for word in set(words)]
    except BadQuery as error:
        return Results(error=str(error))
    matches = [entry for entry in _entries(view) if all(test(entry) for test in tests)]
    names = {word.lower() for word in words}
    matches.sort(key=lambda entry: entry.name not in names)
    named = [entry for entry in matches if entry.name in names]
    return Results(matches, concepts=_concepts(view, words, named), named=len(named))


def _concepts(view: ClusterView, words: list[str], named: list[Entry]) -> list[ConceptEntry]:
    """Leave out a concept whose place is the panel of a `named` entry. A query with a filter asks for objects only."""
    if any(_is_failing(word) or sign in word for word in words for sign in FILTER_SIGNS):
        return []
    panels = {Place(entry.subject) for entry in named}
    found = []
    for position, (rank, concept) in enumerate(matching_concepts(" ".join(words))[:CONCEPTS_MAX]):
        place = place_of(view, concept)
        if place not in panels:
            found.append(ConceptEntry(concept.local_name, place, rank <= Rank.FIRST_WORDS and position < LEADING_MAX))
    return found


def _is_failing(word: str) -> bool:
    return word.lower() in ("failing", trc("a search word", "failing"))


def _test(view: ClusterView, word: str) -> Callable[[Entry], bool]:
    if "=" in word:
        try:
            selects = label_selector(word)
        except BadRequest:
            raise BadQuery(tr("{text} is not a label selector such as app=web.", text=word)) from None
        return lambda entry: entry.labels is not None and selects(entry.labels)
    word = word.lower()
    if _is_failing(word):
        failing = set(_failing(view))
        return lambda entry: entry.subject in failing
    prefix, _, value = word.partition(":")
    if prefix in ("ns", "namespace") and value:
        return lambda entry: entry.namespace == value
    if prefix == "kind" and value:
        return lambda entry: value in entry.kind_names
    return lambda entry: word in f"{entry.namespace}/{entry.name}".lower() or word in entry.kind_names


def _entries(view: ClusterView) -> Iterator[Entry]:
    """What the diagram draws comes first."""
    for resource in FIRST:
        yield from _objects(view, resource)
    members = (member["name"] for member in view.status["etcd"]["members"])
    processes = (part.target for part in view.parts.values() if part.kind != "node")
    kind = tr("component")
    yield from (Entry(panel_of(name), kind, name) for name in (*members, *processes))
    for resource in view.registry.by_name:
        if resource not in FIRST and resource not in CHATTER:
            yield from _objects(view, resource)


def _objects(view: ClusterView, resource: str) -> Iterator[Entry]:
    row = view.registry.by_name[resource]
    kind_names = (row.singular, row.plural, *row.short_names)
    for obj in view.objects.all(resource):
        key = key_of(obj)
        yield Entry(address_of(resource, key), row.kind, key.name, key.namespace, labels_of(obj), kind_names)


def _failing(view: ClusterView) -> Iterator[str]:
    """Yield the subjects of the cluster's problems, and the Pods that they affect."""
    if EXPLANATIONS in view.hidden:
        raise BadQuery(tr("During a drill, this list does not name failing objects. Use kubectl to find them."))
    for problem in detection.failing(view):
        yield from (problem.subject, *problem.affected)
