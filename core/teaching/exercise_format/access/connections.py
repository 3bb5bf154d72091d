"""Compares the connections that NetworkPolicies allow with a goal, for all pairs of endpoints and all ports."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from core.lib.kube.objects import key_of
from core.lib.kube.steps import TooComplex
from core.lib.language import noted
from core.linux.network.objects import POLICIES
from core.linux.network.policy import named_ports
from core.linux.network.ports import ALL_PORTS, NO_PORTS, Ports
from core.linux.network.possible_peers import UNDECLARED_PORT
from core.linux.network.reachability import Connection, Profile, Reachability
from core.teaching.exercise_format.access.connection_rules import ALLOW, DENY, IGNORE, ConnectionRule
from core.teaching.exercise_format.access.endpoints import Endpoint, EndpointSet, Match
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.exercise_format.access.workloads import NO_PODS

KINDS_MAX = 150  # of endpoints that the policies or the goal tell apart
NAMES_MAX = 3  # in one sentence
MISSING = noted("Missing: no {kind} rule of {name} allows connections from {source} to {receiver} on {ports}.")
EXTRA = noted("Extra: the NetworkPolicy {name} allows connections from {source} to {receiver} on {ports}.")
OPEN = noted("Extra: no NetworkPolicy blocks connections from {source} to {receiver} on {ports}.")


class EndpointKind(NamedTuple):
    """All that matters about an endpoint. `as_source` and `as_target` have an entry for each rule of the goal."""

    current: Profile
    initial: Profile
    as_source: tuple[Match, ...]
    as_target: tuple[Match, ...]


def connection_difference(rules: Sequence[ConnectionRule], state: AccessState) -> str:
    """Return a sentence about the first difference, or an empty string. Raises TooComplex."""
    scopes = list(dict.fromkeys(scope for rule in rules for scope in (rule.source, rule.target)))
    endpoints = EndpointSet(state, scopes)
    running = {each.workload for each in endpoints.existing}
    for scope in scopes:
        if scope.workload and endpoints.workload_of(scope) not in running:
            return NO_PODS.format(name=scope.workload)
    return next(Comparison(rules, state, endpoints).differences(), "")


class Comparison:
    """Compares one example of each kind of endpoint with one of every kind."""

    def __init__(self, rules: Sequence[ConnectionRule], state: AccessState, endpoints: EndpointSet) -> None:
        self.rules, self.endpoints = rules, endpoints
        namespaces = [*state.current("namespaces"), *endpoints.future_namespaces]
        as_opened = {key_of(each): each for each in (*namespaces, *state.initial("namespaces"))}
        self.current = Reachability(state.current(POLICIES), namespaces)
        self.initial = Reachability(state.initial(POLICIES), list(as_opened.values()))

    def differences(self) -> Iterator[str]:
        """Yield a sentence for each pair that differs from the goal."""
        examples: dict[EndpointKind, Endpoint] = {}
        for endpoint in self.endpoints.all:
            examples.setdefault(self._kind_of(endpoint), endpoint)
        if len(examples) > KINDS_MAX:
            raise TooComplex
        pairs = sorted(product(examples.items(), repeat=2), key=lambda pair: _rank(pair[0][1], pair[1][1]))
        for (source_kind, source), (target_kind, target) in pairs:
            if not (source.namespace or target.namespace):
                continue
            required, forbidden = self._expected(source_kind, target_kind)
            actual = self.current.between(source_kind.current, target_kind.current)
            if missing := required - actual.ports:
                yield _missing(actual, missing, source, target)
            if extra := forbidden & actual.ports:
                yield _extra(actual, extra, source, target)

    def _kind_of(self, endpoint: Endpoint) -> EndpointKind:
        return EndpointKind(
            self.current.profile(endpoint.peer),
            self.initial.profile(endpoint.peer),
            tuple(self.endpoints.match(rule.source, endpoint) for rule in self.rules),
            tuple(self.endpoints.match(rule.target, endpoint) for rule in self.rules),
        )

    def _expected(self, source: EndpointKind, target: EndpointKind) -> tuple[Ports, Ports]:
        """Return the ports that must be allowed, and those that must not."""
        required, forbidden, undecided = NO_PORTS, NO_PORTS, ALL_PORTS
        for rule, *matches in zip(self.rules, source.as_source, target.as_target, strict=True):
            if Match.NO in matches:
                continue
            ports = undecided & rule.ports
            undecided -= ports
            if rule.expectation == IGNORE or Match.SIMILAR in matches:
                continue
            if rule.expectation == ALLOW:
                required |= ports
            elif rule.expectation == DENY:
                forbidden |= ports
            else:
                before = self.initial.between(source.initial, target.initial).ports
                required |= ports & before
                forbidden |= ports - before
        return required, forbidden


def _rank(source: Endpoint, target: Endpoint) -> tuple[bool, int]:
    """A connection between two existing workloads comes first, because the learner can try it."""
    return source is target, sum(not each.workload for each in (source, target))


def _missing(actual: Connection, ports: Ports, source: Endpoint, target: Endpoint) -> str:
    direction, side = ("egress", actual.egress) if ports - actual.egress.ports else ("ingress", actual.ingress)
    ends = _describe(source, target, ports - side.ports)
    return MISSING.format(kind=direction, name=_listed(side.isolating), **ends)


def _extra(actual: Connection, ports: Ports, source: Endpoint, target: Endpoint) -> str:
    for name, allowed in (*actual.egress.allowing, *actual.ingress.allowing):
        if allowed & ports:
            return EXTRA.format(name=name, **_describe(source, target, allowed & ports))
    return OPEN.format(**_describe(source, target, ports))


def _describe(source: Endpoint, target: Endpoint, ports: Ports) -> dict[str, str]:
    return {"source": source.title, "receiver": target.title, "ports": _ports_text(ports, target)}


def _ports_text(ports: Ports, target: Endpoint) -> str:
    if ports == ALL_PORTS:
        return noted("every port")
    for name, protocol, number in named_ports(target.peer):
        if name and (protocol, UNDECLARED_PORT, number) in ports.ranges():
            return f"{name}/{protocol.upper()}"
    rest = ALL_PORTS - ports
    if len(rest.bounds) < len(ports.bounds) and all(first == last for _, first, last in rest.ranges()):
        return noted("every port except {name}", name=_listed(str(rest).split(", ")))
    return _listed(str(ports).split(", "))


def _listed(names: Iterable[str]) -> str:
    found = list(names)
    return ", ".join(found if len(found) <= NAMES_MAX else [*found[:NAMES_MAX], "…"])
