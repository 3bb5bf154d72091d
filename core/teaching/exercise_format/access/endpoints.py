"""Lists everything that could be at one end of a connection, and decides what a goal's `from` and `to` include."""

from collections.abc import Iterator, Sequence
from enum import IntEnum
from typing import NamedTuple

from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import workload_of
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.lib.language import noted
from core.linux.network.addresses import is_within
from core.linux.network.objects import POLICIES
from core.linux.network.policy import Peer
from core.linux.network.possible_peers import address_ranges, future_namespaces, possible_pods
from core.linux.network.reachability import is_active, peer_of
from core.linux.network.servers import COREDNS, INGRESS_NGINX
from core.teaching.exercise_format.access.connection_rules import EVERY_NAMESPACE, Scope
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.exercise_format.access.workloads import workload_key

Labels = frozenset[tuple[str, str]]


class Match(IntEnum):
    """SIMILAR is a Pod with a label that identifies a workload. A correct policy may or may not select it."""

    NO = 0
    SIMILAR = 1
    YES = 2


class Endpoint(NamedTuple):
    """`title` is `noted`. An address has no namespace, and only an existing Pod has a workload."""

    title: str
    peer: Peer
    namespace: str = ""
    labels: Labels = frozenset()
    workload: str = ""


class EndpointSet:
    """The existing and possible endpoints for the scopes of one goal. Raises TooComplex."""

    def __init__(self, state: AccessState, scopes: Sequence[Scope]) -> None:
        self.state = state
        self.workloads = state.workloads | {self.workload_of(scope) for scope in scopes if scope.workload}
        self.pods = [pod for pod in state.current("pods") if is_active(pod)]
        self.policies = [*state.current(POLICIES), *state.initial(POLICIES), *map(self._as_policy, scopes)]
        self.future_namespaces = future_namespaces(self.policies, state.current("namespaces"))
        self.existing = sorted(self._existing(), key=lambda each: each.workload not in self.workloads)
        self.all = [*self.existing, *self._addresses(), *self._possible()]
        self._identifying = {scope: self._identifying_labels(scope) for scope in scopes if scope.workload}

    def workload_of(self, scope: Scope) -> str:
        """Return the key of a scope's workload."""
        return workload_key(scope.workload, scope.namespace or self.state.namespace)

    def match(self, scope: Scope, endpoint: Endpoint) -> Match:
        """Return whether a scope includes an endpoint."""
        if scope == Scope():
            return Match.YES
        if scope.cidr:
            return Match.YES if is_within(endpoint.peer.address, scope.cidr) else Match.NO
        namespace = scope.namespace or self.state.namespace
        if not endpoint.namespace or namespace not in (endpoint.namespace, EVERY_NAMESPACE):
            return Match.NO
        if not scope.workload:
            return Match.YES if endpoint.labels.issuperset(scope.labels) else Match.NO
        if endpoint.workload in self.workloads:
            return Match.YES if endpoint.workload == self.workload_of(scope) else Match.NO
        return Match.SIMILAR if endpoint.labels & self._identifying[scope] else Match.NO

    def _identifying_labels(self, scope: Scope) -> Labels:
        """Return the labels of a workload that no other workload of the exercise has in that namespace."""
        key, namespace = self.workload_of(scope), scope.namespace or self.state.namespace
        nearby = [each for each in self.existing if each.namespace == namespace and each.workload in self.workloads]
        own = frozenset(label for each in nearby if each.workload == key for label in each.labels)
        return own.difference(*(each.labels for each in nearby if each.workload != key))

    def _as_policy(self, scope: Scope) -> Obj:
        """Return a policy that tells apart the same peers as the scope does."""
        name = scope.namespace or self.state.namespace
        namespaces = {} if name == EVERY_NAMESPACE else {NAMESPACE_NAME: name}
        pods = {"namespaceSelector": {"matchLabels": namespaces}, "podSelector": {"matchLabels": dict(scope.labels)}}
        entry = {"ipBlock": {"cidr": scope.cidr}} if scope.cidr else pods
        return {"metadata": {"namespace": name, "name": "scope"}, "spec": {"ingress": [{"from": [entry]}]}}

    def _existing(self) -> Iterator[Endpoint]:
        """No policy can select a Pod on the host's network, so only the exercise's own such Pods count."""
        for pod in self.pods:
            workload, peer = workload_of(pod), peer_of(pod)
            if workload in self.workloads or (peer.pod and peer.address):
                title = workload.partition("/")[2]
                yield Endpoint(title, peer, key_of(pod).namespace, frozenset(labels_of(pod).items()), workload)

    def _addresses(self) -> Iterator[Endpoint]:
        for each in address_ranges(self.policies, self.state.pod_cidr):
            if not each.is_for_pods:
                yield Endpoint(noted("external addresses ({name})", name=each), Peer(str(each.first)))

    def _possible(self) -> Iterator[Endpoint]:
        future = {key_of(each).name: labels_of(each) for each in self.future_namespaces}
        namespaces = [*self.state.current("namespaces"), *self.future_namespaces]
        for peer in possible_pods(self.policies, namespaces, [COREDNS, INGRESS_NGINX, *self.pods], self.state.pod_cidr):
            assert peer.pod is not None
            name, labels = key_of(peer.pod).namespace, frozenset(labels_of(peer.pod).items())
            if name in future:
                place = noted("a new namespace ({name})", name=_text(frozenset(future[name].items())))
                yield Endpoint(_new_pod(place, labels), peer, future[name][NAMESPACE_NAME], labels)
            else:
                yield Endpoint(_new_pod(name, labels), peer, name, labels)


def _new_pod(namespace: str, labels: Labels) -> str:
    if labels:
        return noted("a new Pod with {name} in {namespace}", name=_text(labels), namespace=namespace)
    return noted("a new Pod in {namespace}", namespace=namespace)


def _text(labels: Labels) -> str:
    return ",".join(map("=".join, sorted(labels)))
