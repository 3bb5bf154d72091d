"""The API server of a world. Requests go the real way, through admission, defaults and validation, and are refused in the
real words; but what they write is staged in one batch that is never put to etcd, and vanishes with the world."""

from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any, NamedTuple, cast

from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.admission.serviceaccount import ServiceAccount
from core.kubernetes.apiserver.processing.admission_cache import AdmissionCache
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.pipeline import decide
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.resources import CRDS
from core.models.limits import ALONE
from core.teaching.expressions.compiling import NO_RESOURCE, BadExpression, stored_name

NAMESPACE = "default"
STRICT = {"fieldValidation": "Strict"}
START = 1_767_225_600.0
"""2026-01-01T00:00:00Z: when every world begins."""


class Change(NamedTuple):
    """What a write did to an object. `now` is None when it is gone, `before` when it is new."""

    resource: str
    name: str
    now: Obj | None
    before: Obj | None


class _Unlocked(Batch):
    """A world holds no lock, so no work has to be deferred."""

    def outside(self, function: Callable[..., Any], *arguments: Any) -> Any:  # type: ignore[override]
        return function(*arguments)


class Server:
    """`heard` is called with each change, once it is made."""

    def __init__(self, heard: Callable[[Change], None]) -> None:
        switched = {ServiceAccount.name: False}  # there is nobody to make accounts
        cluster = SimpleNamespace(admission=switched, etcd={}, limits=ALONE, guest=False)
        self._transaction = SimpleNamespace(cluster=cluster, now=START, revision=0)
        cache = _Nothing(0)
        self._batch = _Unlocked(cast("Any", self._transaction), cache, Authorizer(cache), AdmissionCache(cache), seed=1)
        self._heard = heard
        self.execute(Request("create", "namespaces", body={"metadata": {"name": NAMESPACE}}))

    def at(self, time: float) -> None:
        """So many seconds have passed since the world began."""
        self._transaction.now = START + time

    @property
    def registry(self) -> Registry:
        """The built-in resources, and those that the scenario has defined."""
        return self._batch.registry

    def resource_name(self, name: str) -> str:
        """Return the full name of a served resource, whose group can be left out. Raises BadExpression."""
        name = next((row.name for row in self.registry.custom if row.plural == name), "") or stored_name(name)
        if self.registry.find(name) is None:
            raise BadExpression(NO_RESOURCE.format(name=name))
        return name

    def execute(self, request: Request) -> Obj:
        """Raises ApiError."""
        request.user = ADMIN
        done = len(self._batch.ops)
        known = self._batch.find(request.resource, request.namespace, request.name)
        try:
            answer = decide(request, self._batch)
        except ApiError:
            self._batch.roll_back(done)
            raise
        for op, now in zip(self._batch.ops[done:], self._batch.written[done:], strict=True):
            self._heard(Change(op.resource, op.name, now, known))
        return answer

    def create(self, resource: str, obj: Obj) -> Obj:
        """Fields that nobody knows are refused, as `kubectl` has it. Raises ApiError."""
        namespace = "" if resource == CRDS else NAMESPACE
        return self.execute(Request("create", resource, namespace, body=obj, options=dict(STRICT)))

    def update(self, resource: str, name: str, obj: Obj, subresource: str = "") -> Obj:
        """Replace an object or its status. Raises ApiError."""
        return self.execute(
            Request("update", resource, NAMESPACE, name, subresource=subresource, body=obj, options=dict(STRICT))
        )

    def delete(self, resource: str, name: str) -> Obj:
        """Raises ApiError."""
        return self.execute(Request("delete", resource, NAMESPACE, name))

    def all(self, resource: str) -> list[Obj]:
        """In the order of their names."""
        return sorted(self._batch.all(resource, NAMESPACE), key=lambda obj: str(obj["metadata"]["name"]))

    def everything(self) -> Iterator[tuple[str, str, Obj]]:
        """Resource, name and object of all there is."""
        for resource in self._batch.staged:
            yield from ((resource, obj["metadata"]["name"], obj) for obj in self.all(resource))


class _Nothing(WatchCache):
    """What is stored: nothing, for all there is was staged."""

    def _load(self) -> None:
        """There is no cluster to read."""
