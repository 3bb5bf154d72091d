"""Why a NetworkPolicy drops a connection: what its rules allow, and what the connection has."""

from collections.abc import Iterator
from itertools import product

from core.analysis.references.inputs import LABELS
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.policies import with_meant_rule
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import wrong_field
from core.analysis.why.policy_rules import (
    RuleAt,
    joined_selectors,
    left_out_rules,
    listens_elsewhere,
    other_protocol,
    rules_in,
    service_port_clause,
    service_ports,
)
from core.analysis.why.view import View
from core.kubernetes.apiserver.tables.columns import selector_text
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, workload_of
from core.lib.kube.selectors import matches
from core.lib.kube.wellknown import JOB_UID
from core.lib.language import marked, tr
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import (
    EGRESS,
    FIELDS,
    INGRESS,
    NearMiss,
    Peer,
    admits,
    decide,
    label_keys,
    namespace_labels,
    nearest_rule,
    rules_of,
)

GENERATED_LABELS = (TEMPLATE_HASH, "controller-revision-hash", *JOB_UID)
DROPS = marked("The NetworkPolicy {name} drops the connections from {client} to {server}")
BLOCKS_DNS = marked("The NetworkPolicy {name} blocks the DNS queries of {pod}: no rule allows UDP port 53 of CoreDNS")
ALLOWS_OTHERS = marked("Its {field} allows {allowed}, but not {found}")
ALLOWS_NOTHING = marked("Its {field} has no rule for {found}")
NEEDS_BOTH = marked("The rule {rule} lists this port, but a connection must also match the “{side}” of the same rule")
SELECT_NAMESPACE = marked("This may be intended. If it is not, label the namespace, or select it with {label}.")
UNUSED = marked("The NetworkPolicy {name} would allow them, but because of its {field}, it applies to no Pod")


def peer_of(pod: Obj) -> Peer:
    """Return a Pod as one end of a connection."""
    return Peer(pod.get("status", {}).get("podIP", ""), pod)


def blocked(view: View, client: Peer, server: Peer, protocol: str, port: int) -> Clause | None:
    """Return the clause for the policy that drops a connection now, or None if none does."""
    objects = ListedObjects(view.objects.all)
    for direction, other in ((EGRESS, server), (INGRESS, client)):
        decision = decide(objects, direction, client, server, protocol, port)
        if decision.is_allowed:
            continue
        miss = nearest_rule(objects, direction, client, server, protocol, port)
        peer = _pod_text(other.pod, key_of(miss.policy).namespace) if other.pod else other.address
        shown = view.secrets.masked(client.pod, port) if client.pod else port
        found = tr("{peers} on port {ports}", peers=peer, ports=f"{shown}/{protocol.upper()}")
        pod, target = (caller_name(each.pod) if each.pod else each.address for each in (client, server))
        name = key_of(miss.policy) if miss.has_pod else decision.policies[0]
        sentence = BLOCKS_DNS if (protocol, port) == ("udp", 53) else DROPS
        text = tr(sentence, name=name, pod=pod, client=pod, server=target)
        field, detail, advice = _near_miss(miss, direction, found)
        policies = [miss.policy, *(view.find(POLICIES, *key.split("/")) for key in decision.policies)]
        fields = (each for policy in policies for each in _fields(policy, direction, client, server))
        labels = list(_namespace_labels(view, miss, direction, other.pod))
        if labels and other.pod and miss.has_port:
            advice = tr(SELECT_NAMESPACE, label=f"kubernetes.io/metadata.name={key_of(other.pod).namespace}")
        elif miss.has_peer and not miss.has_port and server.pod and sentence == DROPS:
            advice += " " + tr("A NetworkPolicy applies to the Pod's port (targetPort), not to the Service's port.")
        clause = wrong_field(view, ". ".join([text, detail, *labels]), advice, field, *fields, found=found)
        is_public = str(shown) == str(port)
        if is_public and (mistake := _mistake(view, miss, direction, client, server, protocol, port)):
            fields_of_both = tuple(dict.fromkeys((*mistake.fields, *clause.fields)))
            mismatch = mistake.mismatch and mistake.mismatch._replace(found=found)
            return clause._replace(text=f"{text}. {mistake.text}", mismatch=mismatch, fields=fields_of_both)
        return with_meant_rule(view, clause, miss, direction, (client, server), (protocol, port))
    return None


def _mistake(
    view: View, miss: NearMiss, direction: str, client: Peer, server: Peer, protocol: str, port: int
) -> Clause | None:
    """Return the entry of the nearest rule that was written for this connection, but misses it."""
    if miss.number < 0:
        return left_out_rules(view, miss.policy, EGRESS if direction == INGRESS else INGRESS)
    objects, other = ListedObjects(view.objects.all), client if direction == INGRESS else server
    for at in rules_in(miss.policy, direction) if miss.has_pod else ():
        if not admits(objects, at.peers, key_of(miss.policy).namespace, other):
            clause = joined_selectors(view, at, other) if at.number == miss.number and miss.has_port else None
        else:
            clause = _service_port(view, at, server.pod, port) or other_protocol(view, at, protocol, port)
        if clause:
            return clause
    return None


def _service_port(view: View, at: RuleAt, server: Obj | None, port: int) -> Clause | None:
    if server is None:
        return None
    found = next((each for each in service_ports(view, at, server) if each.target == port), None)
    return service_port_clause(view, at, found) if found and not listens_elsewhere(view, server, port) else None


def _near_miss(miss: NearMiss, direction: str, found: str) -> tuple[Field, str, str]:
    """Return the field to edit, what rules the connection out, and the advice."""
    (part, side), rules = FIELDS[direction], list(rules_of(miss.policy, direction))
    allowed = "; ".join(_rule_text(*each) for each in rules)
    values = {"field": f"spec.{part}", "allowed": allowed, "found": found}
    if not miss.has_pod:
        name = "podSelector" if direction in miss.policy["spec"]["policyTypes"] else "policyTypes"
        field = Field.of(POLICIES, miss.policy, ("spec", name))
        return field, tr(UNUSED, name=field.name, field=name), tr("Correct {field}.", field=f"spec.{name}")
    text = tr(ALLOWS_OTHERS if allowed else ALLOWS_NOTHING, **values)
    if miss.has_port and rules[miss.number][0].get("ports"):
        text += ". " + tr(NEEDS_BOTH, rule=f"{part}[{miss.number}]", side=side)
    advice = tr("This may be intended. If it is not, allow {found} in {field}.", **values)
    return Field.of(POLICIES, miss.policy, ("spec", part), allowed), text, advice


def _fields(policy: Obj, direction: str, *ends: Peer) -> Iterator[Field]:
    for name in (FIELDS[direction][0], "podSelector", "policyTypes"):
        yield Field.of(POLICIES, policy, ("spec", name))
    for pod, key in product(filter(None, (each.pod for each in ends)), sorted(label_keys(policy, direction))):
        yield Field.of("pods", pod, (*LABELS, key))
        yield Field("namespaces", "", key_of(pod).namespace, (*LABELS, key))


def caller_name(pod: Obj) -> str:
    """Return the name of a Pod's workload, or its own if it has none."""
    return workload_of(pod).rpartition("/")[2]


def _pod_text(pod: Obj, namespace: str) -> str:
    labels = {key: value for key, value in labels_of(pod).items() if key not in GENERATED_LABELS}
    text, home = _pods_text({"matchLabels": labels}) if labels else caller_name(pod), key_of(pod).namespace
    if home == namespace:
        return text
    return tr("{pods} in the namespace {name}", pods=text, name=home)


def _namespace_labels(view: View, miss: NearMiss, direction: str, pod: Obj | None) -> Iterator[str]:
    """Yield the labels of a rejected peer's namespace, if the policy asks only for others."""
    entries = (entry for _, peers in rules_of(miss.policy, direction) for entry in peers)
    wanted = [entry["namespaceSelector"] for entry in entries if entry.get("namespaceSelector")]
    if pod is None or miss.has_peer or not wanted:
        return
    name = key_of(pod).namespace
    labels = namespace_labels(ListedObjects(view.objects.all), name)
    if not any(matches(each, labels) for each in wanted):
        text = selector_text({"matchLabels": labels})
        yield tr("The namespace {name} has only the labels {labels}", name=name, labels=text)


def _pods_text(selector: Obj) -> str:
    return tr("Pods with {labels}", labels=selector_text(selector)) if any(selector.values()) else tr("all Pods")


def _rule_text(rule: Obj, entries: list[Obj]) -> str:
    peers = short_list([_entry_text(each) for each in entries]) or tr("any address")
    ranges = (
        ("-".join(str(each[key]) for key in ("port", "endPort") if key in each), each)
        for each in rule.get("ports") or ()
    )
    ports = [f"{numbers or '*'}/{each.get('protocol', 'TCP')}" for numbers, each in ranges]
    return tr("{peers} on port {ports}", peers=peers, ports=short_list(ports)) if ports else peers


def _entry_text(entry: Obj) -> str:
    if block := entry.get("ipBlock"):
        return " − ".join([block["cidr"], *(block.get("except") or ())])
    pods, namespaces = _pods_text(entry.get("podSelector") or {}), entry.get("namespaceSelector")
    if namespaces is None:
        return tr("{pods} in its own namespace", pods=pods)
    if any(namespaces.values()):
        return tr("{pods} in namespaces with {labels}", pods=pods, labels=selector_text(namespaces))
    return pods
