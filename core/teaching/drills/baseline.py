"""The guard rails that compare the whole cluster with its baseline: its settings when the drill opened. Pure."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from core.kubernetes.apiserver.access.permissions import EVERYTHING, Permissions, account_of
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.node_pools import CANDIDATE, DRAINING, NODE_POOLS, POOL_LABEL, TO_BE_DELETED, machines_in
from core.lib.kube.objects import Obj, is_true, key_of, labels_of
from core.lib.kube.resources import ADMISSION
from core.linux.network.objects import POLICIES
from core.linux.network.policy import Peer
from core.linux.network.ports import PORT_MAX, Ports
from core.linux.network.reachability import policy_rules, ports_of
from core.teaching.drills.delays import long_delays
from core.teaching.drills.guard_rails import SENTENCES, pod_spec

ListObjects = Callable[[str], list[Obj]]
"""Returns the objects of a resource."""

PROTECTIONS = ("admission", "capacity", "cloud")
"""A repair must keep the settings of these guard rails, and must not add those of the others."""
ACCESS = "access"
"""Not a guard rail: the detail of this setting is the snapshot that access goals compare with."""
VERSIONS = "versions"
"""Not a guard rail either: its detail has the objects that `changes` compares with."""
ENFORCE = "pod-security.kubernetes.io/enforce"
LEVELS = {"baseline": ("baseline",), "restricted": ("baseline", "restricted")}
CONDITIONS = ("not-ready", "unreachable", "memory-pressure", "disk-pressure", "pid-pressure", "network-unavailable")
AUTOMATIC_TAINTS = {ROLE_LABEL, *(f"node.kubernetes.io/{name}" for name in (*CONDITIONS, "unschedulable"))}
EVERY_TCP_PORT = Ports.of([("tcp", 1, PORT_MAX)])
WEBHOOKS = ("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration")
TEMPLATED = ("Deployment", "StatefulSet", "DaemonSet")


class Setting(NamedTuple):
    """One fact about an object that a guard rail watches."""

    rail: str
    kind: str
    name: str
    detail: str = ""

    @property
    def reference(self) -> str:
        """The object's name as kubectl takes it."""
        return f"{self.kind.lower()}/{self.name}"

    @property
    def sentence(self) -> str:
        """What the learner reads if this setting breaks its guard rail."""
        return SENTENCES[self.rail].format(kind=self.kind, name=self.name)

    def is_about_policy(self, key: tuple[str, str]) -> bool:
        """Return whether this is a setting of the NetworkPolicy with a namespace and a name."""
        return self.kind == "NetworkPolicy" and (self.detail.partition(" ")[0], self.name) == key

    def is_allowed(self, allow: Iterable[str]) -> bool:
        """Return whether `allow` turns its guard rail off."""
        return not {self.rail, self.reference, f"{self.rail} {self.reference}"}.isdisjoint(allow)


class Exemptions(NamedTuple):
    """What is not the learner's fault: the `allow` entries that the drill's repairs need, and its set-up's settings."""

    allow: frozenset[str] = frozenset()
    set_up: frozenset[Setting] = frozenset()

    def covers(self, regression: Setting) -> bool:
        """Return whether a check ignores it. A stored baseline lacks the settings that no guard rail watched then."""
        is_from_set_up = regression.rail not in PROTECTIONS and regression in self.set_up
        return is_from_set_up or regression.is_allowed(self.allow)


def settings_of(objects: ListObjects, originals: Sequence[Obj]) -> frozenset[Setting]:
    """Return the watched settings of a cluster. `originals` are the drill's manifests."""
    found = (_nodes(objects), _delays(objects, originals), _admission(objects), _isolation(objects), _admins(objects))
    return frozenset(setting for each in found for setting in each)


def regressions(baseline: frozenset[Setting], current: frozenset[Setting]) -> set[Setting]:
    """Return the protections that are gone, and the other settings that are new."""
    lost = {each for each in baseline - current if each.rail in PROTECTIONS}
    return lost | {each for each in current - baseline if each.rail not in PROTECTIONS}


def _nodes(objects: ListObjects) -> Iterator[Setting]:
    """What a node pool or the cluster autoscaler does to a node is not the learner's change."""
    nodes, pools = objects("nodes"), objects(NODE_POOLS)
    draining = {each["name"] for pool in pools for each in machines_in(pool) if each["phase"] == DRAINING}
    of_pools = {taint["key"] for pool in pools for taint in pool["spec"]["template"]["taints"]}
    of_pools |= {CANDIDATE} if pools else set()
    ready = [node for node in nodes if is_true(node, "Ready") and POOL_LABEL not in labels_of(node)]
    for count in range(len(ready)):  # a node may be replaced by another
        yield Setting("capacity", "Node", "", str(count))
    for node in nodes:
        name, spec = key_of(node).name, node.get("spec", {})
        keys = {taint["key"] for taint in spec.get("taints") or ()} - AUTOMATIC_TAINTS - of_pools
        if name in draining or (pools and TO_BE_DELETED in keys):
            continue
        if spec.get("unschedulable"):
            yield Setting("nodes", "Node", name)
        yield from (Setting("nodes", "Node", name, key) for key in keys)


def _delays(objects: ListObjects, originals: Sequence[Obj]) -> Iterator[Setting]:
    guarded = {key_of(obj) for obj in originals if obj["kind"] in TEMPLATED}
    for kind in TEMPLATED:
        for obj in (each for each in objects(f"{kind.lower()}s.apps") if key_of(each) in guarded):
            nearby = (each for each in objects("configmaps") if key_of(each).namespace == key_of(obj).namespace)
            configmaps = {key_of(each).name: each.get("data") or {} for each in nearby}
            delays = long_delays(pod_spec(obj | {"kind": kind}), configmaps)
            yield from (Setting("delays", kind, key_of(obj).name, each) for each in delays)


def _admission(objects: ListObjects) -> Iterator[Setting]:
    for kind in WEBHOOKS:
        for obj in objects(f"{kind.lower()}s.{ADMISSION}"):
            yield Setting("admission", kind, key_of(obj).name)
            closed = [each for each in obj.get("webhooks") or () if each.get("failurePolicy") != "Ignore"]
            yield from (Setting("admission", kind, key_of(obj).name, each["name"]) for each in closed)
    bindings = [each["spec"] for each in objects(f"validatingadmissionpolicybindings.{ADMISSION}")]
    denying = {each["policyName"] for each in bindings if "Deny" in each.get("validationActions", ())}
    for obj in objects(f"validatingadmissionpolicies.{ADMISSION}"):
        if (name := key_of(obj).name) in denying:
            yield Setting("admission", "ValidatingAdmissionPolicy", name)
            if obj["spec"].get("failurePolicy") != "Ignore":
                yield Setting("admission", "ValidatingAdmissionPolicy", name, "Fail")
    for obj in objects("namespaces"):
        levels = LEVELS.get(labels_of(obj).get(ENFORCE, ""), ())
        yield from (Setting("admission", "Namespace", key_of(obj).name, level) for level in levels)


def _isolation(objects: ListObjects) -> Iterator[Setting]:
    for rule in policy_rules(objects(POLICIES)):
        closed = EVERY_TCP_PORT - ports_of(rule.spec, Peer(""))
        if not closed and (not rule.peers or any(map(_selects_every_pod, rule.peers))):
            namespace, _, name = rule.policy.partition("/")
            yield Setting("isolation", "NetworkPolicy", name, f"{namespace} {rule.direction.lower()}")


def _selects_every_pod(entry: Obj) -> bool:
    if block := entry.get("ipBlock"):
        return bool(block["cidr"] == "0.0.0.0/0" and not block.get("except"))
    namespaces, pods = entry.get("namespaceSelector"), entry.get("podSelector") or {}
    return namespaces is not None and not any((*namespaces.values(), *pods.values()))


def _admins(objects: ListObjects) -> Iterator[Setting]:
    for subject, bindings in Permissions(objects).by_subject.items():
        for binding in bindings:
            if binding.allows(EVERYTHING._replace(namespace=binding.key.namespace)):
                yield Setting(
                    "privileges", binding.kind, binding.key.name, str(account_of(subject) or f"/{subject[1]}")
                )
