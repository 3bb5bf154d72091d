"""The `/metrics` page of one member, read without the cluster's lock. `etcdctl endpoint status` shows the same facts."""

from core.kubernetes.etcd import fsyncs, space
from core.kubernetes.etcd.conditions import conditions_now
from core.kubernetes.etcd.connectivity import committed_configuration, known_leader
from core.kubernetes.etcd.member_store import members_of, read_rows
from core.kubernetes.etcd.metadata import Metadata
from core.kubernetes.etcd.status import applied_revision
from core.lib.kube.errors import Unavailable, not_found
from core.lib.metrics.exposition import Family, render, single
from core.lib.metrics.histograms import histogram
from core.models import Cluster

NOTICE = "only a slow disk takes time; failed proposals and gRPC calls are not measured"
NOT_RUNNING = "the etcd member {name} is {state}, so it serves no metrics"


def member_metrics(cluster: Cluster, name: str) -> str:
    """Return the Prometheus metrics of the member `name`, such as `etcd-0`. Raises ApiError unless it is running."""
    members = members_of(read_rows(cluster.pk), cluster.seed)
    member = next((each for each in members if each.name == name), None)
    size = space.sizes(cluster).get(name)
    if member is None or size is None:
        raise not_found("members", name)
    if not member.runs:
        raise Unavailable(NOT_RUNNING.format(name=name, state=member.state))
    leader = known_leader(member, members, conditions_now(cluster.pk, members).cut)
    identity, log = Metadata.parse(cluster.etcd).identity(member), member.log
    pending = log.last_index - log.commit if member.leads else 0  # clients send their writes to the leader
    revision = applied_revision(cluster, member, members)
    is_learner = member.id in committed_configuration(members).learners
    families = [
        single("etcd_debugging_mvcc_current_revision", "The newest revision of the store.", revision),
        histogram(
            "etcd_disk_wal_fsync_duration_seconds",
            "The time that an fsync of the write-ahead log takes.",
            fsyncs.BOUNDS,
            [({}, member.fsyncs.buckets(log.commit), member.fsyncs.seconds)],
        ),
        single("etcd_mvcc_db_total_size_in_bytes", "The size of the database file.", size.total),
        single("etcd_mvcc_db_total_size_in_use_in_bytes", "The part of the database file in use.", size.in_use),
        single("etcd_server_has_leader", "Whether the member knows of a leader.", leader is not None),
        Family("etcd_server_id", "The member's ID, in hexadecimal.", [({"server_id": identity.id}, 1)]),
        single("etcd_server_is_leader", "Whether the member is a leader.", member.leads),
        single("etcd_server_is_learner", "Whether the member is a learner.", is_learner),
        single(
            "etcd_server_leader_changes_seen_total",
            "How often the member has seen a new leader since it started.",
            member.leader_changes,
            "counter",
        ),
        single("etcd_server_proposals_applied_total", "The index of the last applied proposal.", log.commit),
        single("etcd_server_proposals_committed_total", "The index of the last committed proposal.", log.commit),
        single("etcd_server_proposals_pending", "The number of proposals that wait to be committed.", pending),
        single("etcd_server_quota_backend_bytes", "The space quota of the database.", size.quota),
    ]
    return render(families, NOTICE)
