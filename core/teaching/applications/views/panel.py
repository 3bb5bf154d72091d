"""The assumptions panel below the diagram of an imported cluster.

Only a visitor who can change the cluster gets it. *Change* opens a panel or the editor that the dashboard has anyway.
Only the users have a form of their own.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.resilience.presentation import location
from core.analysis.resilience.results import Assumption
from core.lib.kube.import_notes import CONFIGMAP, NAMESPACE
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.rates import RATE_MAX, peak_rate
from core.lib.kube.users import GROUPS_MAX, users_of
from core.models import Cluster, ClusterObject
from core.teaching.applications.notes import ImportAssumption, Kind
from core.terminal.kubectl.target import Target
from core.web.common import hooks
from core.web.common.found import cluster_named
from core.web.dashboard.inspect.stand_in import SECTION

Note = tuple[str, str]  # a file with its line, and a sentence


@dataclass(frozen=True, slots=True)
class Row:
    """One assumption.

    change, remove  addresses of the inspector
    section         the part of the panel `change` to show
    users           the rates and paths of the object `subject`
    """

    text: str
    location: str = ""
    change: str = ""
    section: str = ""
    remove: str = ""
    subject: str = ""
    users: tuple[tuple[int | str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class AssumptionsPanel:
    """The context of `applications/panel.html`. `secrets` has those that have no row of their own."""

    rows: tuple[Row, ...]
    secrets: tuple[Row, ...]
    invalid: tuple[Note, ...]
    not_simulated: tuple[Note, ...]
    skipped: tuple[Note, ...]
    rate_max: int = RATE_MAX


def panel_of(cluster: Cluster) -> AssumptionsPanel | None:
    """Return the panel, or None if the cluster was not imported, or an exercise hides something."""
    if not ClusterObject.objects.filter(
        cluster=cluster, resource="configmaps", namespace=NAMESPACE, name=CONFIGMAP
    ).exists():
        return None
    from core.teaching.applications.assumptions import assumptions_of  # other clusters need none of its modules

    view = ClusterView.of(cluster)
    if view.hidden or hooks.has_hidden_cause(cluster) or not (notes := assumptions_of(view)):
        return None
    rows = tuple(_row(view, each) for each in notes.assumptions)
    secrets = tuple(_secret_rows(view, notes.namespaces, {each.change for each in rows}))
    return AssumptionsPanel(rows, secrets, _notes(notes.invalid), _notes(notes.not_simulated), _notes(notes.skipped))


@require_GET
@never_cache
def assumptions(request: HttpRequest, name: str) -> HttpResponse:
    """Return the content of the panel, which the page requests after a change."""
    cluster = cluster_named(name)
    return render(request, "applications/assumptions.html", {"cluster": cluster, "assumptions": panel_of(cluster)})


def _notes(notes: tuple[Assumption, ...]) -> tuple[Note, ...]:
    return tuple((location(each), each.text) for each in notes)


def _row(view: ClusterView, assumption: ImportAssumption) -> Row:
    text = assumption.text
    source = location(Assumption(text, assumption.file, assumption.line))
    if assumption.kind is Kind.NODES:
        return Row(text, source, change=_last_worker(view))
    if not (found := _target_of(view, assumption)):
        return Row(text, source)
    target, obj = found
    match assumption.kind:
        case Kind.USERS:
            return Row(text, source, subject=target.subject, users=_user_fields(obj))
        case Kind.SUPPLIED:
            return Row(text, source, change=f"edit/{target.subject}", remove=f"delete/{target.subject}")
        case Kind.STAND_IN:
            return Row(text, source, change=target.panel, section=SECTION)
        case _:
            return Row(text, source, change=f"edit/{target.subject}")


def _secret_rows(view: ClusterView, namespaces: tuple[str, ...], listed: set[str]) -> Iterator[Row]:
    """One assumption covers the placeholders of all Secrets, but you change them one at a time."""
    row = view.registry.by_name["secrets"]
    for namespace in namespaces:
        for key in map(key_of, view.objects.all(row.name, namespace)):
            if (change := f"edit/{Target(row, *key).subject}") not in listed:
                yield Row(str(key), change=change)


def _target_of(view: ClusterView, assumption: ImportAssumption) -> tuple[Target, Obj] | None:
    if assumption.target is None or (row := view.registry.find(assumption.target.resource)) is None:
        return None
    target = Target(row, assumption.target.namespace if row.namespaced else "", assumption.target.name)
    try:
        return target, view.find(row.name, target.namespace, target.name)
    except NothingThere:
        return None


def _last_worker(view: ClusterView) -> str:
    """A node's panel can add a node, and terminate this one."""
    names = [node["metadata"]["name"] for node in view.objects.all("nodes")]
    return f"node/{max(names, key=lambda name: (len(name), name))}" if names else ""


def _user_fields(obj: Obj) -> tuple[tuple[int | str, str], ...]:
    """An empty pair of fields adds a path."""
    groups: list[tuple[int | str, str]] = [(int(peak_rate(each.stages)), each.target) for each in users_of(obj)]
    groups.append(("", ""))
    return tuple(groups[:GROUPS_MAX])
