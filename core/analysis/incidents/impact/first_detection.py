"""Finds the component that first detected a fault. Each function in DETECTORS looks for one kind of reaction."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.analysis.incidents.impact.records import NODES, PODS, WORKLOADS, Records, Write
from core.journal.events import CacheRepaired, RoleChanged
from core.lib.impairments import ETCD
from core.lib.kube.controlplane import kind_of, with_static_pods
from core.lib.kube.holders import leader_of
from core.lib.kube.nodes import pressures, readiness
from core.lib.kube.objects import Key, Obj
from core.lib.kube.requests import NODE, SERVICE_ACCOUNT
from core.lib.kube.resources import LEASES

CANDIDATE_ROLES = ("pre-candidate", "candidate")
THE, THE_KUBELET_OF = "the ", "the kubelet of "  # a report is stored, so it is always in English
AUTOSCALER = "horizontal-pod-autoscaler"


class Detection(NamedTuple):
    """The component `who` reacted at `time`, as `how` describes."""

    time: float
    who: str
    how: str


def noticed(records: Records) -> Detection | None:
    """Return the first detection, if there is one."""
    return min((detection for find in DETECTORS for detection in find(records)), default=None)


def elections(records: Records) -> Iterator[Detection]:
    """An etcd member reaches its election timeout."""
    ends = {*with_static_pods(records.fault.event.target), *records.fault.event.peer.split()}
    if ends & {ETCD, *records.members}:
        for entry in records.entries:
            event = entry.event
            if isinstance(event, RoleChanged) and event.role in CANDIDATE_ROLES:
                yield Detection(entry.time, event.member, "reached its election timeout and started an election")


def nodes(records: Records) -> Iterator[Detection]:
    """The node controller or the kubelet changes a Node's conditions."""
    names = {end.partition("/")[2] for end in (records.fault.event.target, *records.fault.event.peer.split())}
    for old, write in _changes(records, NODES):
        if (write.key.name not in names and records.fault.event.verb != "split") or write.obj is None or old is None:
            continue
        if readiness(old) == "True" != readiness(write.obj):
            yield Detection(write.time, actor_name(write.actor), f"marked {write.key.name} as not ready")
        for pressure in sorted(set(pressures(write.obj)) - set(pressures(old))):
            yield Detection(write.time, actor_name(write.actor), f"reported {pressure} on {write.key.name}")


def leases(records: Records) -> Iterator[Detection]:
    """A standby takes the Lease over that the target held."""
    kinds = {f"kube-{kind}": kind for kind in map(kind_of, with_static_pods(records.fault.event.target))}
    for old, write in _changes(records, LEASES):
        if (kind := kinds.get(write.key.name)) and old and write.obj:
            before, after = (one["spec"].get("holderIdentity") for one in (old, write.obj))
            if after and before != after:
                yield Detection(
                    write.time, leader_of(kind, write.obj) or after, f"took over the Lease {write.key.name}"
                )


def pods(records: Records) -> Iterator[Detection]:
    """The kubelet reports a Pod whose processes were killed, or whose probes fail."""
    is_killed = records.fault.event.verb == "kill"
    how = "detected that the Pod's containers had exited" if is_killed else "reported a change in the Pod's status"
    for write in records.writes:
        if write.resource == PODS and f"pod/{write.key}" == records.fault.event.target and write.actor.startswith(NODE):
            yield Detection(write.time, actor_name(write.actor), how)


def copies(records: Records) -> Iterator[Detection]:
    """A component that missed a watch event corrects its informer cache."""
    for entry in records.entries:
        if isinstance(entry.event, CacheRepaired) and entry.event.target == records.fault.event.target:
            yield Detection(entry.time, entry.event.target, f"corrected its informer cache after {entry.event.by}")


def scalings(records: Records) -> Iterator[Detection]:
    """An autoscaler reacts to load."""
    for write in records.writes:
        if write.resource in WORKLOADS and write.actor.endswith(AUTOSCALER):
            yield Detection(write.time, actor_name(write.actor), f"scaled {write.key}")


DETECTORS: tuple[Callable[[Records], Iterator[Detection]], ...] = (elections, nodes, leases, pods, copies, scalings)


def actor_name(actor: str) -> str:
    """Return a readable name for a user, such as `the kubelet of worker-1`."""
    if actor.startswith(NODE):
        return THE_KUBELET_OF + actor.removeprefix(NODE)
    return THE + actor.rpartition(":")[2] if actor.startswith((SERVICE_ACCOUNT, "system:")) else actor


def _changes(records: Records, resource: str) -> Iterator[tuple[Obj | None, Write]]:
    """Each write of a resource, with the object as it was before."""
    known: dict[Key, Obj | None] = dict(records.objects.get(resource, {}))
    for write in records.writes:
        if write.resource == resource:
            yield known.get(write.key), write
            known[write.key] = write.obj
