"""Notices about NetworkPolicies that select no Pod, and rules that allow something else than they were written for."""

from collections.abc import Iterator

from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.table import references_of
from core.analysis.why import policy_rules
from core.analysis.why.answer import Clause, holds
from core.analysis.why.corrections.policies import meant_labels
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import path_text, with_correction, with_field, with_reference
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import OBJECTS_MAX
from core.analysis.why.policies import peer_of
from core.analysis.why.policy_rules import RuleAt
from core.analysis.why.subjects import address_of
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.assumed_ports import CHART_LABELS
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_ready, workload_of
from core.lib.kube.selectors import selector_text
from core.lib.language import marked, tr
from core.linux.network.objects import POLICIES, ListedObjects
from core.linux.network.policy import FIELDS, INGRESS, admits, named_ports, port_ranges, selects_pod

SELECTS_NO_POD = marked("The NetworkPolicy {name} selects no Pod, because none in its namespace matches {selector}")
OTHER_NAMESPACE = marked("Pods in the namespace {namespaces} match, but a policy applies only in its own namespace")


def unused_policies(view: View) -> Iterator[Notice]:
    """Yield the policies whose selector matches neither a Pod nor a workload. An empty selector is always met."""
    policies = view.objects.all(POLICIES)[:OBJECTS_MAX]
    sources = [Field.of(POLICIES, policy).address for policy in policies]
    for reference in references_of(view, Kind.POLICY_SELECTOR, sources=sources) if sources else ():
        if reference.state == State.BROKEN:
            policy = view.find(*reference.source.address)
            if clause := _missed_pods(view, policy, reference):
                yield _notice(NoticeKind.UNUSED_POLICY, policy, clause)


def _missed_pods(view: View, policy: Obj, reference: Reference) -> Clause | None:
    """A policy can precede its Pods in an empty namespace, and a chart can have one for a feature that is turned off."""
    field = reference.source
    text = tr(SELECTS_NO_POD, name=field.name, selector=reference.desired)
    clause = holds(text, address_of(POLICIES, key_of(policy)), path_text(field.path))
    if labels := meant_labels(view, policy):
        found = selector_text({"matchLabels": labels})
        clause = clause._replace(text=f"{clause.text} {tr('Found instead: {values}.', values=found)}")
        advice = tr("Correct {field}.", field=path_text(field.path))
        clause = with_field(view, clause, field, reference.desired, found, advice)
        return with_correction(clause, field._replace(path=(*field.path, "matchLabels")), labels)
    if not CHART_LABELS.isdisjoint(labels_of(policy)):
        return None
    if namespaces := _unprotected_namespaces(view, policy):
        clause = clause._replace(text=f"{clause.text} {tr(OTHER_NAMESPACE, namespaces=short_list(namespaces))}.")
        advice = tr("If the policy is meant for those Pods, create it in their namespace.")
        return with_field(view, clause, field, reference.desired, "", advice)
    advice = tr("Correct the selector or the labels of the Pods. If its Pods come later, you do not need to act.")
    return with_reference(view, clause, reference, advice) if reference.found else None


def _unprotected_namespaces(view: View, policy: Obj) -> list[str]:
    """Return the namespaces in which a policy would select Pods, unless they have their own copy of it."""
    namespaces = {key_of(pod).namespace for pod in view.objects.all("pods") if selects_pod(policy, pod)}
    return sorted(each for each in namespaces if not view.objects.get(POLICIES, each, key_of(policy).name))


def left_out_rules(view: View) -> Iterator[Notice]:
    """Yield the rules of a direction that `policyTypes` lacks."""
    for policy in view.objects.all(POLICIES)[:OBJECTS_MAX]:
        for direction in FIELDS:
            if clause := policy_rules.left_out_rules(view, policy, direction):
                yield _notice(NoticeKind.LEFT_OUT_RULES, policy, clause)


def split_selectors(view: View) -> Iterator[Notice]:
    """Yield the pairs of selectors that a dash has split."""
    objects = ListedObjects(view.objects.all)
    for at in _active_rules(view):
        if clause := policy_rules.split_selectors(view, objects, at):
            yield _notice(NoticeKind.SPLIT_SELECTORS, at.policy, clause)


def service_ports(view: View) -> Iterator[Notice]:
    """Yield the rules that have a Service's port, which none of their Pods has, instead of its target port."""
    objects = ListedObjects(view.objects.all)
    translated = _translated_ports(view)
    for at in _active_rules(view):
        if translated.isdisjoint(each.get("port") for each in at.rule.get("ports") or ()):
            continue
        servers = list({workload_of(pod): pod for pod in _servers(view, objects, at) if is_ready(pod)}.values())
        found = {each.port: (pod, each) for pod in servers for each in policy_rules.service_ports(view, at, pod)}
        for server, port in found.values():
            allowed = any(first <= port.target <= last for _, first, last in port_ranges(at.rule, peer_of(server)))
            if allowed or policy_rules.listens_elsewhere(view, server, port.target):
                continue
            if not any(_has_port(view, pod, port.port) for pod in servers):
                yield _notice(NoticeKind.SERVICE_PORT, at.policy, policy_rules.service_port_clause(view, at, port))


def _translated_ports(view: View) -> set[int]:
    """Return the ports and node ports that a Service maps to another port of its Pods."""
    specs = (each["spec"] for each in view.objects.all("services"))
    ports = [port for spec in specs if spec.get("selector") for port in spec.get("ports") or ()]
    return {
        port[key]
        for port in ports
        for key in ("port", "nodePort")
        if port.get(key) not in (None, port.get("targetPort"))
    }


def _servers(view: View, objects: ListedObjects, at: RuleAt) -> list[Obj]:
    """An egress rule without selectors also covers servers outside the cluster, whose ports are unknown."""
    if at.direction == INGRESS:
        return policy_rules.selected_pods(view, at.policy)
    if not at.peers or any(each.get("ipBlock") for each in at.peers):
        return []
    namespace = key_of(at.policy).namespace
    return [pod for pod in objects.list_all("pods") if admits(objects, at.peers, namespace, peer_of(pod))]


def _has_port(view: View, pod: Obj, port: int) -> bool:
    is_declared = any(number == port for _, _, number in named_ports(peer_of(pod)))
    return is_declared or view.is_past or any(each.port == port for each in listeners_of(view, pod))


def _active_rules(view: View) -> Iterator[RuleAt]:
    for policy in view.objects.all(POLICIES)[:OBJECTS_MAX]:
        for direction in policy["spec"]["policyTypes"]:
            yield from policy_rules.rules_in(policy, direction)


def _notice(kind: NoticeKind, policy: Obj, clause: Clause) -> Notice:
    return Notice(kind, address_of(POLICIES, key_of(policy)), clause)
