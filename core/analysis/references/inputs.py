"""What the rows of the table read: a view's objects, indexed once, and the containers on its nodes."""

from collections.abc import Callable, Collection, Iterator, Mapping
from functools import cache, cached_property
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address, Field, Kind, Path, Reference, State
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Container
from core.lib.kube.checks import LABELS as LABELS
from core.lib.kube.checks import labels_field as labels_field
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import TEMPLATES, container_paths, container_statuses, node_of
from core.lib.kube.pods import template_of as pod_template
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.selectors import object_selector
from core.lib.language import Phrase, phrase
from core.linux.kernel.state import Listener
from core.linux.network.objects import ListedObjects, by_namespace
from core.models.fields import load_json

Verdict = tuple[State, Phrase | None, list[Field]]
PODS = "pods"
UNTRACKED = frozenset({"events", "events.events.k8s.io", "leases.coordination.k8s.io"})
"""Resources that change all the time, and that do not invalidate the cache."""


class PodSource(NamedTuple):
    """A Pod, or a workload's Pod template in the form of a Pod. `root` is where it lies in its object."""

    root: Field
    pod: Obj

    def field(self, path: Path, value: str = "") -> Field:
        """Return the field at a path in the Pod."""
        resource, namespace, name, root, _ = self.root
        return Field(resource, namespace, name, root + path, value)

    def containers(self) -> Iterator[tuple[Path, Obj]]:
        """Yield each container with its path, in the order of their start."""
        return container_paths(self.pod["spec"])


class Inputs:
    """The reads of one computation. With `only`, just these objects are sources."""

    def __init__(self, view: ClusterView, only: Collection[Address] | None, *, reads_nodes: bool) -> None:
        self.view, self.only, self.reads_nodes = view, only, reads_nodes
        self.get, self.all = view.objects.get, cache(view.objects.all)
        self.index = ListedObjects(self.all)
        self.versions = cache(view.versions)
        self.decoded: dict[tuple[Kind, Address], dict[str, str]] = {}  # the data of ConfigMaps and Secrets
        self.volumes = cache(lambda node: view.volumes(Disk(node)))
        self._rows = cache(view.container_rows)
        self._resource_of = cache(view.registry.find_by_group_kind)
        self._sockets = cache(view.listener_rows)
        self.verdicts: dict[tuple[Field, int | str, str], Verdict] = {}  # by Pod, port and protocol
        self._selected: dict[str, list[Obj]] = {}

    def sources(self, resource: str) -> list[Obj]:
        """Return the objects of a resource whose references are needed."""
        if self.only is None:
            return [] if resource in UNTRACKED else self.all(resource)
        return [obj for address in self.only if address[0] == resource and (obj := self.get(*address))]

    def selected(self, namespace: str, selector: Obj | None) -> list[Obj]:
        """Return the Pods that a LabelSelector matches."""
        if (query := f"{namespace} {selector}") not in self._selected:
            self._selected[query] = self._select(namespace, selector)
        return self._selected[query]

    def _select(self, namespace: str, selector: Obj | None) -> list[Obj]:
        pairs = ((selector or {}).get("matchLabels") or {}).items()
        groups = [self.index.find(PODS, _by_label, f"{namespace}/{key}={value}") for key, value in pairs]
        candidates = min(groups, key=len) if groups else self.index.find(PODS, by_namespace, namespace)
        if len(groups) == len(selector or ()) == 1:  # the index has answered
            return list(candidates)
        matches = object_selector(selector)
        return [pod for pod in candidates if matches(labels_of(pod))]

    @cached_property
    def objects(self) -> list[tuple[str, Obj]]:
        """All sources, each with its resource."""
        return [(resource, obj) for resource in self.view.registry.by_name for obj in self.sources(resource)]

    @cached_property
    def pods(self) -> list[PodSource]:
        """The Pods among the sources."""
        return [PodSource(Field.of(PODS, pod), pod) for pod in self.sources(PODS)]

    @cached_property
    def workloads(self) -> list[tuple[str, Obj]]:
        """The workloads among the sources that no other workload manages, each with its resource."""
        found = ((resource, obj) for resource in WORKLOADS for obj in self.sources(resource))
        return [each for each in found if (controller_of(each[1]) or {}).get("kind") not in ("Deployment", "CronJob")]

    @cached_property
    def pods_and_templates(self) -> list[PodSource]:
        """The Pods, and the templates of the workloads that select none."""
        return self.pods + [
            template_of(resource, obj)
            for resource, obj in self.workloads
            if not self.selected(key_of(obj).namespace, workload_selector(resource, obj))
        ]

    def running(self, pod: Obj, name: str) -> Container | None:
        """Return a container's record without its processes, or None if it does not run or its node cannot be read."""
        row = self._read(self._rows, pod, name)
        return Container.from_row(row | {"task": None}) if row else None

    def listeners(self, pod: Obj, name: str) -> list[Listener] | None:
        """Return a running container's sockets, or None as `running` does."""
        if self.only is None:
            rows = self._read(lambda node: self._sockets(), pod, name)
        else:  # a panel reads only the nodes of its own Pods
            rows = ((self._read(self._rows, pod, name) or {}).get("task") or {}).get("listeners")
        return None if rows is None else [Listener(**each) for each in rows]

    def published(self, pod: Obj, name: str, key: str) -> Any:
        """Return a value that the server in a running container has published, or None."""
        processes = ((self._read(self._rows, pod, name) or {}).get("task") or {}).get("processes") or ()
        return next((each["state"][key] for each in processes if key in each.get("state", ())), None)

    def _read(self, rows_of: Callable[[str], Mapping[str, str | None]], pod: Obj, name: str) -> Any:
        node, status = node_of(pod), container_statuses(pod).get(name, {})
        if not self.reads_nodes or self.view.is_past or f"node/{node}" in self.view.hidden or not started_at(pod, name):
            return None
        text = rows_of(node).get(status.get("containerID", "").rpartition("/")[2])
        return load_json(text) if text else None

    def by_name(self, kind: Kind, source: Field, target: Address, *, is_optional: bool = False) -> Reference:
        """Return a reference that is met if its target exists. Otherwise, it finds that name in other namespaces."""
        resource, _, name = target
        if self.get(*target) is not None:
            return Reference(kind, source, name, (Field(*target),), State.MET, is_optional)
        row = self.view.registry.find(resource)
        found = tuple(
            Field.of(resource, obj, (), str(key_of(obj))) for obj in self.index.find(resource, _by_name, name)
        )
        reason = phrase("{kind} {name} does not exist.", kind=row.kind if row else resource, name=name)
        return Reference(kind, source, name, found, State.BROKEN, is_optional, Field(*target), reason=reason)

    def address_of(self, reference: Obj, namespace: str) -> Address:
        """Resolve `apiVersion`, `kind` and `name`. A kind that the cluster lacks stands in for its resource."""
        row = self._resource_of(reference.get("apiVersion", "").rpartition("/")[0], reference["kind"])
        return (
            row.name if row else reference["kind"],
            "" if row and not row.namespaced else namespace,
            reference["name"],
        )


def template_of(resource: str, workload: Obj) -> PodSource:
    """Return a workload's Pod template."""
    pod: Obj = pod_template(workload) | {"kind": "Pod"}
    pod["metadata"] = pod["metadata"] | key_of(workload)._asdict()
    return PodSource(Field.of(resource, workload, TEMPLATES.get(resource, ())), pod)


def workload_selector(resource: str, workload: Obj) -> Obj | None:
    """Return a workload's LabelSelector. A CronJob has none."""
    selector: Obj | None = workload["spec"].get("selector")
    return {"matchLabels": selector} if resource == "replicationcontrollers" else selector


def started_at(pod: Obj, name: str) -> str:
    """Return the timestamp of a running container's start, or else an empty string."""
    state = container_statuses(pod).get(name, {}).get("state") or {}
    return (state.get("running") or {}).get("startedAt") or ""


def _by_label(pod: Obj) -> list[str]:
    return [f"{pod['metadata']['namespace']}/{key}={value}" for key, value in labels_of(pod).items()]


def _by_name(obj: Obj) -> list[str]:
    return [obj["metadata"]["name"]]
