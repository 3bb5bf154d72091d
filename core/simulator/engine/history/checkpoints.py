"""Saves checkpoints automatically, and deletes some of the older ones.

The first checkpoint, which *Reset* restores, is saved when a new cluster has settled or before its first fault. More
are saved before each fault, before each reset, and every ten virtual minutes in which the cluster changed. A checkpoint
is a complete cluster file with recent history (`clusterfile`), so it does not depend on any other.
"""

import io
from collections.abc import Callable, Sequence
from itertools import pairwise
from math import inf
from typing import Protocol

from django.db.models import Max, QuerySet, Sum

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.client import Agenda, Reconciler
from core.lib.kube.pods import phase_of
from core.lib.kube.resources import CHATTER
from core.lib.language import noted
from core.models import Cluster, Revision, SavedCheckpoint
from core.models.cluster import REPORT_EVERY
from core.models.store import store
from core.models.turns import turn
from core.simulator.engine.history.clusterfile import Header, read, write
from core.simulator.engine.history.skips import active_skip, without_skip
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.engine.lifecycle.upgrade_nodes import upgrade_nodes
from core.simulator.faults import NothingToDo

Why = SavedCheckpoint.Why

PAST = 2_000  # changes and journal events that a checkpoint includes: some minutes of a busy cluster
EVERY = 600.0  # virtual seconds
REST = 5.0  # virtual seconds without news, after which a new cluster has come to rest
AFTER_CHANGE = 2.0  # virtual seconds
APART = 8  # of checkpoints that old, neighbours may be this part of their age apart
BYTES_MAX = 32 * 1024 * 1024  # of one cluster
BY_HAND_MAX = (
    BYTES_MAX // 2
)  # of the checkpoints that a person saves, so that those before a fault or a reset have room
ABOUT_MAX = 200  # characters
HEARTBEATS = CHATTER | {"nodes"}
FULL = noted(
    "the checkpoints that you saved of this cluster take {size} MiB, which is the limit; fork or export it instead"
)


class Kept(Protocol):
    """The facts that decide whether a checkpoint is retained."""

    @property
    def revision(self) -> int:
        """Its place in the cluster's life."""

    @property
    def why(self) -> str:
        """What it was made for."""

    @property
    def about(self) -> str:
        """The fault, step or scene that it precedes. Empty if a person saved it."""

    @property
    def size(self) -> int:
        """Bytes."""


def keep(cluster: Cluster, why: Why, about: str = "", *, found: Checkpoint | None = None) -> SavedCheckpoint:
    """Save the current state, or the state `found` just before, and then delete surplus checkpoints."""
    checkpoint = found or present(cluster)
    (then,) = checkpoint.cluster
    about = about[:ABOUT_MAX]
    data = write(checkpoint, Header(cluster.name, about))
    with turn():
        saved = SavedCheckpoint.objects.create(
            cluster=cluster,
            time=checkpoint.time,
            revision=then["revision"],
            seq=then["journal_seq"],
            why=why,
            about=about,
            size=len(data),
            packed=data,
        )
        stored = SavedCheckpoint.objects.filter(cluster=cluster).defer("packed").order_by("id")
        if gone := [each.pk for each in surplus(list(stored))]:
            SavedCheckpoint.objects.filter(pk__in=gone).delete()
    return saved


def keep_by_hand(cluster: Cluster) -> SavedCheckpoint:
    """Save a checkpoint that stays as long as the cluster does. Raises NothingToDo if those have reached their limit."""
    by_hand = SavedCheckpoint.objects.filter(cluster=cluster, why=Why.ASKED, about="")
    if by_hand.aggregate(size=Sum("size", default=0))["size"] >= BY_HAND_MAX:
        raise NothingToDo(FULL.format(size=BY_HAND_MAX // 2**20))
    return keep(cluster, Why.ASKED)


def follow(agenda: Agenda[Reconciler], cache: WatchCache, now: Callable[[], float], phase: float = 0.0) -> None:
    """Save periodic checkpoints, in virtual time, of a cluster that this process drives.

    `phase` shifts them, so that the clusters of a class do not all save at the same time.
    """
    since = now()

    def begin() -> None:
        cluster = store.cluster(cache.cluster_id)
        if SavedCheckpoint.objects.filter(cluster=cluster).exists():
            return
        if is_settled(cluster, cache, now()) or now() - since > EVERY:  # some never come to rest
            store.after_slice(lambda: keep(cluster, Why.BEGUN))
        else:
            agenda.at(now() + REST, begin)

    def go_on() -> None:
        cluster = store.cluster(cache.cluster_id)
        last = SavedCheckpoint.objects.filter(cluster=cluster).aggregate(last=Max("revision"))["last"]
        if last is not None and writes_after(cluster, last).exists():
            keep(cluster, Why.TIME)

    agenda.at(since + REST, begin)
    agenda.every(EVERY, lambda: store.after_slice(go_on), phase)


def stagger(cluster_id: int) -> float:
    """Return a `phase` for `follow`. The clusters of a class share one time, and would otherwise all save at once."""
    return cluster_id * REPORT_EVERY % EVERY


def after_changes(agenda: Agenda[Reconciler], cluster_id: int) -> Callable[[], None]:
    """Return a function that has a checkpoint saved shortly, because a static Pod has started or stopped a component.

    Node files have no history. Without this checkpoint, a rewind would miss the edit that caused the change.
    """
    due = -inf

    def save() -> None:
        if SavedCheckpoint.objects.filter(cluster_id=cluster_id).exists():
            store.after_slice(lambda: keep(store.cluster(cluster_id), Why.TIME))

    def schedule() -> None:
        nonlocal due
        if due < agenda.now:
            due = agenda.now + AFTER_CHANGE
            agenda.at(due, save)

    return schedule


def is_settled(cluster: Cluster, cache: WatchCache, now: float) -> bool:
    """Return whether the cluster has settled: no recent writes, and no Pod that is starting or terminating."""
    newest = writes_after(cluster, cluster.revision - PAST).order_by("-revision").values_list("time", flat=True).first()
    waiting = any(phase_of(pod) == "Pending" for pod in cache.all("pods"))
    return not waiting and (newest is None or newest <= now - REST)


def writes_after(cluster: Cluster, revision: int) -> QuerySet[Revision]:
    """Return the writes after `revision`, without heartbeats."""
    later = Revision.objects.filter(cluster=cluster, revision__gt=revision)
    return later.exclude(resource__in=HEARTBEATS)


def present(cluster: Cluster) -> Checkpoint:
    """Return the part of the current state that a checkpoint stores.

    During a skip, it has the clock from before the skip, because the event that ends the skip can be older than `PAST`.
    """
    skip = active_skip(cluster)
    return without_skip(take(cluster, past=PAST), skip)


def opened(saved: SavedCheckpoint) -> Checkpoint:
    """Load a saved checkpoint, which an earlier version may have written."""
    return upgrade_nodes(read(io.BytesIO(saved.packed))[1])


def surplus[K: Kept](kept: Sequence[K], bytes_max: int = BYTES_MAX) -> list[K]:
    """Return the checkpoints to delete, given all in the order in which they were saved.

    Older ones are farther apart, counted in revisions, so a quiet cluster keeps its checkpoints longer. Above
    `bytes_max`, automatic ones go first, and then those of exercises. The first, the newest and a person's always stay.
    """
    left, gone = list(kept[:1]), list[K]()
    for one, after in pairwise(kept[1:]):
        gap, age = after.revision - left[-1].revision, kept[-1].revision - one.revision
        (gone if one.why != Why.ASKED and gap * APART <= age else left).append(one)
    room = bytes_max - sum(one.size for one in (*left, *kept[1:][-1:]))
    automatic = [one for one in left[1:] if one.why != Why.ASKED]
    of_exercises = [one for one in left[1:] if one.why == Why.ASKED and one.about]
    for one in (*automatic, *of_exercises):
        if room >= 0:
            break
        room += one.size
        gone.append(one)
    return gone
