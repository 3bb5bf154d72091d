"""Reads a `connections` goal: a list of rules, of which the first that matches a connection applies."""

import re
from collections.abc import Iterator
from ipaddress import IPv4Network
from typing import NamedTuple

from core.linux.network.ports import ALL_PORTS, PORT_MAX, Ports
from core.teaching.exercise_format.access.workloads import read_workload
from core.teaching.parsing.fields import Fields

ALLOW, DENY, KEEP, IGNORE = EXPECTATIONS = ("allow", "deny", "keep", "ignore")
EVERY_NAMESPACE = "*"
RULES_MAX = 20
PORT_RANGE = re.compile(r"(\d{1,5})(?:-(\d{1,5}))?(?:/(tcp|udp|sctp))?")


class Scope(NamedTuple):
    """The sources or the targets of a rule. With no field set, they are all Pods and addresses."""

    namespace: str = ""
    workload: str = ""
    labels: tuple[tuple[str, str], ...] = ()
    cidr: str = ""


class ConnectionRule(NamedTuple):
    """`expectation` is one of EXPECTATIONS."""

    expectation: str
    source: Scope
    target: Scope
    ports: Ports


def read_connection_rules(goal: Fields) -> tuple[ConnectionRule, ...]:
    """Raises BadLab."""
    rules = []
    for entry in goal.inner("connections"):
        if len(named := list(filter(entry.has, EXPECTATIONS))) != 1:
            entry.report(f"each entry of 'connections' must have exactly one of: {', '.join(EXPECTATIONS)}")
            continue
        fields = entry.mapping(named[0])
        ports = Ports.of(_port_ranges(fields)) or ALL_PORTS
        rules.append(ConnectionRule(named[0], _scope(fields, "from"), _scope(fields, "to"), ports))
        fields.end()
        entry.end()
    if len(rules) > RULES_MAX or all(rule.expectation == IGNORE for rule in rules):
        goal.report(f"'connections' must have 1 to {RULES_MAX} rules, and not only 'ignore'", "connections")
    return tuple(rules)


def _port_ranges(fields: Fields) -> Iterator[tuple[str, int, int]]:
    for text in fields.texts("ports", []):
        found = PORT_RANGE.fullmatch(text.lower())
        if found and 1 <= (first := int(found[1])) <= (last := int(found[2] or first)) <= PORT_MAX:
            yield found[3] or "tcp", first, last
        else:
            fields.report(f"{text!r} is not a port; write it like 80, 53/UDP or 8000-8099", "ports")


def _scope(rule: Fields, name: str) -> Scope:
    if not rule.has(name):
        return Scope()
    fields = rule.mapping(name)
    scope = Scope(cidr=_cidr(fields)) if fields.has("cidr") else _pods(fields)
    fields.end()
    return scope


def _pods(fields: Fields) -> Scope:
    labels = tuple(fields.take("labels", dict, {}).items())
    if not all(isinstance(text, str) for label in labels for text in label):
        fields.report("the keys and values of 'labels' must be strings; put them in quotes", "labels")
    scope = Scope(fields.take("namespace", str, ""), read_workload(fields), labels)
    if scope.workload and (labels or scope.namespace == EVERY_NAMESPACE):
        fields.report("a 'workload' is in one namespace, and takes no 'labels'", "workload")
    return scope


def _cidr(fields: Fields) -> str:
    cidr = fields.take("cidr", str)
    try:
        IPv4Network(cidr)
    except ValueError:
        fields.report(f"'cidr' must be an IPv4 range such as 192.0.2.0/24, not {cidr!r}", "cidr")
    return cidr
