"""The host call with which etcd starts: compares its data directory with the cluster, and accepts or refuses the member.

| Data directory | Result |
|---|---|
| Belongs to this member | The member continues. With `--force-new-cluster`, it removes all other members. |
| Empty | A member that was just added starts. The only member starts an empty cluster. Any other is refused. |
| Restored from a snapshot | The first member replaces the cluster (`core.kubernetes.etcd.restore`). Others join it. |
| Of the cluster before a restore | The cluster returns to its state before that restore. |

Simplified: there is one etcd cluster at a time, so a member that would start a second one is refused while others run.
"""

import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from core.journal.events import EtcdChanged
from core.kubernetes.apiserver.access.bootstrap.mending import mending
from core.kubernetes.etcd import Transaction, restore, space
from core.kubernetes.etcd.members import Member
from core.kubernetes.etcd.membership import Refused
from core.kubernetes.etcd.metadata import Identity, Metadata, key_of
from core.kubernetes.etcd.status import applied_revision
from core.lib.kube import controlplane
from core.lib.kube.controlplane import APISERVER, ETCD, node_at
from core.lib.kube.etcd import cluster_id, member_id
from core.lib.kube.pods import is_mirror
from core.lib.kube.resources import REGISTRY
from core.lib.language import noted
from core.linux.kernel.encoding import to_bytes
from core.linux.programs.etcdctl import snapshot_file
from core.linux.programs.servers.web import split_url
from core.simulator.engine.history.clusterfile.consistency import can_be_stored
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.host_calls.etcd_operations import open_transaction

REMOVED = "the member has been permanently removed from the cluster: data-dir used by this member must be removed"
NOT_ADDED = "error validating peerURLs: member count is unequal"
UNMATCHED = "error validating peerURLs: PeerURLs: no match found for existing member"
BOOTSTRAPPED = "member {id} has already been bootstrapped"
LOG_LOST = "tocommit({commit}) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?"
MISMATCH = "cluster ID mismatch"
ONE_CLUSTER = "this member would start a second etcd cluster, and the simulator runs only one"
NOT_STATIC = "cluster-viz: only a static Pod can be a member of the cluster's etcd"
API_SERVER_RUNS = "An API server is running: a real one would keep the replaced objects in its cache, so stop it first."
OTHERS_RUN = "The other members exit. Real ones that still have a quorum would continue as a second cluster."
NO_QUOTA = (1 << 63) - 1


class StartRefused(Refused):
    """The member exits with etcd's message. `notice` says how the simulator differs, or what it needs."""

    def __init__(self, message: str, notice: str = "") -> None:
        super().__init__(message)
        self.notice = notice


@dataclass(frozen=True, slots=True)
class Start:
    """One start of etcd on the node that holds the member `target`. `others` are the nodes on which etcd runs."""

    transaction: Transaction
    target: str
    container: str
    others: list[str]

    @property
    def member(self) -> Member | None:
        """The node's member of the current cluster."""
        return self.transaction.member(self.target)

    @property
    def metadata(self) -> Metadata:
        """The metadata as it is now."""
        return Metadata.parse(self.transaction.cluster.etcd)

    @property
    def is_first(self) -> bool:
        """Whether the member has no data directory yet. A repeated call of the same container counts as the first."""
        return self.member is not None and self.metadata.identity(self.member).container in ("", self.container)


def start(
    call: Call,
    *,
    log: dict[str, Any] | None,
    database: str,
    name: str,
    peer_url: str,
    client_urls: list[str],
    initial_cluster: list[str],
    joins: bool,
    quota: int,
    is_forced: bool = False,
) -> dict[str, Any]:
    """Return the `log` for the data directory, or the `error` to exit with. A `notice` is for the container's log.

    With `erase`, a fault has wiped the member's disk. Where etcd cannot be a member at all, `serve` says so.
    """
    container, engine = call.container, call.engine
    if container is None or not container.config.host_network or not controlplane.is_control_plane(call.node):
        return {}
    if engine.control_plane.server(call.node, ETCD) is not None:
        return {}
    pod = engine.server.cache.get("pods", *call.task.pod.name.split("/"))
    if pod is not None and not is_mirror(pod):
        return {"error": NOT_STATIC}
    nodes = [node for node in engine.tasks.disks if controlplane.is_control_plane(node)]
    others = sorted(node for node in nodes if engine.control_plane.server(node, ETCD) is not None)
    result: dict[str, Any] = {}
    try:
        with open_transaction(call) as transaction:
            starting = Start(transaction, controlplane.target_on(ETCD, call.node), call.task.id, others)
            if log is not None and "peers" in log:
                notice = _from_snapshot(starting, log, to_bytes(database))
            elif log is not None and not _is_wiped(starting, log):
                notice = _from_own_data(starting, log)
            else:
                result["erase"] = log is not None
                notice = _from_nothing(starting, peer_url, initial_cluster, joins=joins)
            if notice and any(engine.control_plane.server(node, APISERVER) for node in nodes):
                notice = f"{notice} {API_SERVER_RUNS}"
            if is_forced and log is not None and len(transaction.members) > 1:
                notice = _force_new_cluster(starting)
            result["log"] = _publish(starting, name, client_urls, quota)
    except StartRefused as refusal:
        result["error"], notice = str(refusal), refusal.notice
    return result | ({"notice": notice} if notice else {})


def _is_wiped(starting: Start, log: dict[str, Any]) -> bool:
    member = starting.member
    return member is not None and member.hard_state.blank and log["generation"] == starting.metadata.generation


def _from_own_data(starting: Start, log: dict[str, Any]) -> str:
    cluster, member, metadata = starting.transaction.cluster, starting.member, starting.metadata
    if log["generation"] == metadata.generation:
        if member is None or metadata.identity(member).id != log["member"]:
            raise StartRefused(REMOVED)
        return ""
    earlier = next((each for each in metadata.earlier if each.number == log["generation"]), None)
    if earlier is None or not cluster.forgotten <= earlier.revision <= cluster.revision:
        raise StartRefused(MISMATCH, "the simulator no longer has the keys of this data directory")
    if member is None or starting.target not in earlier.members:
        raise StartRefused(MISMATCH, f"{ONE_CLUSTER}; empty its data directory, and add it to the restored cluster")
    _check_alone(starting)
    values = restore.values_at(cluster, earlier.revision)
    message = noted(
        "etcd started from an earlier data directory, and the objects went back to revision {revision}",
        revision=earlier.revision,
    )
    return _replace(starting, values, earlier.members, Metadata(earlier.cluster_id, earlier.number), message)


def _force_new_cluster(starting: Start) -> str:
    """The member keeps its IDs, its alarm and the keys that it has applied. What only the others had is lost."""
    transaction, member, old = starting.transaction, starting.member, starting.metadata
    assert member is not None
    revision = applied_revision(transaction.cluster, member, transaction.members)
    message = noted(
        "etcd was forced to start a new cluster with {member} as its only member, at revision {revision}",
        member=member.name,
        revision=revision,
    )
    values, new = restore.values_at(transaction.cluster, revision), Metadata(old.cluster_id, old.generation)
    notice = _replace(starting, values, {starting.target: old.identity(member)}, new, message)
    if old.alarms:
        new.alarms = [key_of(transaction.members[0])]
        new.save(transaction)
    return f"{notice} {OTHERS_RUN}" if starting.others else notice


def _from_nothing(starting: Start, peer_url: str, initial_cluster: list[str], *, joins: bool) -> str:
    transaction, member, metadata = starting.transaction, starting.member, starting.metadata
    if member is None:
        raise StartRefused(NOT_ADDED) if joins else StartRefused(MISMATCH, f"{ONE_CLUSTER}; use etcdctl member add")
    identity = metadata.identity(member)
    if starting.is_first and not member.hard_state.blank:
        if key_of(member) in metadata.members and not identity.container:
            _check_join(starting, initial_cluster, joins=joins)
        return ""
    if joins:
        raise StartRefused(LOG_LOST.format(commit=max(each.log.commit for each in transaction.members)))
    if len(transaction.members) > 1 or len(initial_cluster) > 1:
        raise StartRefused(BOOTSTRAPPED.format(id=identity.id))
    bootstrap = {
        REGISTRY[request.resource].storage_key(request.namespace, request.body["metadata"]["name"])
        for request in mending(lambda *_: None)
    }
    values = {key: value for key, value in restore.current_values(transaction.cluster).items() if key in bootstrap}
    founder = Identity(member_id(peer_url), peer_url)
    new = Metadata(cluster_id([founder.id]), transaction.cluster.topology + 1)
    message = noted("etcd started with an empty data directory: only the API server's default objects exist")
    return _replace(starting, values, {starting.target: founder}, new, message)


def _check_join(starting: Start, initial_cluster: list[str], *, joins: bool) -> None:
    if not joins:
        raise StartRefused(MISMATCH, f"{ONE_CLUSTER}; start it with --initial-cluster-state=existing")
    peers = [starting.metadata.identity(member).peer_url for member in starting.transaction.members]
    if sorted(peers) != sorted(initial_cluster):
        raise StartRefused(NOT_ADDED if len(peers) != len(initial_cluster) else UNMATCHED)


def _from_snapshot(starting: Start, log: dict[str, Any], database: bytes) -> str:
    cluster, member, metadata = starting.transaction.cluster, starting.member, starting.metadata
    checksum = f"{zlib.crc32(database):x}"
    is_current = (metadata.snapshot, metadata.cluster_id) == (checksum, log["cluster"])
    if is_current and member is not None and starting.is_first and metadata.identity(member).id == log["member"]:
        return ""
    _check_alone(starting)
    members = {starting.target: Identity(log["member"], log["peers"][log["member"]])}
    machines = set(cluster.components.filter(kind="node").values_list("node", flat=True))
    for id, url in log["peers"].items():
        if id != log["member"]:
            node = node_at(split_url(url)[0])
            if node not in machines or (target := controlplane.target_on(ETCD, node)) in members:
                raise StartRefused(UNMATCHED, f"{url} is not the address of another control plane node")
            members[target] = Identity(id, url)
    revision, values = _validated(starting, database)
    message = noted("etcd started from a snapshot, and the objects went back to revision {revision}", revision=revision)
    return _replace(starting, values, members, Metadata(log["cluster"], cluster.topology + 1, checksum), message)


def _validated(starting: Start, database: bytes) -> tuple[int, dict[str, bytes]]:
    """A user can write any file, so every object that differs from the stored one is checked."""
    cluster, invalid = starting.transaction.cluster, f"failed to open database: {snapshot_file.INVALID}"
    try:
        snapshot = snapshot_file.decode(database)
    except snapshot_file.SnapshotError:
        raise StartRefused(invalid) from None
    pods, events = (sum(key.startswith(f"/registry/{each}/") for key in snapshot.values) for each in ("pods", "events"))
    if pods > cluster.limits.pods or len(snapshot.values) - events > cluster.limits.objects:
        raise StartRefused(invalid, "the snapshot has more objects than this cluster's limits allow")
    current, values = restore.current_values(cluster), {key: text.encode() for key, text in snapshot.values.items()}
    for key, text in snapshot.values.items():
        if current.get(key) != values[key] and not can_be_stored(key, text):
            raise StartRefused(invalid, f"the value of {key[:200]!r} is not a valid object")
    return snapshot.revision, values


def _check_alone(starting: Start) -> None:
    if starting.others:
        raise StartRefused(MISMATCH, f"{ONE_CLUSTER}; stop etcd on {' and '.join(starting.others)} first")


def _replace(
    starting: Start, values: Mapping[str, bytes], members: Mapping[str, Identity], new: Metadata, message: str
) -> str:
    transaction = starting.transaction
    restore.restore(transaction, values, members, new)
    transaction.record(EtcdChanged("restore", message, controlplane.node_of(starting.target)))
    revision = transaction.revision
    return f"{message}. Revisions never decrease in the simulator, so the cluster continues at revision {revision}."


def _publish(starting: Start, name: str, client_urls: list[str], quota: int) -> dict[str, Any]:
    """Record the member's name, URLs and quota, and return the log that ties its data directory to it."""
    transaction, member, metadata = starting.transaction, starting.member, starting.metadata
    assert member is not None
    key, identity = key_of(member), metadata.identity(member)
    metadata.cluster_id = metadata.cluster_id or cluster_id(metadata.identity(each).id for each in transaction.members)
    metadata.members[key] = Identity(
        identity.id, identity.peer_url, name, client_urls, identity.container or starting.container
    )
    if quota or key in metadata.quotas:
        metadata.quotas[key] = NO_QUOTA if quota < 0 else quota or space.DEFAULT_QUOTA
    metadata.save(transaction)
    return {"cluster": metadata.cluster_id, "member": identity.id, "generation": metadata.generation}
