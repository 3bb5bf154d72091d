"""The panel of all kinds, or of all objects of one."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, trn
from core.web.dashboard.inspect.everything import facts
from core.web.dashboard.inspect.node.facts import newcomer
from core.web.dashboard.inspect.node.panel import another
from core.web.dashboard.inspect.panel import Panel, well

SHOWN = 300


def everything(view: ClusterView, subject: str) -> Panel:
    """`subject`: a resource (`configmaps`, `storageclasses.storage.k8s.io`), or nothing for all kinds."""
    return of_kind(view, subject) if subject else all_kinds(view)


def objects(count: int) -> str:
    """`3 objects`"""
    return trn("{count} object", "{count} objects", count)


def all_kinds(view: ClusterView) -> Panel:
    """How many there are of each."""
    found = facts.kinds(view)
    total = sum(kind.count for kind in found)
    kinds = trn("{count} kind", "{count} kinds", len(found))
    return Panel(
        kick=tr("cluster state"),
        title=tr("All objects"),
        tone="api",
        why=well(
            tr(
                "What does the cluster store? {objects} of {kinds}. The diagram shows only some of them. Select a "
                "kind to list its objects.",
                objects=objects(total),
                kinds=kinds,
            )
        ),
        commands=("kubectl api-resources --verbs=list",),
        rows={"kinds": found},
    )


def of_kind(view: ClusterView, name: str) -> Panel:
    """Where each of them is opened."""
    resource, found = facts.objects(view, name)
    everywhere = " -A" if resource.namespaced else ""
    return Panel(
        kick=tr("objects by kind"),
        title=resource.kind,
        tone="api",
        why=well(
            tr(
                "How many are there? The cluster has {objects} of kind {kind}.",
                objects=objects(len(found)),
                kind=resource.kind,
            )
        ),
        acts=(another(newcomer(view)),) if name == "nodes" else (),
        commands=(f"kubectl get {resource.name}{everywhere}", f"kubectl explain {resource.name}"),
        rows={"objects": found[:SHOWN], "more": max(0, len(found) - SHOWN)},
    )
