"""A Service is a name and an address that no machine has: it exists as endpoints, and as rules on every node."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Key, Obj, key_of, labels_of
from core.lib.kube.services import HEADLESS, service_endpoints, target_pod
from core.lib.kube.wellknown import SERVICE_NAME
from core.linux.network.dump import parse
from core.models import ProxyMode
from core.web.dashboard.inspect.component.facts import rules as rules_on
from core.web.dashboard.inspect.silence import FailurePoint, unavailability_of
from core.web.dashboard.inspect.widgets.chains import Step, steps

SLICES = "endpointslices.discovery.k8s.io"
RULES_SHOWN = 24
OUT_OF_DATE = frozenset({FailurePoint.PROCESS, FailurePoint.WIRE})


@dataclass(frozen=True, slots=True)
class Endpoint:
    """An address behind the Service, and the pod it belongs to, if it is one of the cluster."""

    address: str
    is_ready: bool
    pod: str
    node: str


@dataclass(frozen=True, slots=True)
class Service:
    """
    address    its virtual address; `None` for a headless one, empty for a mere name
    ports      `80 → 8080`
    selector   `app=web,tier=front`; empty when others write its endpoints
    alias      of the type ExternalName: the name that DNS answers with
    deaf       nodes whose kube-proxy hears of no change, so that their rules may be old
    relayed    nodes whose kube-proxy is in userspace mode
    """

    key: Key
    type: str
    address: str
    ports: tuple[str, ...]
    selector: str = ""
    alias: str = ""
    endpoints: tuple[Endpoint, ...] = ()
    deaf: tuple[str, ...] = ()
    relayed: tuple[str, ...] = ()

    @property
    def ready(self) -> int:
        """How many endpoints get connections."""
        return sum(endpoint.is_ready for endpoint in self.endpoints)

    @property
    def is_virtual(self) -> bool:
        """Whether it has an address that a packet can be sent to."""
        return self.address not in ("", HEADLESS)


def read(view: ClusterView, namespace: str, name: str) -> Service:
    """Raises NothingThere."""
    obj = view.find("services", namespace, name)
    slices = [piece for piece in view.objects.all(SLICES, namespace) if labels_of(piece).get(SERVICE_NAME) == name]
    relayed = (part.node for part in view.parts.values() if part.mode == ProxyMode.USERSPACE)
    return replace(service(obj, slices, deaf_nodes(view)), relayed=tuple(relayed))


def every(view: ClusterView) -> list[Service]:
    """All of them, in the order of their names."""
    slices = defaultdict(list)
    for piece in view.objects.all(SLICES):
        slices[Key(key_of(piece).namespace, labels_of(piece).get(SERVICE_NAME, ""))].append(piece)
    return [service(obj, slices[key_of(obj)]) for obj in view.objects.all("services")]


def service(obj: Obj, slices: Iterable[Obj], deaf: tuple[str, ...] = ()) -> Service:
    """Of the object and its EndpointSlices."""
    spec, key = obj.get("spec") or {}, key_of(obj)
    return Service(
        key=key,
        type=spec.get("type", "ClusterIP"),
        address=spec.get("clusterIP", ""),
        ports=tuple(f"{port['port']} → {port.get('targetPort', port['port'])}" for port in spec.get("ports") or ()),
        selector=",".join(f"{label}={value}" for label, value in (spec.get("selector") or {}).items()),
        alias=spec.get("externalName", ""),
        endpoints=tuple(endpoint(entry, key.namespace) for piece in slices for entry in service_endpoints(obj, piece)),
        deaf=deaf,
    )


def endpoint(entry: Obj, namespace: str) -> Endpoint:
    """Of one entry of a slice. Readiness that is not set counts as ready, as the API has it."""
    return Endpoint(
        address=", ".join(entry.get("addresses") or ()),
        is_ready=(entry.get("conditions") or {}).get("ready") is not False,
        pod=str(target_pod(entry, namespace) or ""),
        node=entry.get("nodeName", ""),
    )


def deaf_nodes(view: ClusterView) -> tuple[str, ...]:
    """Where a packet may still go by old rules."""
    proxies = [part for part in view.parts.values() if part.kind == "kube-proxy"]
    return tuple(
        part.node
        for part in proxies
        if (silence := unavailability_of(view, part.target)) and silence.failure_point in OUT_OF_DATE
    )


@dataclass(frozen=True, slots=True)
class OnNode:
    """A node's rules for a Service, and the same as a tree of `chains`. `is_historical`: they lead to its kube-proxy,
    which is in userspace mode."""

    node: str
    lines: tuple[str, ...]
    is_historical: bool
    chains: tuple[Step, ...] = ()


def rules(view: ClusterView, found: Service) -> list[OnNode]:
    """Of a node that runs and hears of changes; and of one of each mode, where kube-proxies differ in it."""
    marks = [str(found.key), *([f"{found.address}/32"] if found.is_virtual else ())]
    shown: dict[str, OnNode] = {}
    if view.is_past:
        return []
    for part in view.parts.values():
        if part.kind != "kube-proxy" or part.mode in shown or part.node in found.deaf:
            continue
        if view.parts[f"node/{part.node}"].runs:
            all_rules = rules_on(view.disk(part.node), view.boot(part.node))
            lines = tuple(line for line in all_rules if any(mark in line for mark in marks))
            tables = parse("\n".join(all_rules))
            chains = tuple(steps(tables, found.address))
            shown[part.mode] = OnNode(part.node, lines[:RULES_SHOWN], part.mode == ProxyMode.USERSPACE, chains)
    return [one for one in shown.values() if one.lines]
