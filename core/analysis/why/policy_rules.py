"""The entries of a NetworkPolicy that miss the port or the Pods that they were written for."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.owners import may_be_test
from core.analysis.why.mismatches import path_text, with_correction, wrong_field
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.services import selects
from core.lib.language import marked, tr
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import FIELDS, INGRESS, Peer, admits, named_ports, rules_of, selects_pod

SERVICE_PORT = marked(
    "In the NetworkPolicy {name}, {field} has port {port} of the Service {service}, "
    "but a policy applies to the Pod's port, which is {target}"
)
ONLY_TCP = marked("In the NetworkPolicy {name}, {field} has port {port} for {written}, but the call uses {protocol}")
JOINED = marked(
    "In the NetworkPolicy {name}, {field} has both a podSelector and a namespaceSelector, so a Pod must match both, "
    "and none does"
)
SPLIT = marked(
    "In the NetworkPolicy {name}, {field} is an entry of its own, so its podSelector looks only in the policy's "
    "namespace, where it matches no Pod. The entry beside it admits every Pod of its namespaces"
)
LEFT_OUT = marked(
    "In the NetworkPolicy {name}, the rules in {field} have no effect, because policyTypes lacks {direction}"
)
POD_SELECTOR, NAMESPACE_SELECTOR = "podSelector", "namespaceSelector"


class RuleAt(NamedTuple):
    """A rule of a NetworkPolicy, with its `from` or `to` entries."""

    policy: Obj
    direction: str
    number: int
    rule: Obj
    peers: list[Obj]

    @property
    def side(self) -> str:
        """`from` or `to`."""
        return FIELDS[self.direction][1]

    def field(self, *path: str | int) -> Field:
        """Return a field of the rule."""
        return Field.of(POLICIES, self.policy, ("spec", FIELDS[self.direction][0], self.number, *path))


class ServicePort(NamedTuple):
    """The entry `index` in the `ports` of a rule has a Service's `port`, which leads to the `target` port of a Pod."""

    index_in_rule: int
    service: Obj
    port: int
    target: int


def rules_in(policy: Obj, direction: str) -> list[RuleAt]:
    """Return the rules of one direction."""
    return [RuleAt(policy, direction, number, *each) for number, each in enumerate(rules_of(policy, direction))]


def service_ports(view: View, at: RuleAt, server: Obj) -> Iterator[ServicePort]:
    """Yield the ports of a rule that a Service translates on the way to a Pod, which has no such port itself."""
    declared = list(named_ports(Peer("", server)))
    ports = [(service, port) for service in _services_of(view, server) for port in service["spec"].get("ports") or ()]
    own = {number for _, _, number in declared} | {port.get("targetPort") for _, port in ports}
    for index, entry in enumerate(at.rule.get("ports") or ()):
        if not isinstance(number := entry.get("port"), int) or number in own or entry.get("endPort"):
            continue
        for service, port in ports:
            target = next(
                (each for name, _, each in declared if name == port.get("targetPort")), port.get("targetPort")
            )
            is_same = number in (port["port"], port.get("nodePort")) and entry.get("protocol") == port.get("protocol")
            if is_same and isinstance(target, int):
                yield ServicePort(index, service, number, target)


def _services_of(view: View, server: Obj) -> list[Obj]:
    """Many rules ask about the same Pod, so the view keeps the result."""
    known: dict[Key, list[Obj]] = view.derived.setdefault(ServicePort, {})
    key = key_of(server)
    if key not in known:
        known[key] = [each for each in view.objects.all("services", key.namespace) if selects(each, server)]
    return known[key]


def listens_elsewhere(view: View, server: Obj, target: int) -> bool:
    """If a running server does not have the target port, the mistake is in the Service. This reads its node's disk."""
    listeners = listeners_of(view, server) if node_of(server) else []
    return bool(listeners) and not any(each.accepts(target) for each in listeners)


def service_port_clause(view: View, at: RuleAt, found: ServicePort) -> Clause:
    """Return the clause for a rule that has a Service's port."""
    field = at.field("ports", found.index_in_rule, "port")._replace(value=str(found.port))
    text = tr(
        SERVICE_PORT, port=found.port, service=key_of(found.service).name, target=found.target, **_names(at.field())
    )
    advice = tr("Allow port {target} instead of {port}.", target=found.target, port=found.port)
    clause = wrong_field(view, text, advice, field, Field.of("services", found.service, ("spec", "ports")))
    return with_correction(clause, field, found.target)


def other_protocol(view: View, at: RuleAt, protocol: str, port: int) -> Clause | None:
    """Return the clause for a rule that has a connection's port with another protocol. The default is TCP."""
    entries = at.rule.get("ports") or ()
    entry = next((each for each in entries if each.get("port") == port), None)
    if entry is None:
        return None
    values = {"port": port, "protocol": protocol.upper()}
    text = tr(ONLY_TCP, written=entry.get("protocol", "TCP"), **values, **_names(at.field()))
    clause = wrong_field(view, text, tr("Add port {port} with the protocol {protocol}.", **values), at.field("ports"))
    return with_correction(clause, at.field("ports", len(entries)), values)


def joined_selectors(view: View, at: RuleAt, peer: Peer) -> Clause | None:
    """Return the clause for an entry that admits no Pod, although each of its selectors does, and one admits `peer`."""
    objects, namespace = ListedObjects(view.objects.all), key_of(at.policy).namespace
    for index, entry in enumerate(at.peers):
        halves = [{key: entry[key]} for key in (NAMESPACE_SELECTOR, POD_SELECTOR) if entry.get(key)]
        if len(halves) < 2 or not admits(objects, halves, namespace, peer) or _admits_any(objects, entry, namespace):
            continue
        if all(_admits_any(objects, half, namespace) for half in halves):
            field = at.field(at.side, index)
            advice = tr(
                "If either selector should be enough, put a dash before the second, so that it is its own entry."
            )
            clause = wrong_field(view, tr(JOINED, **_names(field)), advice, field)
            if at.direction == INGRESS and may_be_test(peer.pod):
                return clause
            return with_correction(clause, at.field(at.side), [*at.peers[:index], *halves, *at.peers[index + 1 :]])
    return None


def split_selectors(view: View, objects: ListedObjects, at: RuleAt) -> Clause | None:
    """Return the clause for a `podSelector` that matches Pods only in the namespaces of the rule's other entry."""
    if sorted(key for entry in at.peers for key in entry) != [NAMESPACE_SELECTOR, POD_SELECTOR] or len(at.peers) != 2:
        return None
    namespace, joined = key_of(at.policy).namespace, at.peers[0] | at.peers[1]
    index = next(index for index, entry in enumerate(at.peers) if POD_SELECTOR in entry)
    if not joined[POD_SELECTOR] or _admits_any(objects, at.peers[index], namespace):
        return None
    if not _admits_any(objects, joined, namespace):
        return None
    field, advice = at.field(at.side, index), tr("If a Pod should match both selectors, remove the dash between them.")
    return with_correction(wrong_field(view, tr(SPLIT, **_names(field)), advice, field), at.field(at.side), [joined])


def left_out_rules(view: View, policy: Obj, direction: str) -> Clause | None:
    """Return the clause for the rules of a direction that `policyTypes` lacks."""
    if direction in policy["spec"]["policyTypes"] or not rules_in(policy, direction):
        return None
    text = tr(LEFT_OUT, direction=direction, name=key_of(policy).name, field=f"spec.{FIELDS[direction][0]}")
    advice = tr("Add {direction} to policyTypes, or remove these rules.", direction=direction)
    return wrong_field(view, text, advice, Field.of(POLICIES, policy, ("spec", "policyTypes")), found=direction)


def selected_pods(view: View, policy: Obj) -> list[Obj]:
    """Return the Pods that a policy's `podSelector` matches."""
    return [pod for pod in view.objects.all("pods", key_of(policy).namespace) if selects_pod(policy, pod)]


def _admits_any(objects: ListedObjects, entry: Obj, namespace: str) -> bool:
    return any(admits(objects, [entry], namespace, Peer("", pod)) for pod in objects.list_all("pods"))


def _names(field: Field) -> dict[str, str]:
    return {"name": field.name, "field": path_text(field.path[1:])}
