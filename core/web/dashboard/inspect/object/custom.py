"""The parts of the object panel that only a custom object has."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.apiserver import tables
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import CHATTER
from core.lib.language import tr
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.object.words import Child
from core.web.dashboard.inspect.panel import Why, well

COLUMNS_MAX = 6
CELL_MAX = 60  # characters


def why(row: CustomResource) -> Why:
    """Return the sentence at the top of the panel."""
    return well(
        tr(
            "What is it? A custom object, defined by the CustomResourceDefinition {name}. The API server validates and "
            "stores it. Only a controller can act on it.",
            name=row.name,
        )
    )


def columns(view: ClusterView, row: CustomResource, obj: Obj) -> list[tuple[str, str]]:
    """Return the object's printer columns with their values, without its name and dates."""
    table = tables.table(row, [obj], view.now, {})
    pairs = list(zip(table["columnDefinitions"], table["rows"][0]["cells"], strict=True))[1:]
    shown = [(column["name"], cell) for column, cell in pairs if column["type"] != "date"]
    return [(name, "–" if cell is None else str(cell)[:CELL_MAX]) for name, cell in shown[:COLUMNS_MAX]]


def dependents(view: ClusterView, owner: Obj) -> list[Child]:
    """Return the objects of any kind that have an owner reference to `owner`."""
    uid, namespace = owner["metadata"]["uid"], key_of(owner).namespace
    return [
        Child(Target.of(row, obj).panel, key_of(obj).name, row.kind, "mute")
        for name, row in view.registry.by_name.items()
        if row.is_stored and not row.stored_as and name not in CHATTER
        for obj in view.objects.all(name, namespace)
        if any(reference["uid"] == uid for reference in obj["metadata"].get("ownerReferences") or ())
    ]
