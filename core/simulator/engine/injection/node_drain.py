"""The `drain` verb: cordons a node and evicts its Pods, as `kubectl drain` does.

If a PodDisruptionBudget refuses an eviction, it is retried every five seconds until it succeeds or the user stops the
drain. All requests go to the API server as an administrator, so they appear in the event log. DaemonSet Pods and
static Pods stay.

Unlike kubectl, this module records the drain in an annotation on the Node, so it continues in another worker or a fork.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any, NamedTuple, Self

import orjson

from core.journal.actors import TEACHER
from core.journal.events import DrainChanged
from core.journal.events.base import JournalEvent
from core.journal.reading import newest
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Informers, Reconciler
from core.kubernetes.client.calls import eviction
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.etcd import Transaction
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, annotations_of, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_awaited, node_of
from core.lib.kube.requests import ADMIN, BY_INSTRUCTOR, PatchType, Request
from core.lib.language import noted, noted_n
from core.models import Cluster

DRAIN = "cluster-viz.dev/drain"
EVERY = 5.0  # virtual seconds, as kubectl has it

CORDONED = noted("{node} is cordoned")
EMPTY = noted("it has no Pods to evict")
GIVEN_UP = noted("the drain of {node} was canceled; the node stays cordoned")
NOT_DRAINED = noted("{node} is not being drained")
NO_CONTROLLER = noted("no controller would replace {pods}")
LOCAL_DATA = noted("the emptyDir data of {pods} would be deleted")

Execute = Callable[[Sequence[Request]], Sequence[Obj | ApiError]]


class Drain(NamedTuple):
    """What stands in a Node that is being drained: since when (virtual time), who wanted it, and which pods stay for now,
    each with the refusal."""

    since: float
    by: str = ""
    stays: Mapping[str, str] = {}

    @classmethod
    def of(cls, node: Obj) -> Self | None:
        """None when nobody drains it, or nobody can read what stands there."""
        try:
            found = orjson.loads(annotations_of(node)[DRAIN])
            stays = {str(pod): str(refusal) for pod, refusal in found["stays"].items()}
            return cls(float(found["since"]), str(found["by"]), stays)
        except ValueError, TypeError, KeyError, AttributeError:  # anybody may write an annotation
            return None


def sent_by(by: str, execute: Execute) -> Execute:
    """Return a function that sends requests on behalf of `by`."""
    if by != TEACHER:
        return execute
    return lambda requests: execute([replace(request, cause=BY_INSTRUCTOR) for request in requests])


def _signature(cluster_id: int, node: str, requested: Drain) -> str:
    """Return TEACHER if the drain is an instructor's. A student can write the annotation, so the journal must agree."""
    if requested.by != TEACHER:
        return ""
    entries = newest(cluster_id, [DrainChanged], 1, node=node)
    return TEACHER if any(_is_teachers(entry.event) for entry in entries) else ""


def _is_teachers(event: DrainChanged) -> bool:
    return event.by == TEACHER and event.how in ("begun", "held up")


def drain(server: ApiServer, node: str, by: str = "") -> str:
    """Start a drain, and return a message. Raises ApiError if the node cannot be cordoned."""
    requested = Drain(server.now(Cluster.read(server.cluster_id)), by)
    execute, signature = sent_by(by, server.execute), by if by == TEACHER else ""
    _note(execute, node, requested, unschedulable=True)
    server.cache.catch_up()
    pods = [pod for pod in server.cache.all("pods") if node_of(pod) == node]
    wanted, stays = [pod for pod in pods if is_evictable(pod)], evict_pods(execute, pods)
    turned = [DrainChanged(node, "begun", by=by)]
    if not any(map(is_awaited, pods)):
        _note(execute, node, None)
        turned.append(DrainChanged(node, "done", signature))
    elif stays:
        _note(execute, node, requested._replace(stays=stays))
        turned.append(held_up(node, stays, signature))
    _tell(server, *turned)
    gone = len(wanted) - len(stays)
    asked = noted_n("{count} Pod is being evicted", "{count} Pods are being evicted", gone)
    return "; ".join([CORDONED.format(node=node), asked if wanted else EMPTY, *dict.fromkeys(stays.values())])


def stop_drain(server: ApiServer, node: str, by: str = "") -> str:
    """Stop evicting Pods, and return a message. Raises ApiError."""
    server.cache.catch_up()
    found = server.cache.get("nodes", "", node)
    if found is None or Drain.of(found) is None:
        raise NotFound(NOT_DRAINED.format(node=node))
    _note(sent_by(by, server.execute), node, None)
    _tell(server, DrainChanged(node, "given up", by=by))
    return GIVEN_UP.format(node=node)


class Drains:
    """Those of one cluster, as its driver has them. Who takes over finds them in the Nodes."""

    def __init__(
        self,
        informers: Informers,
        agenda: Agenda[Reconciler],
        execute: Execute,
        record: Callable[[JournalEvent], None],
        cluster_id: int,
    ) -> None:
        self._cluster_id = cluster_id
        self._nodes, self._pods = informers("nodes"), informers("pods")
        self._agenda = agenda
        self._execute = execute
        self._record = record
        self._awaited: set[str] = set()
        self._nodes.add_event_handler(self._on_node)

    def _on_node(self, event: WatchEvent) -> None:
        if Drain.of(event.object) is not None:
            self._wait_for(event.key.name)

    def _wait_for(self, node: str) -> None:
        if node not in self._awaited:
            self._awaited.add(node)
            self._agenda.at(self._agenda.now + EVERY, lambda: self._go_on(node))

    def _go_on(self, name: str) -> None:
        """Ask again who is still there; also when nobody answered."""
        self._awaited.discard(name)
        node = self._nodes.get("", name)
        requested = Drain.of(node) if node is not None else None
        if node is not None and requested is not None:
            with suppress(ApiError):
                self._ask_again(name, requested, is_closed=bool(node["spec"].get("unschedulable")))
            self._wait_for(name)

    def _ask_again(self, node: str, requested: Drain, *, is_closed: bool) -> None:
        """Raises ApiError."""
        pods = [pod for pod in self._pods if node_of(pod) == node]
        by = _signature(self._cluster_id, node, requested)
        execute = sent_by(by, self._execute)
        if not is_closed or not any(map(is_awaited, pods)):
            _note(execute, node, None)
            self._record(DrainChanged(node, "done" if is_closed else "given up", by))
        elif (stays := evict_pods(execute, pods)) != requested.stays:
            _note(execute, node, requested._replace(stays=stays))
            if stays:
                self._record(held_up(node, stays, by))


def evict_pods(execute: Execute, pods: Sequence[Obj]) -> dict[str, str]:
    """Evict those `pods` that can be evicted and are not terminating. Return the Pods that stay, with the reasons."""
    wanted = [pod for pod in pods if is_evictable(pod)]
    answers = execute([eviction(pod) for pod in wanted]) if wanted else ()
    return {
        str(key_of(pod)): answer.message
        for pod, answer in zip(wanted, answers, strict=True)
        if isinstance(answer, ApiError) and not isinstance(answer, NotFound)
    }


def is_evictable(pod: Obj) -> bool:
    """Whether it runs, and something else than its node decides where."""
    return is_awaited(pod) and not is_deleting(pod)


def is_not_replaced(pod: Obj) -> bool:
    """Return whether a drain evicts the Pod, and no controller creates another."""
    return is_evictable(pod) and controller_of(pod) is None


def loses_data(pod: Obj) -> bool:
    """Return whether a drain evicts the Pod, and so deletes an `emptyDir` volume."""
    return is_evictable(pod) and any("emptyDir" in volume for volume in pod["spec"].get("volumes") or ())


def losses(pods: Sequence[Obj]) -> list[str]:
    """Return a phrase for each kind of loss that evicting `pods` causes, with the names of the Pods."""
    phrases = []
    for is_affected, loss in ((is_not_replaced, NO_CONTROLLER), (loses_data, LOCAL_DATA)):
        if names := [str(key_of(pod)) for pod in pods if is_affected(pod)]:
            phrases.append(loss.format(pods=", ".join(names)))
    return phrases


def held_up(node: str, stays: Mapping[str, str], by: str = "") -> DrainChanged:
    """Some pods are not to go yet."""
    return DrainChanged(node, "held up", by, pods=tuple(stays), why="; ".join(dict.fromkeys(stays.values())))


def _tell(server: ApiServer, *turned: DrainChanged) -> None:
    """Have it journaled."""

    def record(transaction: Transaction) -> None:
        for event in turned:
            transaction.record(event)

    server.execute((), record)


def _note(execute: Execute, node: str, requested: Drain | None, **spec: Any) -> None:
    """Write into the Node what is wanted of it. Raises ApiError."""
    written = None if requested is None else orjson.dumps(requested._asdict()).decode()
    body = {"metadata": {"annotations": {DRAIN: written}}, **({"spec": spec} if spec else {})}
    (answer,) = execute([Request("patch", "nodes", name=node, body=body, patch_type=PatchType.MERGE, user=ADMIN)])
    if isinstance(answer, ApiError):
        raise answer
