"""The garbage collector: deletes objects whose owners no longer exist. Works on every resource.

The collector watches every resource except Events. The propagation policy decides how an owner is deleted:

- Background: the owner goes immediately, and the collector then deletes its dependents.
- Foreground: the finalizer `foregroundDeletion` keeps the owner until the dependents with `blockOwnerDeletion` are
  gone. In an ownership cycle, the object that closes the cycle stops blocking.
- Orphan: the finalizer `orphan` keeps the owner until the collector has removed the references to it.

An object that still has another owner stays, and only loses the dangling references. Every deletion has a UID
precondition, which protects a new object with the same name.

Upstream: `pkg/controller/garbagecollector`, which builds a separate dependency graph. Here, the graph is the informers'
index by owner UID. The informers share one revision, except during a relist, so the collector asks the API server only
about a missing owner whose deletion it has not observed.
"""

from contextlib import suppress
from typing import Any, NamedTuple

from core.kubernetes.client import Informer, Reconciler, Result
from core.kubernetes.client.calls import delete_request
from core.kubernetes.client.discovery import discover
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import owners_patch
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.errors import Conflict, NotFound
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.requests import service_account
from core.lib.kube.resources import CRDS, SERVED, Resource
from core.lib.kube.wellknown import FOREGROUND, ORPHAN
from core.lib.language import noted

IGNORED = frozenset({"events"})
"""The resources that the collector does not watch. Events are numerous and have no owners."""

DISCOVERY = "discovery"
"""The key under which the collector follows a change of the CustomResourceDefinitions."""

REMEMBERED_MAX = 10_000
WRONG_NAMESPACE = (
    "ownerRef [{kind}, namespace: {namespace}, name: {name}, uid: {uid}] does not exist in namespace {quoted}"
)


class Owners(NamedTuple):
    """An object's owner references, grouped by whether the owner exists, is gone, or is in foreground deletion."""

    solid: list[Obj]
    gone: list[Obj]
    waiting: list[Obj]  # in foreground deletion: they wait for the object to go


class GarbageCollector(Reconciler):
    """Deletes objects whose owners are gone, and processes cascading deletions. A queue key is `resource namespace/name`."""

    name = "garbagecollector"
    user = service_account("kube-system", "generic-garbage-collector")
    in_flight_max = 400  # Kubernetes has 20 workers; here, concurrent requests share one transaction

    def start(self) -> None:
        """Watch every stored resource with an index by owner UID, and watch CustomResourceDefinitions for new resources."""
        self.gone: dict[str, None] = {}  # UIDs of deleted objects, oldest first
        self.kinds: dict[tuple[str, str], Resource] = {}
        self.graph: dict[str, Informer] = {}
        self.watched: dict[str, Informer] = {}  # also the resources that are no longer served
        self._sync_resources()
        self.watch(CRDS, lambda event: self.enqueue(DISCOVERY, event.revision))

    def _sync_resources(self) -> None:
        """Watch the resources that the cluster serves now, and check the dependents of kinds that were unknown."""
        registry, before = discover(self.informers), self.kinds
        self.kinds = {(resource.api_version, resource.kind): resource for resource in (*registry.custom, *SERVED)}
        names = [name for name, row in registry.by_name.items() if row.is_stored and not row.stored_as]
        for name in names:
            if name not in IGNORED and name not in self.watched:
                self.watched[name] = self.watch(name, self.on_change, owner_uid=by_owner_uid)
        self.graph = {name: self.watched[name] for name in names if name not in IGNORED}
        if before and (new := self.kinds.keys() - before.keys()):
            for name, informer in self.graph.items():
                for obj in informer:
                    references = obj["metadata"].get("ownerReferences") or ()
                    if any((ref["apiVersion"], ref["kind"]) in new for ref in references):
                        self._enqueue(name, obj, 0)

    @property
    def component(self) -> str:
        """The source component of this controller's Events."""
        return "garbage-collector-controller"

    def on_change(self, event: WatchEvent) -> None:
        """Enqueue the objects that a change can affect.

        These are the dependents of a deleted object, owners that wait for their dependents, and objects with a missing
        owner.
        """
        obj, meta = event.object, event.object["metadata"]
        if event.type == "DELETED":
            self._cache_absent_owner(meta.get("uid", ""))
            for resource, dependent in self._dependents(meta.get("uid", "")):
                self._enqueue(resource, dependent, event.revision)
            self._enqueue_waiting_owners(obj, event.revision)
            return
        finalizers = meta.get("finalizers")
        if is_deleting(obj) and finalizers and (ORPHAN in finalizers or FOREGROUND in finalizers):
            self._enqueue(event.resource, obj, event.revision)
        references = meta.get("ownerReferences")
        before = event.old["metadata"].get("ownerReferences") if event.old else None
        if references != before or (references and event.old is obj):
            if event.old and before:
                self._enqueue_waiting_owners(event.old, event.revision)
            if references and any(not self._is_solid(obj, reference) for reference in references):
                self._enqueue(event.resource, obj, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete an object whose owners are gone. If it is already being deleted, orphan or delete its dependents."""
        if key == DISCOVERY:
            self._sync_resources()
            return None
        resource, _, name = key.partition(" ")
        obj = self.graph[resource].by_key(name) if resource in self.graph else None
        if obj is None:
            return None
        finalizers = obj["metadata"].get("finalizers") or []
        if is_deleting(obj):
            if ORPHAN in finalizers:
                return await self._orphan_dependents(resource, obj)
            if FOREGROUND in finalizers:
                return await self._delete_dependents(resource, obj)
            return None
        owners = await self._classify_references(obj)
        if owners.solid:
            if owners.gone or owners.waiting:
                await self._set_owners(resource, obj, owners.solid)
            return None
        if not owners.gone and not owners.waiting:
            return None
        dependents = self._dependents(obj["metadata"]["uid"])
        if owners.waiting and dependents:
            if any(is_deleting(dependent) and _is_foreground(dependent) for _, dependent in dependents):
                # An owner and a dependent are both in foreground deletion, which can mean an ownership cycle.
                # To avoid a deadlock, this object stops blocking its owners.
                await self._unblock_owner_references(resource, obj)
            policy = "Foreground"
        elif ORPHAN in finalizers:
            policy = "Orphan"
        else:
            policy = "Foreground" if FOREGROUND in finalizers else "Background"
        await self._delete(resource, obj, policy)
        return Result(note=noted("deleted because its owner no longer exists ({policy})", policy=policy))

    # The graph.

    def _dependents(self, uid: str) -> list[tuple[str, Obj]]:
        return [(name, obj) for name, informer in self.graph.items() for obj in informer.by_index("owner_uid", uid)]

    def _owner(self, obj: Obj, reference: Obj) -> Obj | None:
        """Return the cached object that an owner reference points to, or None if no object has that name and UID."""
        resource = self.kinds.get((reference["apiVersion"], reference["kind"]))
        if resource is None or resource.name not in self.graph:
            return None
        namespace = obj["metadata"].get("namespace", "") if resource.namespaced else ""
        owner = self.graph[resource.name].get(namespace, reference["name"])
        return owner if owner is not None and owner["metadata"]["uid"] == reference["uid"] else None

    def _is_solid(self, obj: Obj, reference: Obj) -> bool:
        owner = self._owner(obj, reference)
        return owner is not None and not (is_deleting(owner) and _is_foreground(owner))

    async def _classify_references(self, obj: Obj) -> Owners:
        found = Owners([], [], [])
        for reference in obj["metadata"].get("ownerReferences") or ():
            owner = self._owner(obj, reference)
            if owner is not None:
                (found.waiting if is_deleting(owner) and _is_foreground(owner) else found.solid).append(reference)
            elif self._is_unresolvable(obj, reference) or not await self._is_dangling(obj, reference):
                found.solid.append(reference)
            else:
                found.gone.append(reference)
        return found

    def _is_unresolvable(self, obj: Obj, reference: Obj) -> bool:
        """Return whether an owner reference cannot be looked up, in which case the collector keeps the object.

        This applies to an unknown kind, and to a namespaced owner of a cluster-scoped object.
        """
        resource = self.kinds.get((reference["apiVersion"], reference["kind"]))
        if resource is None:
            return reference["uid"] not in self.gone  # an owner can go together with its definition
        return resource.namespaced and not obj["metadata"].get("namespace")

    async def _is_dangling(self, obj: Obj, reference: Obj) -> bool:
        uid = reference["uid"]
        if uid in self.gone:
            return True
        resource = self.kinds[(reference["apiVersion"], reference["kind"])]
        namespace = obj["metadata"].get("namespace", "") if resource.namespaced else ""
        try:
            owner = await self.client.get(resource.name, namespace, reference["name"])
        except NotFound:
            owner = None
        if owner is not None and owner["metadata"]["uid"] == uid:
            return False
        if owner is None and resource.namespaced:
            self._warn_of_namespace(obj, reference, namespace)
        self._cache_absent_owner(uid)
        return True

    def _warn_of_namespace(self, obj: Obj, reference: Obj, namespace: str) -> None:
        """Record an OwnerRefInvalidNamespace Event if the referenced owner exists in another namespace."""
        resource = self.kinds.get((reference["apiVersion"], reference["kind"]))
        objects = self.graph[resource.name].objects if resource and resource.name in self.graph else {}
        same_name = (other for key, other in objects.items() if key.name == reference["name"])
        if any(other["metadata"]["uid"] == reference["uid"] for other in same_name):
            text = WRONG_NAMESPACE.format(
                kind=f"{reference['apiVersion']}/{reference['kind']}",
                namespace=namespace,
                name=reference["name"],
                uid=reference["uid"],
                quoted=f'"{namespace}"',
            )
            self.events.warning(obj, "OwnerRefInvalidNamespace", text)

    def _enqueue_waiting_owners(self, obj: Obj, revision: int) -> None:
        for reference in obj["metadata"].get("ownerReferences") or ():
            resource = self.kinds.get((reference["apiVersion"], reference["kind"]))
            owner = self._owner(obj, reference)
            if resource is not None and owner is not None and is_deleting(owner) and _is_foreground(owner):
                self._enqueue(resource.name, owner, revision)

    def _enqueue(self, resource: str, obj: Obj, revision: int) -> None:
        self.enqueue(f"{resource} {key_of(obj)}", revision)

    def _cache_absent_owner(self, uid: str) -> None:
        self.gone[uid] = None
        if len(self.gone) > REMEMBERED_MAX:
            del self.gone[next(iter(self.gone))]

    # Writes.

    async def _orphan_dependents(self, resource: str, owner: Obj) -> Result | None:
        """Remove the references to `owner` from its dependents, and then remove its `orphan` finalizer."""
        uid = owner["metadata"]["uid"]
        requests = []
        for name, dependent in self._dependents(uid):
            others = [entry for entry in dependent["metadata"]["ownerReferences"] if entry["uid"] != uid]
            requests.append(owners_patch(name, dependent, others))
        await send_ignoring_not_found(self.client, requests)
        await self._remove_finalizer(resource, owner, ORPHAN)
        return Result(note=noted("orphaned {count} dependents", count=len(requests)))

    async def _delete_dependents(self, resource: str, owner: Obj) -> Result | None:
        """Enqueue the dependents of an owner in foreground deletion, or remove its finalizer if none of them blocks it."""
        uid = owner["metadata"]["uid"]
        dependents = self._dependents(uid)
        if not any(_blocks_owner(dependent, uid) for _, dependent in dependents):
            await self._remove_finalizer(resource, owner, FOREGROUND)
            return Result(note=noted("its dependents have been deleted"))
        for name, dependent in dependents:
            if not is_deleting(dependent):
                self._enqueue(name, dependent, 0)
        return None

    async def _remove_finalizer(self, resource: str, owner: Obj, finalizer: str) -> None:
        meta = owner["metadata"]
        remaining = [entry for entry in meta.get("finalizers") or () if entry != finalizer]
        patch = {"metadata": {"resourceVersion": meta["resourceVersion"], "finalizers": remaining or None}}
        with suppress(NotFound):
            await self.client.patch(resource, meta.get("namespace", ""), meta["name"], patch)

    async def _unblock_owner_references(self, resource: str, obj: Obj) -> None:
        owners = [entry | {"blockOwnerDeletion": False} for entry in obj["metadata"]["ownerReferences"]]
        if owners != obj["metadata"]["ownerReferences"]:
            await self._set_owners(resource, obj, owners)

    async def _set_owners(self, resource: str, obj: Obj, owners: list[Obj]) -> None:
        await send_ignoring_not_found(self.client, [owners_patch(resource, obj, owners)])

    async def _delete(self, resource: str, obj: Obj, policy: str) -> None:
        meta = obj["metadata"]
        options: dict[str, Any] = {"propagationPolicy": policy, "preconditions": {"uid": meta["uid"]}}
        with suppress(NotFound, Conflict):  # a conflict means that a new object has taken the name
            await self.client.request(delete_request(resource, meta.get("namespace", ""), meta["name"], **options))


def by_owner_uid(obj: Obj) -> list[str]:
    """Index function: return the UIDs of the object's owners."""
    return [reference["uid"] for reference in obj["metadata"].get("ownerReferences") or ()]


def _is_foreground(owner: Obj) -> bool:
    return FOREGROUND in (owner["metadata"].get("finalizers") or ())


def _blocks_owner(dependent: Obj, uid: str) -> bool:
    references = dependent["metadata"].get("ownerReferences") or ()
    return any(entry["uid"] == uid and entry.get("blockOwnerDeletion") for entry in references)
