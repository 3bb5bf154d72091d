"""What each component did last, from the revisions and the node's disk.

The journal has reconciles, requests and runtime calls only for the time in which a dashboard was open. These sources
are always stored. While an exercise hides anything, they would reveal its set-up, so nothing is read.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from heapq import nlargest

from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.analysis.readmodel.last_writes import StoredWrite
from core.kubernetes.client.leaderelection import NAMESPACE
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Rules
from core.lib.kube.requests import node_user
from core.lib.kube.resources import LEASES
from core.lib.language import marked, tr, trn
from core.simulator.engine.components import CONTROL_LOOPS
from core.web.dashboard.feed.last_work import (
    LEADER_ELECTION,
    MANAGERS,
    author_of,
    controllers_with_same_user,
    newest_write,
    shared_account,
    write_of_controller,
)

NOT_SHOWN = marked("not shown during this exercise")
NO_PAST_DISK = marked("not recorded for the past")
SHARED = marked(
    "This controller shares the ServiceAccount {account} with {others}. A stored write names only the account, so any "
    "of them can have made it."
)
COMPACTED = marked("The history of that time was compacted, so a later write may be missing.")


@dataclass(frozen=True, slots=True)
class LastWork:
    """A stored action and its age in seconds. Without an age, `text` explains why there is none.

    revision  of a write that *Follow* can open
    account   the ServiceAccount that made the write, if several controllers share it
    """

    text: str
    age: float | None = None
    revision: int = 0
    account: str = ""
    notes: tuple[str, ...] = ()


def of_controller(view: ClusterView, name: str) -> LastWork:
    """Return the last write of a controller's API user."""
    if name == LEADER_ELECTION:
        return _of_leader_election(view)
    write = write_of_controller(view.last_writes, name)
    if write is None:
        return _no_write(view)
    work = _work(view, write)
    account = shared_account(name)
    if not account:
        return work
    note = tr(SHARED, account=account, others=", ".join(controllers_with_same_user(name)))
    return replace(work, account=account, notes=(note, *work.notes))


def of_store(view: ClusterView) -> LastWork:
    """Return the last write that the API server has stored in etcd, with its author."""
    newest = newest_write(view.last_writes)
    if newest is None:
        return _no_write(view)
    write, text = newest
    return replace(_work(view, write), text=text)


def of_component(view: ClusterView, part: Part) -> LastWork:
    """Return the last work of a process."""
    if view.hidden:
        return LastWork(tr(NOT_SHOWN))
    if part.kind == "apiserver":
        return of_store(view)
    if part.kind == "kubelet":
        return _of_user(view, node_user(part.node).name)
    if part.kind in ("runtime", "kube-proxy"):
        return _of_disk(view, part)
    return _of_control_loops(view, part.kind)


def runtime_actions(view: ClusterView, node: str, most: int) -> list[LastWork]:
    """Return the newest actions that have left a sandbox, a container or an image on a node's disk."""
    if view.hidden or view.is_past:
        return []
    actions = enumerate(_runtime_actions(view.disk(node)))
    done = ((time, order, text) for order, (time, text) in actions if time is not None and time <= view.now)
    return [LastWork(text, view.now - time) for time, _, text in nlargest(most, done)]


def _of_control_loops(view: ClusterView, kind: str) -> LastWork:
    """Two processes share the account node-controller, so its write counts for neither while they have another."""
    users = {loop.user.name for loop in CONTROL_LOOPS[kind]}
    others = {loop.user.name for other in MANAGERS if other != kind for loop in CONTROL_LOOPS[other]}
    writes = [write for user, write in view.last_writes.items() if user in users]
    if not writes:
        return _no_write(view)
    write = max(writes, key=lambda each: (each.actor not in others, each.resource != "events", each.revision))
    work = _work(view, write)
    if write.actor in others:
        return replace(work, account=author_of(write))
    return replace(work, text=f"{author_of(write)}: {work.text}") if len(users) > 1 else work


def _of_leader_election(view: ClusterView) -> LastWork:
    lease = view.objects.get(LEASES, NAMESPACE, "kube-controller-manager") or {}
    age = view.age(lease.get("spec", {}).get("renewTime"))
    if view.hidden or age is None:
        return _no_write(view)
    return LastWork(tr("renewed its Lease"), age)


def _of_user(view: ClusterView, user: str) -> LastWork:
    write = view.last_writes.get(user)
    return _work(view, write) if write else _no_write(view)


def _work(view: ClusterView, write: StoredWrite) -> LastWork:
    age = view.now - write.time
    if write.revision <= view.cluster.forgotten:
        return LastWork(write.text, age, notes=(tr(COMPACTED),))
    return LastWork(write.text, age, write.revision)


def _no_write(view: ClusterView) -> LastWork:
    if view.hidden:
        return LastWork(tr(NOT_SHOWN))
    if view.cluster.forgotten:
        return LastWork(tr("no write in the stored history"))
    return LastWork(tr("has not written anything"))


def _of_disk(view: ClusterView, part: Part) -> LastWork:
    if view.is_past:
        return LastWork(tr(NO_PAST_DISK))
    if part.kind == "runtime":
        return next(iter(runtime_actions(view, part.node, 1)), LastWork(tr("has no sandbox, container or image")))
    rules = view.disk(part.node).note(Rules)
    if rules is None:
        return LastWork(tr("has not written any rules"))
    text = trn("wrote the rules for {count} Service", "wrote the rules for {count} Services", rules.services)
    return LastWork(text, view.now - rules.synced)


def _runtime_actions(disk: Disk) -> Iterator[tuple[float | None, str]]:
    """Yield each action with its time, in the order in which simultaneous ones happen."""
    for sandbox in disk.sandboxes:
        yield sandbox.created_at, tr("created the sandbox of Pod {pod}", pod=_short(sandbox.pod))
    for image in disk.images:
        yield image.done_at, tr("pulled the image {image}", image=image.name)
    for container in disk.containers:
        names = {"name": container.name, "pod": _short(container.pod)}
        yield container.created_at, tr("created the container {name} of Pod {pod}", **names)
        yield container.started_at, tr("started the container {name} of Pod {pod}", **names)
    for sandbox in disk.sandboxes:
        yield sandbox.stopped_at, tr("stopped the sandbox of Pod {pod}", pod=_short(sandbox.pod))


def _short(key: str) -> str:
    return key.removeprefix("default/")
