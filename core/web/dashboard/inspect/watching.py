"""Who watches the cluster's objects: since which revision, how far behind, and what woke each last.

A component's control loops declare its watches (`core.simulator.engine.analysis.watches`). The journal records
deliveries only while a dashboard is open. A watcher's lag counts the watched changes that it has not received.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile

from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.analysis.readmodel.history import name_of
from core.analysis.why.availability import panel_of
from core.journal.events import Relisted, WatchDelivered
from core.kubernetes.apiserver.store.watch import Watch
from core.kubernetes.apiserver.store.watchcache import Event
from core.kubernetes.client.agenda import next_multiple
from core.lib.language import tr, trn
from core.models import State
from core.simulator.engine.analysis.watches import watches_of
from core.simulator.engine.components import CONTROL_LOOPS
from core.simulator.engine.loop.maintenance import RELIST_EVERY
from core.web.dashboard.inspect.drifting import Drift, drift_of
from core.web.dashboard.inspect.panel import Act, Why, wrong
from core.web.dashboard.inspect.replicas import ALONE, replicas
from core.web.dashboard.inspect.silence import Unavailability, unavailability_of
from core.web.dashboard.templatetags.formatting import span

SHOWN = 16  # watchers in the list of all
NAMED = 3  # resources in one line
EVENTS_SEARCHED = 200  # events that are searched for what last woke a control loop


@dataclass(frozen=True, slots=True)
class Woken:
    """What woke a watcher last: a change of `key` by `actor`, `age` seconds ago."""

    resource: str
    key: str
    actor: str
    age: float


@dataclass(frozen=True, slots=True)
class Watcher:
    """
    name      `kubelet/worker-1`, as a fault names it; of a client its user
    program   of a client only: `kubectl`
    watches   the resources it watches, and of which objects: `pods, spec.nodeName=worker-1`
    since     the revision at which it listed what there was; it watches what came after
    heard     the revision up to which it heard of all that it watches
    behind    changes it watches and has not heard of; None when there are more than is remembered
    woken     None when nothing is remembered
    silence   why it hears of nothing, if so
    lists_in  seconds until it lists everything anew
    drift     what it believes though it is not so, because its watch lost an event
    """

    name: str
    program: str
    watches: tuple[str, ...]
    since: int
    heard: int
    behind: int | None
    woken: Woken | None = None
    silence: Unavailability | None = None
    lists_in: float = 0.0
    drift: Drift | None = None

    @property
    def panel(self) -> str:
        """The subject of its panel; a client has none."""
        return "" if self.program else panel_of(self.name)

    @property
    def what(self) -> str:
        """All it watches, if that fits into a line."""
        if len(self.watches) <= NAMED:
            return "; ".join(self.watches)
        return trn("{count} resource", "{count} resources", len(self.watches))


@dataclass(frozen=True, slots=True)
class Watchers:
    """Those that are shown, and how many more there are."""

    shown: tuple[Watcher, ...] = ()
    more: int = 0

    @property
    def total(self) -> int:
        """Of all."""
        return len(self.shown) + self.more


def watchers(view: ClusterView) -> Watchers:
    """Clients first, then the control plane; of what is on nodes first who hears of nothing."""
    parts = [part for part in view.parts.values() if is_watching(view, part)]
    parts.sort(key=lambda part: (bool(part.node), unavailability_of(view, part.target) is None))
    clients = [of_client(watch, view) for watch in view.watching().clients]
    shown = (*clients, *of_components(view, parts[: max(0, SHOWN - len(clients))]))[:SHOWN]
    return Watchers(shown, len(clients) + len(parts) - len(shown))


def watcher(view: ClusterView, target: str) -> Watcher | None:
    """One component; None for what watches nothing or does not run."""
    part = view.part(target)
    return next(of_components(view, [part])) if is_watching(view, part) else None


def is_watching(view: ClusterView, part: Part) -> bool:
    """Whether it is a process that watches, and there is one. One that is paused still has its watches; one that waits to
    lead has none; of the past nobody knows."""
    machine = view.parts.get(f"node/{part.node}")
    is_stopped = State.STOPPED in (part.state, machine.state if machine else "")
    if view.is_past or part.kind not in CONTROL_LOOPS or is_stopped:
        return False
    rivals = ALONE if part.node else replicas(view, part.kind)
    return len(rivals.processes) < 2 or rivals.leader == part.target


def of_components(view: ClusterView, parts: Sequence[Part]) -> Iterator[Watcher]:
    """Each as a watcher."""
    watching = view.watching()
    delivered: dict[str, int] = {}
    for past in view.journal(WatchDelivered, most=EVENTS_SEARCHED):
        for name in past.event.watchers:
            delivered.setdefault(name, past.event.revision)
    for part in parts:
        informers = watches_of(part.kind, part.node)
        silence = unavailability_of(view, part.target)
        newest = delivered.get(part.target, 0)
        heard, is_known = max(watching.seen, newest), True
        if silence is not None and silence.age is not None:
            heard = watching.revision_at(view.now - silence.age)
            is_known = heard >= watching.start
        yield Watcher(
            name=part.target,
            program="",
            watches=tuple(", ".join(filter(None, (name, *only))) for name, only in informers.watched().items()),
            since=listed(view, part, silence),
            heard=heard,
            behind=sum(map(informers.concerns, after(heard, watching.changes))) if is_known else None,
            woken=woken(view, newest),
            silence=silence,
            lists_in=next_multiple(view.now, RELIST_EVERY) - view.now,
            drift=drift_of(view, part.target),
        )


def listed(view: ClusterView, part: Part, silence: Unavailability | None) -> int:
    """When it listed last: by the clock, or when it started; who hears of nothing has not listed since."""
    quiet = (silence.age if silence else 0.0) or 0.0
    lists = (past.event.revision for past in view.journal(Relisted, most=EVENTS_SEARCHED) if past.age >= quiet)
    started = view.watching().revision_at(view.now - part.age) if part.runs else 0
    return max(next(lists, 0), started)


def of_client(watch: Watch, view: ClusterView) -> Watcher:
    """A watch that a client holds open on the API server."""
    request = watch.request
    chosen = (request.options.get(name) for name in ("labelSelector", "fieldSelector"))
    where = request.resource
    if request.namespace:
        where = tr("{resource} in {namespace}", resource=request.resource, namespace=request.namespace)
    return Watcher(
        name=request.user.name,
        program=request.user_agent.partition("/")[0],
        watches=(", ".join(filter(None, (where, *chosen))),),
        since=watch.since,
        heard=watch.revision,
        behind=sum(map(watch.hears, after(watch.revision, view.watching().changes))),
        woken=woken(view, watch.woken.revision) if watch.woken else None,
    )


def after(revision: int, changes: Sequence[Event]) -> Iterator[Event]:
    """Those of the `changes`, which are in order, that came after `revision`; the newest first."""
    return takewhile(lambda event: event.revision > revision, reversed(changes))


def woken(view: ClusterView, revision: int) -> Woken | None:
    """By the change that made `revision`; None when there is none, or it is forgotten."""
    written = view.watching().written(revision) if revision else None
    if written is None:
        return None
    resource, path, actor, time, _ = written
    return Woken(resource, name_of(path, resource), actor, view.now - time)


def why_drifting(watcher: Watcher | None) -> Why | None:
    """The sentence on top of the panel of who acts on the past; None for all others."""
    if watcher is None or watcher.drift is None or not watcher.drift.is_lost:
        return None
    return wrong(
        tr(
            "Why is it acting on stale data? Its watch dropped an event, so its informer cache has an outdated "
            "view of {subject}. The cache is corrected when that object changes again, or at the next relist in "
            "{span}.",
            subject=watcher.drift.subject,
            span=span(watcher.lists_in),
        )
    )


def acts(watcher: Watcher | None) -> tuple[Act, ...]:
    """What can be done to its watch."""
    if watcher is None:
        return ()
    if watcher.drift:
        return (Act("relist", watcher.name, label=tr("Relist")),)
    return (Act("drop", watcher.name, label=tr("Drop next watch event")),)
