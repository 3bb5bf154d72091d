"""Stages the writes of one transaction's requests as an overlay on the watch cache.

Each request sees the writes of the earlier requests in its batch. After the last request, all operations are proposed to
etcd together, each with the revision that it expects its key to have. New resource versions are predicted, and
`decisions.py` corrects the responses if etcd assigns others. A dry run stages nothing, so handlers need not check for
it. Only a scratch batch, which is never proposed, stages a dry run like any other write.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from random import Random
from typing import TypeVar, TypeVarTuple

from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.configuration import DEFAULT, Configuration
from core.kubernetes.apiserver.processing.admission_cache import AdmissionCache
from core.kubernetes.apiserver.processing.deferred import Call, Deferred, Work
from core.kubernetes.apiserver.processing.trace import Stage, Trace
from core.kubernetes.apiserver.processing.webhook_calls import PendingCall
from core.kubernetes.apiserver.processing.write_filter import WriteFilter
from core.kubernetes.apiserver.store.encryption import record_key
from core.kubernetes.apiserver.store.kubelets import Kubelets
from core.kubernetes.apiserver.store.listing import in_order
from core.kubernetes.apiserver.store.watchcache import EVENTS, WatchCache
from core.kubernetes.apiserver.verbs.decoding import check_size
from core.kubernetes.etcd import Op, Transaction
from core.kubernetes.etcd.space import Quota
from core.lib.apimachinery.customversions import convert, with_default_status
from core.lib.kube.customresources import CustomResource
from core.lib.kube.dry_runs import Unstored
from core.lib.kube.errors import Forbidden, StoreFull
from core.lib.kube.names import uid
from core.lib.kube.objects import Key, Obj
from core.lib.kube.packing import packed
from core.lib.kube.registry import Registry
from core.lib.kube.requests import APISERVER, Request
from core.lib.kube.resources import CRDS, Resource
from core.lib.kube.times import timestamp
from core.lib.kube.webhooks import Outcome, Post

Arguments = TypeVarTuple("Arguments")
Result = TypeVar("Result")

TOO_MANY = '{resource} "{name}" is forbidden: a cluster on a shared server is limited to {most:g} {what}'
POD_LIMIT = '{resource} "{name}" is forbidden: cluster-viz limits a cluster to {most:g} {what}'


@dataclass(slots=True)
class Batch:
    """The storage that request handlers use in a transaction: the watch cache, plus writes not yet sent to etcd.

    trace, work   belong to the current request
    has_drawn     whether that request has used `random`
    switched      the admission plugins that are enabled or disabled against their default
    """

    transaction: Transaction
    cache: WatchCache
    authorizer: Authorizer
    admitted: AdmissionCache
    seed: int | str
    kubelets: Kubelets | None = None
    staged: dict[str, dict[Key, Obj | None]] = field(default_factory=dict)
    ops: list[Op] = field(default_factory=list)
    written: list[Obj | None] = field(default_factory=list)  # the object each op puts; None where it deletes
    trace: Trace = field(default_factory=lambda: Trace(Request("", "")))
    switched: tuple[tuple[str, bool], ...] = ()
    work: Work | None = None
    has_drawn: bool = False
    configuration: Configuration = DEFAULT
    write_filter: WriteFilter | None = None
    is_scratch: bool = False
    _shared_random: Random | None = None  # seeding takes a while, and updates draw nothing
    _own_random: Random | None = None
    _undo: list[tuple[str, Key, bool, Obj | None]] = field(default_factory=list)
    _event_bytes_put: int = 0  # an upper bound of how much this batch adds to the Events
    _registry: Registry | None = None
    _definitions: dict[Key, Obj | None] = field(default_factory=dict)  # what was staged when `_registry` was built
    _quota: Quota = field(init=False)

    def __post_init__(self) -> None:
        self._quota = Quota(self.transaction, raises_alarm=not self.is_scratch)
        self.switched = tuple(sorted(self.transaction.cluster.admission.items()))

    @property
    def now(self) -> float:
        """Virtual seconds since the Unix epoch; for a deferred request, the time of its first attempt."""
        return self.transaction.now if self.work is None else self.work.now

    @property
    def random(self) -> Random:
        """The seeded generator for names, addresses and UIDs. A request that runs again gets the same values each time."""
        self.has_drawn = True
        if self.work is None:
            if self._shared_random is None:
                self._shared_random = Random(self.seed)
            return self._shared_random
        if self._own_random is None:
            self._own_random = Random(self.work.seed)
        return self._own_random

    def begin(self, trace: Trace) -> None:
        """Make the request of `trace` the current one, and reset the per-request state."""
        self.trace, self.work, self.has_drawn, self._own_random = trace, trace.request.work, False, None

    def scratch(self, unstored: Unstored) -> Batch:
        """Return a separate batch for the current request, in which the writes of earlier dry runs are staged."""
        staged = {resource: dict(objects) for resource, objects in unstored.objects.items()}
        empty = replace(self, is_scratch=True, ops=[], written=[], _undo=[], _definitions={})
        return replace(empty, staged=staged, _registry=unstored.registry)

    def outside(self, function: Callable[[*Arguments], Result], *arguments: *Arguments) -> Result:
        """Return `function(*arguments)`, computed while the cluster is not locked. See `deferred.py`.

        The function depends only on its arguments and does not change them, and the caller does not change the result.
        The function and the arguments must compare equal from one attempt to the next, so a closure does not work.
        """
        if self.work is None:
            raise Deferred(Call(function, arguments))
        result: Result = self.work.result_of(function, arguments)
        return result

    def call_webhooks(self, posts: Sequence[Post]) -> list[Outcome]:
        """Return the outcomes of parallel calls, which are made while the cluster is not locked. Raises Deferred."""
        if self.work is None:
            raise Deferred(*map(PendingCall, posts))
        return self.work.outcomes_of(posts)

    @property
    def revision(self) -> int:
        """The revision that etcd will have once the staged writes are committed."""
        return self.transaction.revision + len(self.ops)

    @property
    def registry(self) -> Registry:
        """The API resources that the cluster serves, including CustomResourceDefinitions that this batch has written."""
        staged = self.staged.get(CRDS)
        if not staged:
            return self.cache.registry
        if staged != self._definitions:
            self._registry = Registry(self.all(CRDS), self._registry or self.cache.registry)
            self._definitions = dict(staged)
        return self._registry or self.cache.registry

    def find(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return an object, taking this batch's uncommitted writes into account, or None if it does not exist."""
        table = self.staged.get(resource)
        if table and (key := Key(namespace, name)) in table:
            return table[key]
        return self.cache.get(resource, namespace, name)

    def has_any(self, resource: str) -> bool:
        """Return False if there is certainly no object of `resource`. This is cheap enough to call for every write."""
        return bool(self.cache.objects.get(resource)) or resource in self.staged

    def all(self, resource: str, namespace: str = "") -> Iterator[Obj]:
        """Every object of `resource`, of one namespace if given, in no particular but a repeatable order."""
        staged = self.staged.get(resource) or {}
        for key, stored in self.cache.objects.get(resource, {}).items():
            if key not in staged and (not namespace or key.namespace == namespace):
                yield stored.object
        for key, new in staged.items():
            if new is not None and (not namespace or key.namespace == namespace):
                yield new

    def ordered(self, row: Resource, namespace: str) -> list[Obj]:
        """Return the objects of a resource in `namespace`, sorted as in a list response."""
        return in_order(row, self.all(row.name, namespace))

    def new_uid(self) -> str:
        """Return a new object UID, derived from the cluster's seed so that runs are reproducible."""
        return uid(self.random)

    def put(self, row: Resource, obj: Obj, old: Obj | None, request: Request) -> Obj:
        """Stage a write that replaces `old` with `obj`, or creates it if `old` is None. Return the object for the
        response.

        Do not change `obj` afterward. Raises TooLarge, StoreFull, or Forbidden at the cluster's limit of Pods or
        objects.
        """
        if request.is_dry_run and not self.is_scratch:
            return obj
        if self.write_filter is not None:
            self.write_filter.check_write(row.name, obj, request)
        if isinstance(row, CustomResource):
            stored = convert(row.storage_version, obj)
            served = convert(row, stored)  # before it has its revision, so that each attempt makes the same call
            self._put(row, stored, old, request)
            served["metadata"]["resourceVersion"] = stored["metadata"]["resourceVersion"]
            return with_default_status(row, served)
        return self._put(row, obj, old, request)

    def _put(self, row: Resource, obj: Obj, old: Obj | None, request: Request) -> Obj:
        self.trace.at = Stage.ETCD
        meta = obj["metadata"]
        meta.pop("resourceVersion", None)
        record_key(self.configuration, row, obj)
        value = packed(obj)
        check_size(value)
        if not self._quota.admits(len(value)):
            raise StoreFull
        key = Key(meta.get("namespace", ""), meta["name"])
        cache, cluster = self.cache, self.transaction.cluster
        if row.name == EVENTS:
            self._event_bytes_put += len(value)
            if cache.event_bytes + self._event_bytes_put > cluster.limits.events:
                self._make_room_for_event(row, key, len(value) - cache.size(EVENTS, key))
        elif (growth := len(value) - cache.size(row.name, key)) > 0 and (
            cache.stored - cache.event_bytes + growth > cluster.limits.stored
        ):
            raise StoreFull
        elif old is None and cluster.guest:
            self._check_object_limit(row, meta["name"])
        if old is None and row.name == "pods":
            self._check_pod_limit(meta["name"])
        expected = int(old["metadata"]["resourceVersion"]) if old is not None else 0
        self._propose(row, meta, value, expected, request)
        self.written.append(obj)
        meta["resourceVersion"] = str(self.revision)
        self._stage(row.name, key, obj)
        self.trace.note(Stage.ETCD, "put" if expected else "create", self.ops[-1].key)
        return obj

    def remove(self, row: Resource, old: Obj, request: Request) -> None:
        """Stage the deletion of `old` from etcd, unless the request is a dry run."""
        if request.is_dry_run and not self.is_scratch:
            return
        meta = old["metadata"]
        self._propose(row, meta, None, int(meta["resourceVersion"]), request)
        self.written.append(None)
        self._stage(row.name, Key(meta.get("namespace", ""), meta["name"]), None)
        self.trace.note(Stage.ETCD, "delete", self.ops[-1].key)

    def overwrite(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        """Stage a copy of `new` in place of `old`, or a deletion, as the API server's own write."""
        row, request = self.registry.by_name[resource], Request("update", resource, user=APISERVER)
        if new is not None:
            defaults = {"uid": self.new_uid(), "creationTimestamp": timestamp(self.now)}
            self._put(row, new | {"metadata": defaults | new["metadata"]}, old, request)
        elif old is not None:
            self.remove(row, old, request)

    def roll_back(self, count: int) -> None:
        """Discard the staged operations after the first `count`, so that a failed request writes nothing to etcd."""
        self.trace.withdraw(Stage.ETCD)
        while len(self.ops) > count:
            self.ops.pop()
            self.written.pop()
            resource, key, was_staged, before = self._undo.pop()
            if was_staged:
                self.staged[resource][key] = before
            else:
                del self.staged[resource][key]

    def isolate(self) -> None:
        """Hide the staged writes from later requests of the batch, because on a slow etcd each of them can still fail."""
        self.staged.clear()

    def _make_room_for_event(self, row: Resource, key: Key, growth: int) -> None:
        """Delete the oldest Events until `growth` more bytes of them fit."""
        writes = (op for op in self.ops if op.resource == EVENTS)
        growth += sum(len(op.value or b"") - self.cache.size(EVENTS, Key(op.namespace, op.name)) for op in writes)
        excess = self.cache.event_bytes + growth - self.transaction.cluster.limits.events
        for oldest, stored in self.cache.objects.get(EVENTS, {}).items():
            if excess <= 0:
                break
            if oldest != key and oldest not in self.staged.get(EVENTS, ()):
                self.remove(row, stored.object, Request("delete", EVENTS, *oldest, user=APISERVER))
                excess -= stored.size

    def _check_pod_limit(self, name: str) -> None:
        """Raise Forbidden if one more Pod would exceed the cluster's limit, counting this batch's staged writes."""
        cluster = self.transaction.cluster
        stored, staged = self.cache.objects.get("pods", {}), self.staged.get("pods", {})
        limit = cluster.limits.pods
        if len(stored) + len(staged) < limit:
            return
        if len(stored) + sum((pod is not None) - (key in stored) for key, pod in staged.items()) >= limit:
            message = TOO_MANY if cluster.guest else POD_LIMIT
            raise Forbidden(message.format(resource="pods", name=name, most=limit, what="pods"))

    def _check_object_limit(self, row: Resource, name: str) -> None:
        limits = self.transaction.cluster.limits
        total = sum(map(len, self.cache.objects.values())) - self.cache.count(EVENTS)
        total += sum(op.resource != EVENTS for op in self.ops)
        if total >= limits.objects:
            raise Forbidden(TOO_MANY.format(resource=row.name, name=name, most=limits.objects, what="objects"))

    def _stage(self, resource: str, key: Key, obj: Obj | None) -> None:
        table = self.staged.setdefault(resource, {})
        self._undo.append((resource, key, key in table, table.get(key)))
        table[key] = obj

    def _propose(self, row: Resource, meta: Obj, value: bytes | None, expected: int, request: Request) -> None:
        namespace = meta.get("namespace", "")
        actor = request.user.name
        key = row.storage_key(namespace, meta["name"])
        self.ops.append(Op(key, value, expected, row.name, namespace, meta["name"], meta["uid"], actor, request.cause))
