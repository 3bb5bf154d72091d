"""Chooses the one problem that the line above the diagram describes."""

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any

from core.dashboard.inspect.impairments import active_faults
from core.dashboard.inspect.twin.health import warnings
from core.engine.history.skips import active_skip
from core.engine.loop.clock_changes import SKIP_SECONDS_MAX
from core.journal.events import Outcome
from core.language import tr
from core.readmodel.cluster_view import ClusterView
from core.why.outlook import Outlook, of_component, of_members, of_nodes, of_subject
from core.why.silence import panel_of, unheard_nodes

CONTROL_PLANE = ("apiserver", "controller-manager", "scheduler")
SUBJECTS_MAX = 20  # of each group
TRAFFIC_SECONDS = 15
SKIP_MARGIN = 2.0  # seconds


def outlook_of(view: ClusterView) -> Outlook | None:
    """Return the most urgent problem. None if there is none, or if an exercise hides a part of the cluster."""
    return None if view.hidden else next(filter(None, _by_urgency(view)), None)


def _by_urgency(view: ClusterView) -> Iterator[Outlook | None]:
    """The control plane comes first, because the other timers depend on it. A problem that is over comes last."""
    yield of_subject(view, "etcd/")
    yield from (of_component(view, view.parts[name]) for name in CONTROL_PLANE if name in view.parts)
    unheard = unheard_nodes(view)
    nodes = of_nodes(view, unheard)
    if nodes and nodes.seconds is not None:
        yield nodes
    covered = frozenset(f"node/{name}" for name in unheard)
    yield from _each(view, (warning.subject for warning in warnings(view.objects, view.now)), covered)
    yield from _each(view, busy_services(view), covered)
    stopped = (part for part in view.parts.values() if not part.runs and part.node not in unheard)
    yield from (of_component(view, part) for part in stopped)
    yield from of_members(view)
    yield nodes
    for fault in active_faults(view):
        yield Outlook(f"fault/{fault.cure.target}", tr("An injected fault is active."), fault.text)
    for one, other in map(sorted, view.cuts):
        yield Outlook(panel_of(one), tr("{one} is partitioned from {other}.", one=one, other=other))


def _each(view: ClusterView, subjects: Iterable[str], covered: frozenset[str]) -> Iterator[Outlook | None]:
    return (of_subject(view, subject, covered) for subject in islice(subjects, SUBJECTS_MAX))


def busy_services(view: ClusterView) -> Iterable[str]:
    """The Services with recent requests: those with failures first, then the slowest."""
    counts = [count for entry in view.traffic(view.now - TRAFFIC_SECONDS) for count in entry.counts]
    counts.sort(key=lambda count: (count.outcome == Outcome.SUCCESS, -count.millis))
    return dict.fromkeys(f"service/{count.service}" for count in counts)


def outlook_fields(view: ClusterView) -> dict[str, Any]:
    """Return what the dashboard and the text view show. Empty without a problem.

    `due` is a cluster time, and `skip_to` is in seconds since the cluster started.
    """
    outlook = outlook_of(view)
    if outlook is None:
        return {}
    fields: dict[str, Any] = {"subject": outlook.subject, "headline": outlook.headline, "detail": outlook.detail}
    if outlook.next is None:
        return fields
    fields["next"] = outlook.next.said
    if outlook.seconds is None or view.is_past:
        return fields
    fields |= {"event": outlook.next.text, "due": view.now + outlook.seconds}
    if active_skip(view.cluster):
        return fields | {"is_skipping": True}
    # A running clock slows down in time for you to watch the event. A paused clock stops when it has happened.
    seconds = outlook.seconds + (SKIP_MARGIN if view.cluster.paused else -SKIP_MARGIN)
    if SKIP_MARGIN <= seconds <= SKIP_SECONDS_MAX:
        fields["skip_to"] = round(view.now + seconds - view.cluster.started)
    return fields
