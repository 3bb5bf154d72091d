"""Chooses the place of a concept: the first of its panels that this cluster has and that you may open, or the manual."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from django.urls import reverse

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.why.subjects import address_of
from core.journal.events import Decided
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import container_statuses, is_ready, node_of
from core.lib.kube.taints import taints_of
from core.web.common.access.rights import Permission
from core.web.dashboard.application.fields import values_at
from core.web.dashboard.application.objects import is_system
from core.web.dashboard.concepts.table import Concept, manual_rows
from core.web.dashboard.inspect.controller.facts import MANAGERS, installed
from core.web.dashboard.inspect.hidden_components import hidden_reason
from core.web.dashboard.inspect.panel_access import why_not
from core.web.dashboard.inspect.registry import ONLY_NOW

PLACEHOLDER = re.compile(r"<([\w.-]+)>")
NEEDS_DISK = ("container/", "component/runtime/", "component/kube-proxy/")
DECISIONS_READ = 20
LOOKING, WORKING = frozenset({Permission.LOOK}), frozenset({Permission.LOOK, Permission.WORK})


class Place(NamedTuple):
    """The `subject` of a panel with a `section` in it, or else the `url` of a page of the manual."""

    subject: str = ""
    section: str = ""
    url: str = ""

    @property
    def label(self) -> str:
        """The subject, without the words that only select a kind of panel."""
        return self.subject.removeprefix("object/").removeprefix("component/").partition(",")[0].removesuffix("/")


def place_of(view: ClusterView, concept: Concept) -> Place:
    """Return where the concept can be seen. A drill closes the panels that explain, so it always gets the manual."""
    for pattern in () if EXPLANATIONS in view.hidden else concept.places:
        subject, _, section = _filled(view, pattern).partition("#")
        if subject and _can_open(view, subject):
            return Place(subject, section)
    return Place(url=manual_url(concept))


def manual_url(concept: Concept) -> str:
    """Return the URL of the concept's section of the manual, or else of its definition or its row."""
    if concept.manual:
        return reverse("manual") + concept.manual
    if concept.term:
        return f"{reverse('glossary')}#{concept.term.slug}"
    return reverse("manual") + manual_rows()[concept.rows[0]].manual


def _filled(view: ClusterView, pattern: str) -> str:
    """Return the pattern with the first candidate for its placeholder, or an empty string if there is none."""
    match = PLACEHOLDER.search(pattern)
    if match is None:
        return pattern
    name = match[1]
    candidates = CANDIDATES[name](view) if name in CANDIDATES else _addresses(view, name)
    first = next(candidates, "")
    return first and pattern.replace(match[0], first)


def _can_open(view: ClusterView, subject: str) -> bool:
    kind, _, name = subject.partition("/")
    if why_not(kind, LOOKING if view.is_shared else WORKING) or hidden_reason(view, kind, name):
        return False
    if view.is_past and (kind in ONLY_NOW or subject.startswith(NEEDS_DISK)):
        return False
    if kind == "component":
        return name in view.parts
    if kind == "controller":
        return any(name in installed(view, manager) for manager in MANAGERS if manager in view.parts)
    if subject == "controllers/cloud-controller-manager":
        return _can_open(view, "controller/cloud-node")
    return True


def _objects(view: ClusterView, resource: str) -> list[Obj]:
    """Return the objects of a resource, the user's first."""
    objects = view.objects.all(resource) if view.registry.find(resource) else []
    return sorted(objects, key=lambda obj: is_system((resource, *key_of(obj)), obj))


def _addresses(view: ClusterView, resource: str) -> Iterator[str]:
    return (address_of(resource, key_of(obj)) for obj in _objects(view, resource))


def _nodes(view: ClusterView) -> Iterator[str]:
    """Yield the nodes that have a machine and a Node object, the workers first."""
    names = (part.node for part in view.parts.values() if part.kind == "node")
    return iter(sorted((name for name in names if view.objects.get("nodes", "", name)), key=is_control_plane))


def _tainted_nodes(view: ClusterView) -> Iterator[str]:
    """While an exercise hides anything, a taint can be its cause."""
    return (name for name in _nodes(view) if not view.hidden and taints_of(view.find("nodes", "", name)))


def _ready_pods(view: ClusterView) -> Iterator[Obj]:
    return (pod for pod in _objects(view, "pods") if is_ready(pod) and f"node/{node_of(pod)}" in view.parts)


def _containers(view: ClusterView) -> Iterator[str]:
    for pod in _ready_pods(view):
        running = (name for name, status in container_statuses(pod).items() if "running" in (status.get("state") or {}))
        yield from (f"{key_of(pod)}/{name}" for name in running)


def _pods_with(field: str, view: ClusterView) -> Iterator[str]:
    """Yield the Pods whose `spec` has a field. A probe has results only in a Pod that runs."""
    pods = _ready_pods(view) if field.endswith("Probe") else _objects(view, "pods")
    return (str(key_of(pod)) for pod in pods if any(value for _, value in values_at(pod["spec"], field.split("."))))


def _tied_decisions(view: ClusterView) -> Iterator[str]:
    decisions = view.journal(Decided, most=DECISIONS_READ)
    return (f"{past.event.pod}@{past.seq}" for past in decisions if past.event.equals > 1)


def _services(view: ClusterView, *types: str) -> Iterator[str]:
    """Yield the Services that select Pods and have a cluster IP."""
    for service in _objects(view, "services"):
        spec = service["spec"]
        if spec.get("selector") and spec.get("type") in types and spec.get("clusterIP") != "None":
            yield str(key_of(service))


def _members(view: ClusterView, *roles: str) -> Iterator[str]:
    return (member["name"] for member in view.status["etcd"]["members"] if member["role"] in roles)


CANDIDATES: dict[str, Callable[[ClusterView], Iterator[str]]] = {
    "node": _nodes,
    "tainted-node": _tainted_nodes,
    "node-pool": lambda view: _addresses(view, NODE_POOLS),
    "pod": lambda view: (str(key_of(pod)) for pod in _ready_pods(view)),
    "pod-with-readiness-probe": partial(_pods_with, "containers.*.readinessProbe"),
    "pod-with-liveness-probe": partial(_pods_with, "containers.*.livenessProbe"),
    "pod-with-host-port": partial(_pods_with, "containers.*.ports.*.hostPort"),
    "pod-with-node-selector": partial(_pods_with, "nodeSelector"),
    "pod-with-affinity": partial(_pods_with, "affinity"),
    "tied-decision": _tied_decisions,
    "container": _containers,
    "service": lambda view: _services(view, "ClusterIP", "NodePort", "LoadBalancer"),
    "node-port-service": lambda view: _services(view, "NodePort"),
    "load-balancer-service": lambda view: _services(view, "LoadBalancer"),
    "leader": lambda view: _members(view, "leader"),
    "follower": lambda view: _members(view, "follower"),
}
"""The placeholders that stand for a name or a key. Any other is a resource, and stands for the panel of an object."""
