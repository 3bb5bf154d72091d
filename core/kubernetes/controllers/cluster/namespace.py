"""The namespace controller: deletes the contents of a terminating namespace, then removes its finalizer.

The controller deletes the Pods first, so that no Pod outlives the policies that apply to it (KEP-5080). It then deletes
each other resource as a collection, and reports what remains in the namespace's conditions. When the namespace is
empty, it removes the finalizer `kubernetes` through the `finalize` subresource, and the API server deletes the
namespace.

Upstream: `pkg/controller/namespace`, which lists each resource from the API server. This controller finds the contents
in informers and lists only Events, so it reacts to a deletion without polling.
"""

from collections import Counter
from typing import Any

from core.kubernetes.client import Informer, Reconciler, Result, again
from core.kubernetes.client.discovery import discover
from core.kubernetes.client.reconciler import by_namespace
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.apiservices import discovery_error, stale_versions
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished
from core.lib.kube.requests import Request, service_account
from core.lib.kube.resources import API_SERVICES
from core.lib.kube.times import parse_timestamp, timestamp
from core.lib.kube.wellknown import KUBERNETES
from core.lib.language import noted, noted_n

COALESCE = 0.5  # seconds; deletions within this period share one reconciliation
GRACE_SECONDS = 5.0  # before a deletion starts; a timer of Kubernetes, so every profile has it
FINALIZER_ESTIMATE = 15.0  # seconds that an object with finalizers is expected to remain
PODS, EVENTS = "pods", "events"

# type → (reason, message) while it is False, and reason while it is True
CONDITIONS: dict[str, tuple[str, str, str]] = {
    "NamespaceDeletionDiscoveryFailure": (
        "ResourcesDiscovered",
        "All resources successfully discovered",
        "DiscoveryFailed",
    ),
    "NamespaceDeletionGroupVersionParsingFailure": (
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
        "GroupVersionParsingFailed",
    ),
    "NamespaceDeletionContentFailure": (
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
        "ContentDeletionFailed",
    ),
    "NamespaceContentRemaining": ("ContentRemoved", "All content successfully removed", "SomeResourcesRemain"),
    "NamespaceFinalizersRemaining": (
        "ContentHasNoFinalizers",
        "All content-preserving finalizers finished",
        "SomeFinalizersRemain",
    ),
}
REMAINING = "Some resources are remaining: {what}"
FINALIZERS = "Some content in the namespace has finalizers remaining: {what}"
UNDISCOVERED = "Discovery failed for some groups, {count} failing: {why}"
FAILED = "Failed to delete all resource types, {count} remaining: {why}"


class NamespaceController(Reconciler):
    """Empties and finalizes each namespace that is being deleted."""

    name = "namespace"
    user = service_account("kube-system", "namespace-controller")

    def start(self) -> None:
        """Watch Namespaces, and every namespaced resource except Events."""
        self.namespaces = self.watch("namespaces", self.on_namespace)
        self.watched: dict[str, Informer] = {}
        self.api_services = self.informers(API_SERVICES)
        self._sync_informers()

    def _sync_informers(self) -> dict[str, Informer]:
        """Return an informer for each namespaced resource except Events, and start watching those that are new."""
        names = [
            name
            for name, row in discover(self.informers).by_name.items()
            if row.namespaced and "deletecollection" in row.verbs and not row.stored_as and name != EVENTS
        ]
        for name in names:
            if name not in self.watched:
                self.watched[name] = self.watch(name, self.on_content, namespace=by_namespace)
        return {name: self.watched[name] for name in names}

    def on_namespace(self, event: WatchEvent) -> None:
        """Enqueue a namespace that is terminating."""
        if event.type != "DELETED" and is_deleting(event.object):
            self.enqueue(event.key, event.revision)

    def on_content(self, event: WatchEvent) -> None:
        """Enqueue a terminating namespace shortly after an object in it is deleted. The delay batches several deletions."""
        if event.type != "DELETED":
            return
        namespace = self.namespaces.get("", event.key.namespace)
        if namespace is not None and is_deleting(namespace):
            self.queue.add_after(event.key.namespace, COALESCE, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete the contents of a terminating namespace, Pods first, and remove its finalizer when it is empty."""
        namespace: Obj | None = self.namespaces.get("", key)
        if namespace is None or not is_deleting(namespace):
            return None
        if KUBERNETES not in (namespace["spec"].get("finalizers") or ()):
            return None
        grace = parse_timestamp(namespace["metadata"]["deletionTimestamp"]) + GRACE_SECONDS - self.now
        if 0 < grace <= GRACE_SECONDS:
            self.queue.add_after(key, grace, int(namespace["metadata"]["resourceVersion"]))
            return None
        left = {
            name: found
            for name, informer in self._sync_informers().items()
            if (found := informer.by_index("namespace", key))
        }
        if left.get(PODS):
            left = {PODS: left[PODS]}
        elif held := await self._delete_events(key):
            left[EVENTS] = held
        self.compare(key, (noted("remaining objects"), sum(map(len, left.values())), 0))
        errors = await self._delete_contents(key, left)
        conditions = self._conditions(namespace, left, errors)
        undiscovered = self._discovery_failure()
        if (left or undiscovered) and conditions != (namespace.get("status") or {}).get("conditions"):
            status = namespace["status"] | {"conditions": conditions}
            await self.client.update_status("namespaces", {**namespace, "status": status})
        if errors:
            raise errors[0]
        if left:
            wait = self._estimate_termination(namespace, left) / 2 + 1
            return again(wait, noted_n("one object remains", "{count} objects remain", sum(map(len, left.values()))))
        if undiscovered:
            return again(FINALIZER_ESTIMATE, noted("an APIService is not available"))
        finalizers = [entry for entry in namespace["spec"]["finalizers"] if entry != KUBERNETES]
        try:
            await self.client.update("namespaces", {**namespace, "spec": {"finalizers": finalizers}}, "finalize")
        except NotFound:
            return None
        return Result(note=noted("finalized the empty namespace"))

    def _discovery_failure(self) -> str:
        """Return an error message if an APIService is unavailable, or else an empty string.

        Such an API could still have objects in the namespace, so the namespace cannot be finalized.
        """
        stale = stale_versions(self.api_services)
        return UNDISCOVERED.format(count=len(stale), why=discovery_error(stale)) if stale else ""

    async def _delete_events(self, namespace: str) -> list[Obj]:
        """Delete the Events of a namespace, and return those that remain because they have finalizers."""
        events: list[Obj] = (await self.client.list(EVENTS, namespace))["items"]
        if not events:
            return []
        await self.client.request(Request("deletecollection", EVENTS, namespace))
        return [event for event in events if event["metadata"].get("finalizers")]

    async def _delete_contents(self, namespace: str, left: dict[str, list[Obj]]) -> list[ApiError]:
        """Send `deletecollection` for each resource with objects that are not terminating yet. Return the errors."""
        requests = [
            Request("deletecollection", name, namespace, options={"propagationPolicy": "Background"})
            for name, objects in left.items()
            if not all(map(is_deleting, objects))
        ]
        responses = await self.client.batch(requests) if requests else []
        return [response for response in responses if isinstance(response, ApiError)]

    def _estimate_termination(self, namespace: Obj, left: dict[str, list[Obj]]) -> float:
        """Estimate the seconds until the remaining objects are gone, from their grace periods and finalizers."""
        graces = [
            float(pod["spec"].get("terminationGracePeriodSeconds") or 0)
            for pod in left.get(PODS, ())
            if not is_finished(pod)
        ]
        grace = max(graces, default=0.0)
        if self.now - parse_timestamp(namespace["metadata"]["deletionTimestamp"]) >= grace:
            grace = 0.0
        is_held = any(obj["metadata"].get("finalizers") for objects in left.values() for obj in objects)
        return max(grace, FINALIZER_ESTIMATE if is_held else 0.0)

    def _conditions(self, namespace: Obj, left: dict[str, list[Obj]], errors: list[ApiError]) -> list[dict[str, Any]]:
        """Return the namespace's conditions, which report the remaining resources, their finalizers and any errors."""
        finalizers = Counter(
            name for objects in left.values() for obj in objects for name in obj["metadata"].get("finalizers") or ()
        )
        messages = {"NamespaceDeletionDiscoveryFailure": self._discovery_failure()}
        if left:
            counts = [f"{_with_group(name)} has {len(left[name])} resource instances" for name in sorted(left)]
            messages["NamespaceContentRemaining"] = REMAINING.format(what=", ".join(counts))
        if finalizers:
            counts = [f"{name} in {count} resource instances" for name, count in sorted(finalizers.items())]
            messages["NamespaceFinalizersRemaining"] = FINALIZERS.format(what=", ".join(counts))
        if errors:
            why = "; ".join(map(str, errors))
            messages["NamespaceDeletionContentFailure"] = FAILED.format(count=len(errors), why=why)
        conditions = (namespace.get("status") or {}).get("conditions") or []
        for kind, (reason, text, failure_reason) in CONDITIONS.items():
            message = messages.get(kind, "")
            status = "True" if message else "False"
            details = (failure_reason, message) if message else (reason, text)
            conditions = with_condition(conditions, new_condition(kind, status, timestamp(self.now), *details))
        return conditions


def _with_group(resource: str) -> str:
    """Format a resource as `resource.group`, as in the condition messages of Kubernetes: `pods.`, `deployments.apps`."""
    return resource if "." in resource else f"{resource}."
