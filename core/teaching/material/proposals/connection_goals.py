"""Proposes the goal `connections` for changed NetworkPolicies. Pure.

It translates the policies into rules, and keeps each rule only if the goal's own comparison confirms it.
"""

from collections.abc import Callable, Iterator
from typing import Any

from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import workload_of
from core.lib.kube.selectors import matches
from core.linux.network.objects import POLICIES
from core.linux.network.policy import FIELDS, INGRESS, rules_of
from core.linux.network.reachability import is_active
from core.teaching.exercise_format.access.connection_rules import ALLOW, DENY, IGNORE, KEEP, RULES_MAX
from core.teaching.exercise_format.access.workloads import KINDS
from core.teaching.material.proposals.goal_fields import Goal
from core.teaching.material.proposals.recorded_step import RecordedStep
from core.teaching.material.proposals.stated_values import is_stated

Rule = dict[str, Any]
Scope = dict[str, Any]

DNS = {"namespace": "kube-system", "labels": {"k8s-app": "kube-dns"}}
DNS_PORTS = ["53/UDP", "53/TCP"]
POLICIES_MAX = 6  # each rule costs a comparison


def connection_goals(step: RecordedStep, holds: Callable[[Goal], bool]) -> Iterator[Goal]:
    """Yield one goal, if any rule holds. Connections that no changed policy affects must stay as they were."""
    exceptions: list[Rule] = []
    denials: list[list[Rule]] = []
    for change in step.changes_of(POLICIES)[:POLICIES_MAX]:
        policy = change.obj
        for subject in _pod_scopes(step, key_of(policy).namespace, policy["spec"].get("podSelector") or {}):
            for direction in (each for each in FIELDS if each in policy["spec"]["policyTypes"]):
                side = _Side(step, policy, subject, direction)
                exceptions += side.exceptions(holds)
                denials.append([side.rule(DENY, peer) for peer in ({}, *_namespace_scopes(step))])
    rules = sorted(_distinct(exceptions), key=lambda rule: IGNORE in rule)
    for everything, *by_namespace in denials:
        if holds({"connections": [*rules, everything]}):
            rules.append(everything)
        else:
            rules += [rule for rule in by_namespace if holds({"connections": [*rules, rule]})]
    rules = _distinct(rules)[:RULES_MAX]
    if any(IGNORE not in rule for rule in rules):
        strict = {"connections": [*rules, {KEEP: {}}]}
        yield strict if holds(strict) else {"connections": rules}


class _Side:
    """The connections of the Pods `subject`, which `policy` selects, in one direction."""

    def __init__(self, step: RecordedStep, policy: Obj, subject: Scope, direction: str) -> None:
        self.step, self.policy, self.subject, self.direction = step, policy, subject, direction

    def rule(self, expectation: str, peer: Scope, ports: list[str] | None = None) -> Rule:
        source, target = (peer, self.subject) if self.direction == INGRESS else (self.subject, peer)
        fields = {"from": source, "to": target, "ports": ports}
        return {expectation: {name: value for name, value in fields.items() if value}}

    def exceptions(self, holds: Callable[[Goal], bool]) -> Iterator[Rule]:
        """Yield what must be allowed, and what may be. Unless the text states a port, a policy need not name it."""
        if holds({"connections": [everything := self.rule(ALLOW, {})]}):
            yield everything
            return
        for peer, ports in self._allowed():
            if ports and set(ports) <= set(DNS_PORTS):
                yield from (self.rule(ALLOW, DNS, DNS_PORTS[:1]), self.rule(IGNORE, {}, DNS_PORTS))
                continue
            required = self.rule(ALLOW, peer, ports or self._served_ports(peer))
            if holds({"connections": [required]}):
                yield required
            is_exact = ports and all(is_stated(port.partition("/")[0], self.step.text) for port in ports)
            if not is_exact or not holds({"connections": [required]}):
                yield self.rule(IGNORE, peer, ports if is_exact or not peer else None)

    def _allowed(self) -> Iterator[tuple[Scope, list[str]]]:
        """Yield the peers and ports of every policy that selects some of the subject's Pods."""
        namespace = key_of(self.policy).namespace
        for policy in (each for each in self.step.after(POLICIES) if key_of(each).namespace == namespace):
            selector = policy["spec"].get("podSelector") or {}
            scopes = _pod_scopes(self.step, namespace, selector)
            is_namespace = self.subject == {"namespace": namespace}
            if self.subject in scopes or any(matches(selector, labels_of(pod)) for pod in self._pods(self.subject)):
                if is_namespace and self.subject not in scopes:
                    continue
                for rule, peers in rules_of(policy, self.direction):
                    for peer in _peer_scopes(self.step, namespace, peers):
                        yield peer, self._ports(rule, peer)

    def _pods(self, scope: Scope) -> list[Obj]:
        pods = _pods_in(self.step, scope.get("namespace", ""))
        if "workload" in scope:
            return [pod for pod in pods if _workload(pod) == scope["workload"]]
        return [pod for pod in pods if matches({"matchLabels": scope.get("labels", {})}, labels_of(pod))]

    def _container_ports(self, peer: Scope) -> list[Obj]:
        pods = self._pods(self.subject if self.direction == INGRESS else peer)
        return [port for pod in pods for each in pod["spec"]["containers"] for port in each.get("ports", ())]

    def _served_ports(self, peer: Scope) -> list[str]:
        """Return the ports that the one target workload declares. Otherwise, every port is required."""
        is_workload = "workload" in (self.subject if self.direction == INGRESS else peer)
        ports = self._container_ports(peer) if is_workload else []
        return sorted({f"{port['containerPort']}/{port['protocol']}" for port in ports})

    def _ports(self, rule: Obj, peer: Scope) -> list[str]:
        numbers = {port.get("name"): port["containerPort"] for port in self._container_ports(peer)}
        found = []
        for port in rule.get("ports") or ():
            first = numbers.get(port.get("port", 0), port.get("port", "1-65535"))
            found.append(f"{first}{f'-{port["endPort"]}' if 'endPort' in port else ''}/{port.get('protocol', 'TCP')}")
        return found


def _peer_scopes(step: RecordedStep, namespace: str, peers: list[Obj]) -> Iterator[Scope]:
    if not peers:
        yield {}
    for peer in peers:
        if "ipBlock" in peer:
            yield {"cidr": peer["ipBlock"]["cidr"]}
            continue
        selector = peer.get("namespaceSelector")
        selected = [key_of(each).name for each in step.after("namespaces") if matches(selector, labels_of(each))]
        for name in [namespace] if selector is None else selected if selector else ["*"]:
            yield from _pod_scopes(step, name, peer.get("podSelector") or {})


def _pod_scopes(step: RecordedStep, namespace: str, selector: Obj) -> list[Scope]:
    """A selector of one workload stands for that workload, so that a student can select it by another label."""
    labels = selector.get("matchLabels") or {}
    pods = [pod for pod in _pods_in(step, namespace) if matches(selector, labels_of(pod))]
    workloads = sorted(set(filter(None, map(_workload, pods))))
    if selector.get("matchExpressions") or (labels and len(workloads) == 1):
        return [{"namespace": namespace, "workload": workload} for workload in workloads]
    return [{"namespace": namespace} | ({"labels": labels} if labels else {})]


def _namespace_scopes(step: RecordedStep) -> list[Scope]:
    names = (key_of(each).name for each in step.after("namespaces"))
    return [{"namespace": name} for name in names if not name.startswith("kube-")][:POLICIES_MAX]


def _pods_in(step: RecordedStep, namespace: str) -> list[Obj]:
    return [pod for pod in step.after("pods") if key_of(pod).namespace == namespace and is_active(pod)]


def _workload(pod: Obj) -> str:
    kind, _, name = workload_of(pod).lower().split("/")
    return f"{kind}/{name}" if kind in KINDS else ""


def _distinct(rules: list[Rule]) -> list[Rule]:
    return [rule for index, rule in enumerate(rules) if rule not in rules[:index]]
