"""Why a NetworkPolicy drops a connection: what its rules allow, and what the connection has."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, Mismatch, fails
from core.analysis.why.formatting import short_list
from core.analysis.why.view import View
from core.kubernetes.apiserver.tables.columns import selector_text
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, workload_of
from core.lib.kube.wellknown import JOB_UID
from core.lib.language import tr
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import EGRESS, FIELDS, INGRESS, Peer, admits, decide, rules_of

GENERATED_LABELS = (TEMPLATE_HASH, "controller-revision-hash", *JOB_UID)


def peer_of(pod: Obj) -> Peer:
    """Return a Pod as one end of a connection."""
    return Peer(pod.get("status", {}).get("podIP", ""), pod)


def blocked(view: View, client: Peer, server: Peer, protocol: str, port: int) -> Clause | None:
    """Return the clause for the policy that drops a connection between two Pods now, or None if none does."""
    objects = ListedObjects(view.objects.all)
    for direction, other in ((EGRESS, server), (INGRESS, client)):
        decision = decide(objects, direction, client, server, protocol, port)
        if decision.is_allowed or not (client.pod and server.pod and other.pod):
            continue
        policies = [view.find(POLICIES, *key.split("/")) for key in decision.policies]
        policy = max(policies, key=lambda each: _closeness(objects, each, direction, other))
        field = Field.of(POLICIES, policy, ("spec", FIELDS[direction][0]))
        shown = view.secrets.masked(client.pod, port) if client.pod.get("spec") else port
        allowed = "; ".join(_rule_text(*each) for each in rules_of(policy, direction))
        found = tr(
            "{peers} on port {ports}",
            peers=_pod_text(view, other.pod, field.namespace),
            ports=f"{shown}/{protocol.upper()}",
        )
        ends = {"client": caller_name(client.pod), "server": caller_name(server.pod)}
        text = tr(
            "The NetworkPolicy {name} drops the connections from {client} to {server}", name=key_of(policy), **ends
        )
        values = {"field": f"spec.{field.path[-1]}", "allowed": allowed, "found": found}
        detail = (
            tr("Its {field} allows {allowed}, but not {found}", **values)
            if allowed
            else tr("Its {field} has no rule for {found}", **values)
        )
        advice = tr("This may be intended. If it is not, allow {found} in {field}.", **values)
        cited = [(POLICIES, *key_of(each)) for each in policies]
        mismatch = Mismatch(field, allowed, found, advice=advice)
        return fails(
            f"{text}. {detail}", f"object/{POLICIES}/{key_of(policy)}", values["field"], cited=cited, mismatch=mismatch
        )
    return None


def _closeness(objects: ListedObjects, policy: Obj, direction: str, other: Peer) -> tuple[bool, bool, bool]:
    """The policy that was meant to allow a connection says more than one that denies everything."""
    rules = [admits(objects, peers, key_of(policy).namespace, other) for _, peers in rules_of(policy, direction)]
    return bool(rules), bool(policy["spec"].get("podSelector")), any(rules)


def caller_name(pod: Obj) -> str:
    """Return the name of a Pod's workload, or its own if it has none."""
    return workload_of(pod).rpartition("/")[2]


def _pod_text(view: View, pod: Obj, namespace: str) -> str:
    labels = {key: value for key, value in labels_of(pod).items() if key not in GENERATED_LABELS}
    text, home = _pods_text({"matchLabels": labels}) if labels else caller_name(pod), key_of(pod).namespace
    if home == namespace:
        return text
    found = view.objects.get("namespaces", "", home)
    own = f" ({selector_text({'matchLabels': labels_of(found)})})" if found and len(labels_of(found)) > 1 else ""
    return tr("{pods} in the namespace {name}", pods=text, name=home + own)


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
    return (
        tr("{pods} in namespaces with {labels}", pods=pods, labels=selector_text(namespaces))
        if any(namespaces.values())
        else pods
    )
