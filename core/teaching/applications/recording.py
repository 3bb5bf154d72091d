"""Stores the notes of an import in a ConfigMap of its cluster, so that forks and exported files keep them."""

import json
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests import Document, Manifests
from core.analysis.resilience.manifests.model import MESSAGE_MAX
from core.analysis.resilience.results import Assumption
from core.lib.kube.import_notes import CONFIGMAP, NAMESPACE, NAMESPACES_KEY
from core.lib.kube.objects import Obj, labels_of
from core.lib.language import noted
from core.teaching.applications.notes import Kind, Target, content_digest
from core.teaching.applications.planning import ImportPlan

ENTRIES_MAX = 100  # of each list, so that the ConfigMap stays below its limit of 1 MiB
FILE_MAX = 200  # characters
ENTRY_KINDS = ("Service", "Ingress", "HTTPRoute", "Gateway")

NEW_NAMESPACES = noted("These namespaces are not in the input, so the simulator creates them: {verbatim}.")


def workload_namespaces(plan: Plan) -> set[str]:
    """Return the namespaces in which the application runs, or receives requests."""
    documents = (*(each.document for each in plan.templates()), *plan.of_kind(*ENTRY_KINDS))
    return {each.namespace for each in documents}


def notes_configmap(view: ClusterView, manifests: Manifests, planned: ImportPlan) -> Obj:
    """Return the ConfigMap. Each key has a list in JSON."""
    plan = planned.plan
    lists: dict[str, Iterable[Any]] = {
        "assumptions": _assumptions(view, planned),
        "invalid": map(_entry, dict.fromkeys(plan.invalid)),
        "skipped": map(_entry, (*manifests.skipped, *manifests.untested)),
        "not-simulated": map(_entry, planned.not_simulated),
        NAMESPACES_KEY: sorted(workload_namespaces(plan)),
    }
    data = {key: json.dumps(list(islice(each, ENTRIES_MAX)), ensure_ascii=False) for key, each in lists.items()}
    metadata = {"name": CONFIGMAP, "namespace": NAMESPACE}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}


def _entry(note: Assumption) -> dict[str, Any]:
    return {"text": note.text[:MESSAGE_MAX], "file": note.file[-FILE_MAX:], "line": note.line}


def _assumptions(view: ClusterView, planned: ImportPlan) -> Iterator[dict[str, Any]]:
    """Those about stand-ins, users and nodes are not stored, because the cluster's other objects say them."""
    plan = planned.plan
    supplied = {cause.text: document for cause, document in plan.supplied}
    namespaces = sorted(document.name for document in supplied.values() if _is_plain_namespace(document))
    if namespaces:
        yield _entry(Assumption(NEW_NAMESPACES.format(verbatim=", ".join(namespaces)))) | {"kind": Kind.ADAPTED}
    for cause, document in plan.supplied:
        if not _is_plain_namespace(document) and (found := _stored(view, document)):
            target, obj = found
            yield _entry(cause) | {"kind": Kind.SUPPLIED, "target": target, "digest": content_digest(obj)}
    yield from (_entry(note) | {"kind": Kind.ADD_ON} for note in planned.add_ons)
    yield from (_entry(note) | {"kind": Kind.ADAPTED} for note in plan.assumptions if note.text not in supplied)


def _is_plain_namespace(document: Document) -> bool:
    """These share one sentence, because nothing about them can be wrong."""
    return document.kind == "Namespace" and not labels_of(document.obj)


def _stored(view: ClusterView, document: Document) -> tuple[Target, Obj] | None:
    row = view.registry.find_by_kind(document.api_version, document.kind)
    namespace = document.namespace if row and row.namespaced else ""
    if row and (obj := view.objects.get(row.name, namespace, document.name)):
        return Target(row.kind, row.name, namespace, document.name), obj
    return None
