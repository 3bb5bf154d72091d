"""The rules in a node's kernel: for each Service, the endpoints that its cluster IP leads to."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cached_property

from core.analysis.gaps import GapKind, gaps_of
from core.analysis.incidents.tones import BAD, WAIT
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.proxy.saved_rules import SavedPort, saved_ports
from core.kubernetes.proxy.services import service_ports
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Portals, Rules
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.overwritten import ENDPOINT_SLICES
from core.lib.kube.pods import is_finished, is_ready, node_of
from core.lib.language import tr, trn
from core.models import State
from core.web.dashboard.marks.model import Replica
from core.web.dashboard.marks.pods import is_off, replica_of
from core.web.dashboard.parts.node_model import Endpoint, Kernel, Selection, ServiceRules

NEXT_UP, ENDPOINTS = 3, 5  # Services below the unfolded one; endpoints of each of its ports
NO_RULE = ""  # the target of a Service port that the kernel does not know


def kernel_of(view: ClusterView, disk: Disk | None, tones: Mapping[str, str], selection: Selection) -> Kernel:
    """Return a node's rules, with a selected or failing Service first. The past has no `disk`."""
    if disk is None:
        return Kernel(tr("Rules are not recorded for the past."))
    if view.hidden:
        return Kernel(tr("The rules stay hidden while the exercise hides its cause."))
    if is_off(view, disk.node):
        return Kernel(tr("The rules are lost, because they were only in memory."))
    reader = _RuleReader(view, disk, tones)
    ports = sorted(reader.ports, key=lambda port: (selection.rank(f"service/{port.service}"), *reader.urgency(port)))
    unfolded = [port for port in ports if selection.is_everything or port.service == ports[0].service]
    folded = list(map(reader.folded, ports))
    return Kernel(
        tr("Rules that kube-proxy wrote last") if reader.saved else tr("kube-proxy has written no rules."),
        [reader.unfolded(port, None if selection.is_everything else ENDPOINTS) for port in unfolded],
        [each for each, port in zip(folded, ports, strict=True) if port not in unfolded][:NEXT_UP],
        sorted(folded, key=lambda each: each.name),
    )


class _RuleReader:
    """Marks the rules of one node with the gaps that concern them."""

    def __init__(self, view: ClusterView, disk: Disk, tones: Mapping[str, str]) -> None:
        self.view, self.node, self.tones = view, disk.node, tones
        self.saved = list(_saved_ports(view, disk))
        self.stale: defaultdict[str, set[str]] = defaultdict(set)
        self.missing: defaultdict[str, set[str]] = defaultdict(set)
        own = [gap for gap in gaps_of(view) if gap.kind is GapKind.RULES and gap.node == self.node]
        self.outdated = {gap.key for gap in own}
        self.ports = [*self.saved, *_ports_without_rules(view, self.outdated, self.saved)]
        gaps = [*own, *(gap for gap in gaps_of(view) if gap.kind is GapKind.ENDPOINTS)]
        self.held_up = {gap.key for gap in gaps if gap.held_by}
        for gap in gaps:
            self.stale[gap.key].update(gap.stale)
            self.missing[gap.key].update(gap.missing)
        self.requested = {edge.target.removeprefix("Service/") for edge in view.recent_traffic.edges if edge.requests}

    def urgency(self, port: SavedPort) -> tuple[object, ...]:
        """Return a sort key: Services that stay outdated or fail come first, then busy ones, and the cluster's own last."""
        service = port.service
        is_system = service.startswith("kube-system/") or service == "default/kubernetes"
        is_fine = service not in self.held_up, f"service/{service}" not in self.tones, bool(port.endpoints)
        return *is_fine, service not in self.requested, is_system, port.name

    def folded(self, port: SavedPort) -> ServiceRules:
        """Return the rules of a Service port without their endpoints."""
        summary = trn("{count} endpoint", "{count} endpoints", len(port.endpoints))
        if port.target == NO_RULE:
            summary = tr("no rule yet")
        elif self._is_outdated(port):
            summary = tr("outdated")
        elif not port.endpoints:
            summary = tr("no endpoints")
        is_waiting = self._is_outdated(port) or not port.endpoints
        tone = self.tones.get(f"service/{port.service}") or (WAIT if is_waiting else "")
        address = f"{port.cluster_ip}:{port.port}" + ("" if port.protocol == "tcp" else f"/{port.protocol.upper()}")
        name = port.name.removeprefix("default/")
        return ServiceRules(name, f"service/{port.service}", address, summary, tone)

    def unfolded(self, port: SavedPort, most: int | None) -> ServiceRules:
        """Return them with up to `most` endpoints. Stale and missing ones are the last to be left out."""
        ruled = [self._endpoint(port, address) for address in port.endpoints]
        endpoints = [*ruled, *self._missing(port)]
        kept = sorted(endpoints, key=lambda each: not each.tone)[:most]
        listed = [each for each in endpoints if each in kept]
        left_out = len(endpoints) - len(listed)
        more = trn("{count} more endpoint", "{count} more endpoints", left_out) if left_out else ""
        return self.folded(port)._replace(note=self._note(port), endpoints=listed, more=more)

    def _is_outdated(self, port: SavedPort) -> bool:
        if port.target == NO_RULE or port.service in self.outdated:
            return True
        return any(self._is_stale(port, address) for address in port.endpoints) or any(self._missing(port))

    def _is_stale(self, port: SavedPort, address: str) -> bool:
        if not (stale := self.stale[port.service]):
            return False
        return not stale.isdisjoint((address, _ip(address), self._pod_keys.get(_ip(address), "")))

    def _endpoint(self, port: SavedPort, address: str) -> Endpoint:
        count, pod = len(port.endpoints), self._pods.get(_ip(address))
        found = Endpoint(address, "", None, "1" if count == 1 else f"1/{count}", "")
        if pod is not None:
            place = tr("Pod on this node") if node_of(pod) == self.node else tr("Pod on {node}", node=node_of(pod))
            found = found._replace(subject=f"pod/{key_of(pod)}", pod=replica_of(self.view, pod), note=place)
        if not self._is_stale(port, address):
            return found
        if pod is None:
            return found._replace(pod=Replica("", "failed"), note=tr("stale: its Pod is gone"), tone=BAD)
        return found._replace(note=_why_stale(pod), tone=WAIT)

    def _missing(self, port: SavedPort) -> Iterator[Endpoint]:
        """Yield the endpoints that lack a rule. Under a Local traffic policy, those of other nodes need none."""
        is_local = port.target == "DROP" or port.target.startswith("KUBE-SVL-")
        for name in sorted(self.missing[port.service]):
            found = Endpoint(name, "", None, "", tr("no rule yet"), WAIT)
            if "/" in name:
                pod = self.view.objects.get("pods", *name.split("/"))
                if pod is None or (is_local and node_of(pod) != self.node):
                    continue
                address = pod["status"].get("podIP", "")
                found = found._replace(address=address, subject=f"pod/{name}", pod=replica_of(self.view, pod))
            if found.address not in map(_ip, port.endpoints):
                yield found

    def _note(self, port: SavedPort) -> str:
        if port.target == NO_RULE:
            return tr("No rule matches this address, so connections get no response.")
        if not self.view.objects.get("services", *port.service.split("/")):
            return tr("The Service was deleted, but its rules still apply.")
        if port.proxy_port and not _has_proxy(self.view, self.node):
            return tr("Userspace mode: the rule redirects to kube-proxy, which is not listening.")
        if port.proxy_port:
            return tr(
                "Userspace mode: the rule redirects to port {port} of kube-proxy, which picks the endpoint.",
                port=port.proxy_port,
            )
        if port.target == "REJECT":
            return tr("Without endpoints, the rule rejects connections.")
        if port.target == "DROP":
            return tr("Without an endpoint on this node, the rule drops packets.")
        return tr("Session affinity: a client keeps its endpoint.") if port.has_affinity else ""

    @cached_property
    def _pods(self) -> dict[str, Obj]:
        """The Pods by address. An address on a node's own network names no single Pod."""
        pods = (pod for pod in self.view.objects.all("pods") if not pod["spec"].get("hostNetwork"))
        return {pod.get("status", {}).get("podIP", ""): pod for pod in sorted(pods, key=is_finished, reverse=True)}

    @cached_property
    def _pod_keys(self) -> dict[str, str]:
        """The key of the Pod that has an address, or that an EndpointSlice still names for it."""
        slices = self.view.objects.all(ENDPOINT_SLICES)
        listed = (endpoint for each in slices for endpoint in each.get("endpoints") or ())
        references = {each["addresses"][0]: each["targetRef"] for each in listed if each.get("targetRef")}
        named = {ip: f"{each.get('namespace')}/{each.get('name')}" for ip, each in references.items()}
        return {ip: str(key_of(pod)) for ip, pod in self._pods.items()} | named


def _saved_ports(view: ClusterView, disk: Disk) -> Iterator[SavedPort]:
    """A reboot clears the rules, and a kube-proxy in userspace mode loses its endpoints when it stops."""
    rules, portals = disk.note(Rules), disk.note(Portals)
    if rules is not None and rules.boot == disk.boot:
        yield from saved_ports(rules.text, portals.endpoints if portals and _has_proxy(view, disk.node) else {})


def _has_proxy(view: ClusterView, node: str) -> bool:
    proxy = view.parts.get(f"kube-proxy/{node}")
    return proxy is not None and proxy.state != State.STOPPED


def _ports_without_rules(view: ClusterView, outdated: set[str], saved: list[SavedPort]) -> Iterator[SavedPort]:
    """Only a Service with a gap on this node can lack a rule."""
    known = {(port.name, port.cluster_ip, port.port) for port in saved}
    for service in filter(None, (view.objects.get("services", *key.split("/")) for key in sorted(outdated))):
        for port in service_ports(service, ()):
            if (port.name, port.cluster_ip, port.port) not in known:
                yield SavedPort(port.name, port.protocol, port.cluster_ip, port.port, NO_RULE, ())


def _why_stale(pod: Obj) -> str:
    if is_deleting(pod):
        return tr("stale: its Pod is terminating")
    return tr("stale: no longer an endpoint") if is_ready(pod) else tr("stale: its Pod is not ready")


def _ip(address: str) -> str:
    return address.partition(":")[0]
