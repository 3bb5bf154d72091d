"""Corrects the part of a NetworkPolicy that was meant to allow a connection. It never lifts a policy."""

from collections.abc import Iterator
from typing import Any

from core.analysis.references.model import Field, Path
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import end_of
from core.analysis.why.corrections.owners import may_be_test, pods_and_templates
from core.analysis.why.mismatches import with_correction
from core.analysis.why.similarity import corrected_labels, is_typo
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.selectors import matches
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.linux.network.objects import POLICIES
from core.linux.network.policy import EGRESS, FIELDS, NearMiss, Peer, port_ranges, rules_of
from core.linux.programs.dns_messages import PORT as DNS_PORT

DNS_PEER = {
    "namespaceSelector": {"matchLabels": {NAMESPACE_NAME: "kube-system"}},
    "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}},
}
DNS_RULE = {"to": [DNS_PEER], "ports": [{"port": DNS_PORT, "protocol": protocol} for protocol in ("UDP", "TCP")]}
Values = Iterator[tuple[Path, Any]]


def with_meant_rule(
    view: View, clause: Clause, miss: NearMiss, direction: str, ends: tuple[Peer, Peer], port: tuple[str, int]
) -> Clause:
    """Correct the nearest policy. `ends` are the client and the server, and `port` has the protocol and the number."""
    policy, server = miss.policy, ends[1]
    own, other = ends if direction == EGRESS else ends[::-1]
    if not miss.has_pod:
        values = list(_selection(view, policy, direction, own.pod or {}))
    elif direction == EGRESS and port == ("udp", DNS_PORT):
        values = list(_peers(view, policy, direction, other.pod, server, port)) or list(_dns(policy))
    else:
        values = list(_peers(view, policy, direction, other.pod, server, port))
    if len(values) != 1:
        return clause
    return with_correction(clause, Field.of(POLICIES, policy, values[0][0]), values[0][1])


def meant_labels(view: View, policy: Obj) -> dict[str, str]:
    """Return the labels for a `podSelector` that matches nothing, if only one set of labels nearly matches it."""
    written = policy["spec"]["podSelector"].get("matchLabels") or {}
    pods = pods_and_templates(view, key_of(policy).namespace)
    candidates = (corrected_labels(written, labels_of(pod), by_value=True) for pod in pods)
    near = [labels for labels in candidates if labels and labels != written]
    return near[0] if near and all(labels == near[0] for labels in near) else {}


def _selection(view: View, policy: Obj, direction: str, pod: Obj) -> Values:
    """The policy has a rule for the connection, but applies to no Pod."""
    selector = policy["spec"]["podSelector"]
    if direction not in policy["spec"]["policyTypes"]:
        yield end_of(policy, ("spec", "policyTypes")), direction
    elif _matches_any(selector, pods_and_templates(view, key_of(policy).namespace)):
        return
    elif labels := corrected_labels(selector.get("matchLabels") or {}, labels_of(pod), by_value=True):
        yield ("spec", "podSelector", "matchLabels"), labels


def _dns(policy: Obj) -> Values:
    """A policy that allows some connections must let the Pod look up their names. One without rules is meant to block."""
    rules = [rule for rule, _ in rules_of(policy, EGRESS)]
    has_dns = any(each.get("port") == DNS_PORT for rule in rules for each in rule.get("ports") or ())
    if rules and not has_dns:
        yield end_of(policy, ("spec", "egress")), DNS_RULE


def _peers(view: View, policy: Obj, direction: str, pod: Obj | None, server: Peer, port: tuple[str, int]) -> Values:
    """Correct the peers that nearly describe the Pod at the other end, in the rules that allow the port."""
    (part, side), (protocol, number) = FIELDS[direction], port
    home, is_test = key_of(policy).namespace, direction != EGRESS and may_be_test(pod)
    for position, (rule, entries) in enumerate(rules_of(policy, direction)):
        has_port = any(each == protocol and first <= number <= last for each, first, last in port_ranges(rule, server))
        for index, entry in enumerate(entries if has_port or not rule.get("ports") else ()):
            if pod and (peer := _meant_peer(view, entry, home, pod, is_test=is_test)) != entry:
                yield ("spec", part, position, side, index), peer


def _meant_peer(view: View, entry: Obj, home: str, pod: Obj, *, is_test: bool) -> Obj:
    """Return the entry itself if it is not meant for this Pod. A selector that matches others is meant for them.

    A Pod that can be a test may have its namespace and labels on purpose, so only a typo counts for it.
    """
    namespace, peer = key_of(pod).namespace, dict(entry)
    pods, namespaces = entry.get("podSelector") or {}, entry.get("namespaceSelector")
    by_name = {"matchLabels": {NAMESPACE_NAME: namespace}}
    if namespaces is None:
        tests_isolation = is_test and namespace != home
        if not pods or tests_isolation or _matches_any(pods, pods_and_templates(view, home)):
            return entry
        peer |= {"namespaceSelector": by_name} if namespace != home else {}
    elif not _matches_any(namespaces, view.objects.all("namespaces")):
        if list((namespaces.get("matchLabels") or {}).values()) != [namespace]:
            return entry
        peer["namespaceSelector"] = by_name
    if matches(pods, labels_of(pod)):
        return peer
    written = pods.get("matchLabels") or {}
    if is_test:
        labels = corrected_labels(written, labels_of(pod), is_typo)
    else:
        labels = corrected_labels(written, labels_of(pod), by_value=True)
    if not labels or _matches_any(pods, pods_and_templates(view, namespace)):
        return entry
    return peer | {"podSelector": pods | {"matchLabels": labels}}


def _matches_any(selector: Obj, objects: list[Obj]) -> bool:
    return any(matches(selector, labels_of(each)) for each in objects)
