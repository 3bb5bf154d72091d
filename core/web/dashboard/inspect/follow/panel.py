"""The panel of a followed write: a waterfall of all that it caused, each row of which can be played on the diagram."""

from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import path_of
from core.journal.consequences import Change, Span
from core.journal.events import RuntimeCalled
from core.lib.language import marked, tr, trn
from core.web.dashboard.inspect.follow import facts, words
from core.web.dashboard.inspect.follow.facts import Followed
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.templatetags.formatting import lasting

OVER = 60.0  # virtual seconds after the last action: from then on the page does not request the panel again
LEAST = 0.5  # percent of the axis that even the shortest action gets
REAL = marked(
    "A real cluster does not record causes. Its API server can export each request as a trace span "
    "(--tracing-config-file), but you have to reconstruct from audit logs which change triggered which."
)
FREE = marked("No component called another directly: each one reacted to a change that it saw through a watch.")
CALLED = marked(
    "Only containerd was called directly, by the kubelet. Every other component reacted to a change "
    "that it saw through a watch."
)


class Bar(NamedTuple):
    """On the axis of the whole, in percent: the wait, then the work."""

    waits: float
    begins: float
    lasts: float

    @property
    def waited(self) -> float:
        """How much of the axis the wait takes."""
        return self.begins - self.waits


class Row(NamedTuple):
    """
    who, did   the action in words
    wait       how long it waited, if that can be seen
    took       how long it took, if it did
    proof      the panel that shows it
    version    of a change: its key in etcd as it was then
    how        how a write went, in sentences
    at         the virtual time
    leads      whether something followed from it
    is_open    whether that is seen at first
    closes     how many rows end with it, for their template
    """

    id: str
    who: str
    did: str
    wait: str
    took: str
    bar: Bar
    proof: str
    version: str
    how: tuple[str, ...]
    at: float
    leads: bool
    is_open: bool
    closes: int

    @property
    def closing(self) -> range:
        """To be gone through in the template."""
        return range(self.closes)


def follow(view: ClusterView, subject: str) -> Panel:
    """`subject`: a revision of the store."""
    found = facts.read(view, subject)
    root = found.root
    assert isinstance(root.what, Change)
    spans = list(root.every())
    return Panel(
        kick=tr("trace of a write"),
        title=words.sentence(root, found.states.get(root.what.revision)),
        tone="api",
        why=well(why(spans)),
        notes=tuple(notes(found)),
        commands=("kubectl get events -A --watch",),
        facts=found,
        rows={
            "spans": list(rows(found)),
            "before": [(words.sentence(Span("", one, 0, 0, 0)), one.revision) for one in found.before],
            "real": tr(REAL),
            "is_over": view.now - max(span.end for span in spans) > OVER,
            "lasted": lasting(max(span.end for span in spans) - root.begun),
        },
    )


def why(spans: list[Span]) -> str:
    """The sentence on top."""
    root, *others = spans
    if not others:
        return tr("What did this write cause? It has not changed any other object yet.")
    who = {words.author(span.what, span.steps).name for span in others}
    within = lasting(max(span.end for span in others) - root.begun)
    is_called = any(isinstance(span.what, RuntimeCalled) for span in others)
    values = {
        "actions": trn("{count} action", "{count} actions", len(others)),
        "components": trn("{count} component", "{count} components", len(who)),
        "how": tr(CALLED if is_called else FREE),
    }
    if within:
        return tr("What did this write cause? {actions} by {components} within {span}. {how}", span=within, **values)
    return tr("What did this write cause? {actions} by {components}. {how}", **values)


def notes(found: Followed) -> Iterator[str]:
    """What must be known to read it rightly."""
    yield tr("Each row was caused by the row that it is nested under. All times are in cluster time.")
    if found.unseen:
        yield trn(
            "{count} of these changes happened while the dashboard was closed, so only its result was recorded.",
            "{count} of these changes happened while the dashboard was closed, so only their results were recorded.",
            found.unseen,
        )
    if found.more:
        yield trn(
            "{count} more resulting change is not shown.",
            "{count} more resulting changes are not shown.",
            found.more,
        )


def rows(found: Followed) -> Iterator[Row]:
    """The tree as a list, each before what followed from it."""
    root = found.root
    end = max(span.end for span in root.every())
    scale = 100 / max(end - root.begun, 1e-9)
    sizes = sizes_of(root)
    left: list[tuple[Span, bool, int]] = [(root, True, 0)]  # with whether it is open, and how many end with it
    while left:
        span, is_open, closes = left.pop()
        yield row(found, span, scale, is_open, 0 if span.after else closes + 1)
        chosen = opened(span, sizes)
        last = len(span.after) - 1
        left += [
            (each, each.id in chosen, closes + 1 if number == last else 0) for number, each in enumerate(span.after)
        ][::-1]


def row(found: Followed, span: Span, scale: float, is_open: bool, closes: int) -> Row:
    """One of them; `scale`: percent a second."""
    what, steps = span.what, span.steps
    state = found.states.get(what.revision) if isinstance(what, Change) else None
    begun = found.root.begun
    begins = min((span.begun - begun) * scale, 100 - LEAST)
    return Row(
        id=span.id,
        who=words.author(what, steps).name,
        did=words.did(what, state, steps),
        wait=lasting(span.begun - span.since),
        took=lasting(span.end - span.begun),
        bar=Bar(min((span.since - begun) * scale, begins), begins, max(LEAST, (span.end - span.begun) * scale)),
        proof=words.subject(what),
        version=version(what) if isinstance(what, Change) else "",
        how=tuple(words.how(steps)),
        at=span.end,
        leads=bool(span.after),
        is_open=is_open or not span.after,
        closes=closes,
    )


def version(change: Change) -> str:
    """What opens the object as this change left it."""
    if not change.resource:
        return ""
    namespace, _, name = change.name.rpartition("/")
    return f"keys/{path_of(change.resource, namespace, name)}@{change.revision}"


def sizes_of(root: Span) -> Counter[str]:
    """How many followed from each, by its id."""
    sizes: Counter[str] = Counter()
    for span in reversed(list(root.every())):
        sizes[span.id] = sum(sizes[each.id] + 1 for each in span.after)
    return sizes


def opened(span: Span, sizes: Counter[str]) -> set[str]:
    """Of several alike that followed from the same, as the pods of a set, the one from which most came; of all others
    each."""
    most: dict[str, Span] = {}
    for each in span.after:
        alike = words.alike(each.what)
        if alike not in most or sizes[each.id] > sizes[most[alike].id]:
            most[alike] = each
    return {each.id for each in most.values()}
