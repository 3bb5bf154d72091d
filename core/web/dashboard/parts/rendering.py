"""Renders a part by its name."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache

from django.template.loader import render_to_string

from core.analysis.incidents.detection import failing
from core.analysis.incidents.tones import BAD, pods_with_failures, tones_of
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.isolation import isolating
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of
from core.lib.language import tr, translate_noted
from core.web.dashboard.inspect.workload.facts import every
from core.web.dashboard.parts.model import Card, Detail
from core.web.dashboard.parts.names import DETAIL
from core.web.dashboard.parts.node.reader import node
from core.web.dashboard.parts.node.version import version_of
from core.web.dashboard.parts.node_model import NO_SELECTION, Selection
from core.web.dashboard.parts.scheduler import scheduler
from core.web.dashboard.parts.subjects import are_parts_hidden, workload_part
from core.web.dashboard.parts.workload import workload


def changed_html(view: ClusterView, name: str, selection: Selection, known_version: str) -> str:
    """Render a part. Return an empty string for a node that has not changed since the browser got `known_version`."""
    kind, _, key = name.partition("/")
    if kind != "node" or view.is_past or are_parts_hidden(view) or not DETAIL.fullmatch(name):
        return html_of(detail_of(view, name, selection))
    view = _with_cached_disks(view)
    version = version_of(view, key, selection)
    return "" if version == known_version else html_of(detail_of(view, name, selection), version)


@isolating
def detail_of(view: ClusterView, name: str, selection: Selection = NO_SELECTION) -> Detail:
    """Return a part, or only a note that explains why it cannot open."""
    if are_parts_hidden(view):
        return Detail([], [], note=tr("This part stays closed while the exercise hides its cause."))
    if not DETAIL.fullmatch(name):
        return Detail([], [], note=tr("The diagram has no such part."))
    kind, _, key = name.partition("/")
    view = _with_cached_disks(view)
    try:
        if kind == "scheduler":
            return scheduler(view, key)  # there, a node's color is a filter's result
        problems = failing(view)
        tones = dict.fromkeys(pods_with_failures(view, problems), BAD) | tones_of(view, problems)
        return _colored(node(view, key, tones, selection) if kind == "node" else workload(view, key), tones)
    except NothingThere as error:
        return Detail([], [], note=translate_noted(str(error)))


def _colored(detail: Detail, tones: Mapping[str, str]) -> Detail:
    """Give each card with a problem the color that its subject has in the diagram."""

    def colored(cards: Sequence[Card]) -> list[Card]:
        return [card._replace(tone=tones.get(card.subject, card.tone)) for card in cards]

    groups = [group._replace(cards=colored(group.cards)) for group in detail.groups]
    return detail._replace(summary=colored(detail.summary), groups=groups)


def _with_cached_disks(view: ClusterView) -> ClusterView:
    """Return a view that reads each disk once."""
    return replace(view, disk=cache(view.disk))


def html_of(detail: Detail, version: str = "") -> str:
    """Render a part."""
    return render_to_string("dashboard/parts/detail.html", {"detail": detail, "version": version})


@isolating
def part_names(view: ClusterView, most: int) -> list[str]:
    """Return the names of up to `most` parts of each kind. The cluster's own workloads come last."""
    if are_parts_hidden(view):
        return []
    workloads = sorted(every(view), key=lambda each: each.key.startswith("kube-system/"))
    pending = [pod for pod in view.objects.all("pods") if not node_of(pod)]
    return [
        *(workload_part(view, each.resource, each.key) for each in workloads[:most]),
        *(f"node/{key_of(each).name}" for each in view.objects.all("nodes")[:most]),
        *(f"scheduler/{key_of(pod)}" for pod in pending[:most]),
    ]
