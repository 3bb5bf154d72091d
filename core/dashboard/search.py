"""Finds objects and components by name, kind, namespace, label or health. docs/dashboard.md has the syntax."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from core.apimachinery.labelselectors import label_selector
from core.dashboard.feed.deadlines import pod_deadline
from core.dashboard.inspect.impairments import active_faults
from core.dashboard.inspect.twin.health import warnings
from core.dashboard.outlook import busy_services
from core.journal.events import Outcome
from core.kube.errors import BadRequest
from core.kube.objects import key_of, labels_of
from core.kube.pods import is_finished, is_ready, node_of
from core.kube.podsummary import summary
from core.kube.resources import CHATTER, WORKLOADS
from core.language import tr, trc
from core.readmodel.cluster_view import ClusterView
from core.readmodel.secrecy import EXPLANATIONS
from core.why.outlook import of_subject
from core.why.silence import panel_of, unheard_nodes
from core.why.subjects import address_of

QUERY_MAX = 400  # characters
WORDS_MAX = 8
LISTED_MAX = 30
RECENT = 10  # virtual seconds in which a failed request counts
FIRST = ("nodes", "services", *WORKLOADS, "pods")


class BadQuery(ValueError):
    """The message says what is wrong with the query."""


class Entry(NamedTuple):
    """Something that has a panel. `kind_names` are the words that kubectl accepts for its kind."""

    subject: str
    kind: str
    name: str
    namespace: str = ""
    labels: Mapping[str, str] | None = None
    kind_names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Results:
    """The matches of a query, best first, or its error."""

    matches: list[Entry] = field(default_factory=list)
    error: str = ""

    @property
    def listed(self) -> list[Entry]:
        """The matches that a page lists."""
        return self.matches[:LISTED_MAX]

    @property
    def subjects(self) -> list[str]:
        """The panels of all matches."""
        return [entry.subject for entry in self.matches]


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
    return Results(sorted(matches, key=lambda entry: entry.name not in words))


def _test(view: ClusterView, word: str) -> Callable[[Entry], bool]:
    if "=" in word:
        try:
            selects = label_selector(word)
        except BadRequest:
            raise BadQuery(tr("{text} is not a label selector such as app=web.", text=word)) from None
        return lambda entry: entry.labels is not None and selects(entry.labels)
    word = word.lower()
    if word in ("failing", trc("a search word", "failing")):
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
    """Yield the subjects of the health menu's faults and warnings, and the Pods and Services that they affect."""
    if EXPLANATIONS in view.hidden:
        raise BadQuery(tr("During a drill, this list does not name failing objects. Use kubectl to find them."))
    yield from (warning.subject for warning in warnings(view.objects, view.now))
    yield from (panel_of(part.target) for part in view.parts.values() if not part.runs)
    for fault in active_faults(view):
        yield from (fault.cure.target, panel_of(fault.cure.target))  # the target of a Pod or a Service is its subject
    members = (panel_of(member["name"]) for member in view.status["etcd"]["members"])
    yield from (subject for subject in (*members, *busy_services(view)) if of_subject(view, subject))
    paths = (path for entry in view.traffic(view.now - RECENT) for path in entry.paths)
    yield from (f"pod/{path.pod}" for path in paths if path.pod and path.outcome != Outcome.SUCCESS)
    unheard = unheard_nodes(view)
    yield from (f"node/{name}" for name in unheard)
    for pod in view.objects.all("pods"):
        deadline = None if is_ready(pod) else pod_deadline(pod, summary(pod))
        if (node_of(pod) in unheard and not is_finished(pod)) or (deadline is not None and deadline <= view.now):
            yield address_of("pods", key_of(pod))
