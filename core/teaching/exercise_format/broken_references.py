"""Finds a broken reference among the subjects of a step, and among the current Pods of those that are workloads."""

from collections.abc import Iterable, Iterator
from fnmatch import fnmatchcase

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import PODS, Inputs, workload_selector
from core.analysis.references.model import Address, Kind, Reference
from core.analysis.references.table import TABLE, references_of
from core.lib.kube.objects import Obj, annotations_of, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.wellknown import REVISION
from core.web.dashboard.application.objects import matching, path_patterns

KINDS = [kind for kind in TABLE if kind != Kind.HOST]  # that is an assumed call


def broken_reference(view: ClusterView, subjects: Iterable[str], namespace: str) -> Reference | None:
    """Return the first one. A wildcard matches objects outside `namespace` only if it matches none inside."""
    sources = dict(_objects(view, subjects, namespace))
    inputs = Inputs(view, list(sources), reads_nodes=False)
    for resource, workload in inputs.workloads:
        pods = inputs.selected(key_of(workload).namespace, workload_selector(resource, workload))
        sources |= {(PODS, *key_of(pod)): pod for pod in pods if controller_of(pod)}
    replaced = set(_replaced_pods(view))
    current = [address for address, obj in sources.items() if address not in replaced and not is_deleting(obj)]
    references = references_of(view, *KINDS, sources=current) if current else ()
    return next((each for each in references if each.is_problem), None)


def _objects(view: ClusterView, subjects: Iterable[str], namespace: str) -> Iterator[tuple[Address, Obj]]:
    for pattern in path_patterns(subjects):
        resources = [name for name in view.registry.by_name if fnmatchcase(name, pattern.partition("/")[0])]
        objects = {(resource, *key_of(obj)): obj for resource in resources for obj in view.objects.all(resource)}
        found = matching(objects, pattern)
        for address in [each for each in found if each[1] == namespace] or found:
            yield address, objects[address]


def _replaced_pods(view: ClusterView) -> Iterator[Address]:
    """Yield the Pods whose workload already has a Pod from a newer template."""
    replicasets = {each["metadata"]["uid"]: each for each in view.objects.all("replicasets.apps")}
    pods = []
    for pod in view.objects.all(PODS):
        if (owner := controller_of(pod)) and not is_deleting(pod):
            parent = replicasets.get(owner["uid"], pod)
            revision = annotations_of(parent).get(REVISION, "")
            order = len(revision), revision, pod["metadata"]["creationTimestamp"]
            template = revision or labels_of(pod).get("controller-revision-hash", "")
            pods.append((order, (controller_of(parent) or owner)["uid"], template, key_of(pod)))
    newest = {workload: template for _, workload, template, _ in sorted(pods)}
    yield from ((PODS, *key) for _, workload, template, key in pods if template != newest[workload])
