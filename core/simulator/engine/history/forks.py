"""Forks, resets, exports and imports clusters.

`core.simulator.engine.lifecycle.checkpoint` copies the rows, and this module notifies the other processes. Workers pick
up a fork like any new cluster. After a reset, they drop their caches, and open pages and API clients relist. Both
operations are safe while workers run, because taking or restoring a checkpoint is one transaction.
"""

from collections.abc import Callable
from functools import partial

from django.db import IntegrityError
from django.db.transaction import atomic, on_commit

from core.journal import announce
from core.journal.events import Continued
from core.kubernetes.etcd import Group, Transaction
from core.lib.language import noted
from core.models import Cluster, SavedCheckpoint
from core.models.cluster import CLOCK_FIELDS
from core.models.cluster_ownership import ownership_of
from core.models.secret_attempts import attempts_in, record_attempt
from core.models.turns import turn
from core.simulator.engine import pacing
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints
from core.simulator.engine.history.clusterfile import BadFile, Header, Source, examine, read, write
from core.simulator.engine.history.credentials import put_with_own_credentials, without_credentials
from core.simulator.engine.history.past import Forgotten
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.history.skips import active_skip, without_skip
from core.simulator.engine.lifecycle import kubeconfigs
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Restrict, put_back, take
from core.simulator.engine.lifecycle.shape import TAKEN, BadCluster, check_name
from core.simulator.engine.lifecycle.upgrade import upgrade_checkpoint
from core.simulator.engine.lifecycle.upgrade_nodes import upgrade_nodes

OnRestore = Callable[[SavedCheckpoint], None]

NO_DISKS = -1.0
TOO_OLD = noted(
    "that time is no longer available: the earliest time that you can go back to is {seconds:.0f} s after the start"
)
NOTHING_KEPT = noted("there is no checkpoint yet: the first one is saved once the cluster has settled")
GONE = noted("this checkpoint no longer exists")
CONTRADICTS = noted("the file is inconsistent: two rows have the same name or number")


class NoCheckpoint(LookupError):
    """The checkpoint to restore does not exist."""


def fork(cluster: Cluster, name: str, *, at: float | None = None, by: str = "") -> Cluster:
    """Create an independent copy of `cluster` as it is now, or as it was at the virtual time `at`. Raises BadCluster."""
    check_name(name)
    if at is None:
        return begin(_present(cluster), name, Continued("fork", cluster.name, by), cluster)
    try:
        then = rewound(cluster, at)
    except Forgotten as error:
        raise BadCluster(TOO_OLD.format(seconds=error.earliest - cluster.started)) from None
    disks = NO_DISKS if then.disks is None else at - then.disks
    return begin(then.checkpoint, name, Continued("fork", cluster.name, by, disks), cluster)


def _present(cluster: Cluster) -> Checkpoint:
    skip = active_skip(Cluster.read(cluster.pk))
    return without_skip(take(cluster), skip)


def pack(cluster: Cluster) -> bytes:
    """The cluster as a file, with its whole history."""
    return write(without_credentials(_present(cluster)), Header(cluster.name))


def unpack(file: Source, name: str = "", *, by: str = "", restrict: Restrict | None = None) -> Cluster:
    """A new cluster that goes on where that of the file was left; called `name`, or as there. Raises BadCluster, of which
    BadFile is one."""
    header, checkpoint = read(file)
    check_name(name or header.name)
    checkpoint = upgrade_nodes(checkpoint)
    try:
        examine(checkpoint)
    except BadFile:  # it may hold rows of an earlier version, which take time to convert
        checkpoint = upgrade_checkpoint(checkpoint)
        examine(checkpoint)
    try:
        return begin(checkpoint, name or header.name, Continued("file", header.name, by), restrict=restrict)
    except IntegrityError:
        raise BadFile(CONTRADICTS) from None


def begin(
    checkpoint: Checkpoint, name: str, how: Continued, origin: Cluster | None = None, restrict: Restrict | None = None
) -> Cluster:
    """A new cluster that goes on from a checkpoint, with a kubeconfig of its own. Raises BadCluster; IntegrityError when the
    rows of the checkpoint contradict each other. By default, it has the restrictions of its `origin`."""
    if origin is not None and restrict is None:
        restrict = partial(_restrict_like, origin=origin)
    try:
        cluster = put_with_own_credentials(checkpoint, name, partial(_finish_copy, restrict=restrict))
    except IntegrityError:
        if Cluster.objects.filter(name=name).exists():  # by somebody else, a moment ago
            raise BadCluster(TAKEN.format(name=name)) from None
        raise
    if origin is not None:  # its objects can have a value that only the origin's filter knows
        record_attempt(cluster.pk, attempts_in(origin.pk).values)
    activate(cluster, how, origin)
    return cluster


def _finish_copy(cluster: Cluster, restrict: Restrict | None) -> None:
    """Start the clock once the rows are copied, and make it wait for a worker.

    Otherwise, a fast clock passes the nodes' grace period before a kubelet can renew its Lease.
    """
    if restrict is not None:
        restrict(cluster)
    cluster.anchor(WallClock().wall(), now=cluster.clock_base)
    cluster.limit_clock(cluster.clock_anchor)
    cluster.save(update_fields=CLOCK_FIELDS)


def activate(cluster: Cluster, how: Continued, origin: Cluster | None = None) -> None:
    """Start a cluster that `put` has just committed: note its origin, write its kubeconfig and announce it."""
    cluster.forked_from, cluster.forked_at = origin, cluster.clock_base if origin else None
    with turn():
        cluster.save(update_fields=["forked_from", "forked_at"])
    kubeconfigs.keep_quietly(cluster)
    transaction = _record_continuation(cluster, how)
    try:
        checkpoints.keep(cluster, SavedCheckpoint.Why.BEGUN)
    finally:
        _announce(transaction)  # last, because the workers then compete for the write lock


def _restrict_like(cluster: Cluster, origin: Cluster) -> None:
    """A fork from the command line has no owner, so every instructor could open it. It gets that of its original."""
    if cluster.owner_id is None:
        cluster.owner_id = origin.owner_id
        cluster.save(update_fields=["owner"])
    _keep_within_class(cluster, origin)


def _keep_within_class(cluster: Cluster, origin: Cluster) -> None:
    """A fork stays within the staff of its class, even if the original is deleted."""
    ownership = ownership_of(origin.pk)
    if ownership and ownership.course:
        cluster.forked_in.add(ownership.course)
    cluster.instructors.add(*origin.instructors.all())
    Cluster.read(origin.pk)  # raises if it was deleted, because the lookups may then have found nothing


def go_back(
    cluster: Cluster, to: int | None = None, *, by: str = "", notify: OnRestore = lambda _: None
) -> SavedCheckpoint:
    """Restore the checkpoint with the ID `to`, or the first one, and return it. Raises NoCheckpoint.

    The current state is saved as a checkpoint first.
    """
    kept = SavedCheckpoint.objects.filter(cluster=cluster)
    found = (kept if to is None else kept.filter(pk=to)).order_by("id").first()
    if found is None:
        raise NoCheckpoint(NOTHING_KEPT if to is None else GONE)
    checkpoints.keep(cluster, SavedCheckpoint.Why.RESET)
    restore(cluster, found, notify, by=by)
    return found


def restore(cluster: Cluster, saved: SavedCheckpoint, notify: OnRestore, *, by: str = "") -> None:
    """Restore a saved checkpoint, and call `notify` in the same transaction."""
    checkpoint = checkpoints.opened(saved)
    with turn(), atomic():
        notify(saved)
        reset(cluster, checkpoint, by=by)


def reset(cluster: Cluster, checkpoint: Checkpoint, *, by: str = "") -> None:
    """Restore the checkpoint. The cluster keeps its name and its kubeconfig."""
    put_back(checkpoint, cluster)
    announce_continuation(cluster, Continued("reset", cluster.name, by))


def announce_continuation(cluster: Cluster, how: Continued) -> None:
    """Journal that the cluster continues from a checkpoint, and tell every process to drop its caches of it."""
    _announce(_record_continuation(cluster, how))


def record_at(cluster: Cluster, how: Continued, time: float) -> None:
    """Journal a continuation of a cluster that runs in virtual time, which no other process has cached."""
    with Group(cluster.pk, lambda _: time).transaction() as transaction:
        transaction.record(how)


def _record_continuation(cluster: Cluster, how: Continued) -> Transaction:
    with Group(cluster.pk, WallClock().now).transaction() as transaction:
        transaction.record(how)
        pacing.begin(transaction.cluster, WallClock().wall())
    cluster.refresh_from_db()
    return transaction


def _announce(transaction: Transaction) -> None:
    on_commit(partial(announce, transaction, topology=True))
