"""What runs where and what is broken now. Out of band: true while the cluster's own API is down."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db import models
from django.db.models import QuerySet

from core.lib.impairments import PARTITION, Links
from core.lib.kube.controlplane import APISERVER, ETCD, KUBE_PROXY, STATIC_PODS, target_on
from core.models.cluster import Cluster
from core.models.fields import JSONField
from core.models.limits import NODES_MAX as NODES_MAX
from core.models.prepared import prepared
from core.models.states import ProxyMode, State

ON_EACH_NODE = ("node", "kubelet", "kube-proxy", "runtime")


class Component(models.Model):
    """One process of the simulated cluster, named as a fault names its target (`scheduler`, `kubelet/worker-1`)."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="components")
    target = models.CharField(max_length=128)
    kind = models.CharField(max_length=32, help_text="apiserver, scheduler, node, kubelet, kube-proxy, runtime …")
    node = models.CharField(max_length=63, blank=True, help_text="the worker node that it runs on, if any")
    state = models.CharField(max_length=8, choices=State, default=State.RUNNING)
    starts = models.PositiveIntegerField(default=1, help_text="number of starts; each start is a new process")
    driven = models.PositiveBigIntegerField(
        default=0, help_text="the last start that the engine has processed, including starts of its node"
    )
    since = models.FloatField(default=0, help_text="virtual time of the last state change")
    mode = models.CharField(
        max_length=16, choices=ProxyMode, default=ProxyMode.IPTABLES, help_text="the proxy mode, for kube-proxy only"
    )
    settings = JSONField(default=dict, blank=True, help_text="the configuration that its container started it with")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "target"], name="one_component_per_target")]
        ordering = ["id"]

    def __str__(self) -> str:
        return self.target

    @classmethod
    def on_node(cls, cluster: Cluster, node: str, since: float, starts: int = 1, **settings: Any) -> list[Component]:
        """The rows of a worker node's machine, and of what runs on it. A kube-proxy in a Pod waits for that Pod."""
        rows = {
            kind: cls(cluster=cluster, target=f"{kind}/{node}", kind=kind, node=node, since=since, starts=starts)
            for kind in ON_EACH_NODE
        }
        rows["node"].settings = settings
        if cluster.is_kubeadm:
            rows[KUBE_PROXY].state = State.STOPPED
        return list(rows.values())

    @classmethod
    def in_static_pods(cls, cluster: Cluster, node: str, since: float) -> list[Component]:
        """The rows of the components on a control plane node. Its etcd member is an `EtcdMember`."""
        kinds = (kind for kind in STATIC_PODS if kind != ETCD)
        return [cls(cluster=cluster, target=target_on(kind, node), kind=kind, since=since) for kind in kinds]


def api_state(states: Mapping[str, str]) -> str:
    """The state of the API, given that of the components by target. The load balancer picks an API server that runs."""
    found = {state for target, state in states.items() if target.startswith(APISERVER)}
    return next((state for state in (State.RUNNING, State.PAUSED, State.STOPPED) if state in found), State.RUNNING)


def wire_of(node: str) -> frozenset[str]:
    """The wire between a node and the API server, by its ends: the only way in which the two hear of each other."""
    return frozenset((f"node/{node}", "apiserver"))


def cut_among(faults: Iterable[Mapping[str, Any]]) -> frozenset[frozenset[str]]:
    """The wires that are cut, by their ends, among faults as a status tells them."""
    return frozenset(frozenset((row["target"], row["peer"])) for row in faults if row["kind"] == PARTITION)


KILL_POD, LOAD, SHORTAGE = "kill", "load", "exhaust"
"""The kinds of faults besides partitions and impairments: a pod whose processes its node's driver is to kill; requests
that come to a Service, and what a node lacks because something outside pods takes it; `peer` says how many, or of what."""

DROP, DRIFT, RELIST = LAPSES = "drop", "drift", "relist"
"""And of a component: its watch is to lose the next event (of the resource `peer`), it has lost one, it is to list anew."""

DELAY, JITTER, LOSS, ONE_WAY, SLOW_DISK, HOLD = "delay", "jitter", "loss", "one-way", "slow-disk", "hold"
"""The kinds of `core.lib.impairments` that etcd applies."""

DISABLED, TAKEN_OVER = "disabled", "taken-over"
"""Why a control loop is off: a fault, or a user who does its job by hand (`core.lib.kube.manual_roles`)."""

NO_PREVOTE = "no-prevote"
"""The etcd members run with `--pre-vote=false`."""


class Fault(models.Model):
    """Something broken between or inside parts that is not simply stopped, such as a cut wire."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="faults")
    kind = models.CharField(max_length=32, help_text="for example, partition")
    target = models.CharField(max_length=128)
    peer = models.CharField(max_length=128, blank=True)
    amount = models.FloatField(default=0, help_text="of an impairment: seconds, or a probability from 0 to 1")
    settings = JSONField(
        null=True, blank=True, help_text="of a fault on a Pod: the packets, names or containers it affects"
    )
    since = models.FloatField(help_text="virtual seconds")
    healed = models.FloatField(null=True, help_text="virtual seconds; null while the fault is active")

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return f"{self.kind} {self.target} {self.peer}".strip()

    @classmethod
    def open(cls, cluster_id: int, time: float | None = None) -> models.QuerySet[Fault]:
        """What is not healed; with a `time` of the cluster, what was not healed then."""
        mine = cls.objects.filter(cluster_id=cluster_id)
        if time is None:
            return mine.filter(healed=None)
        return mine.filter(models.Q(healed=None) | models.Q(healed__gt=time), since__lte=time)

    @classmethod
    def active(cls, cluster_id: int, *kinds: str) -> list[Fault]:
        """Return the faults of these kinds that are not healed, oldest first."""
        return [fault for fault in _active(cluster_id) if fault.kind in kinds]

    @classmethod
    def cut_wires(cls, cluster_id: int, time: float | None = None) -> frozenset[frozenset[str]]:
        """The wires that are cut now, or were at a `time`, each as its two ends: a wire has no direction."""
        return frozenset(cls.wires_among(_cuts(cluster_id) if time is None else cls.open(cluster_id, time)))

    @classmethod
    def links(cls, cluster_id: int) -> Links:
        """Return the state of the cluster's links now."""
        return Links(_active(cluster_id))

    @classmethod
    def wires_among(cls, faults: Iterable[Fault]) -> list[frozenset[str]]:
        """Those of `faults` that are cut wires, each as its two ends."""
        return [frozenset((fault.target, fault.peer)) for fault in faults if fault.kind == PARTITION]


@prepared
def _cuts(cluster_id: int) -> QuerySet[Fault]:
    return Fault.open(cluster_id).filter(kind=PARTITION)


@prepared
def _active(cluster_id: int) -> QuerySet[Fault]:
    return Fault.open(cluster_id)
