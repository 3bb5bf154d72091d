"""The base class of the controllers that own Pods through a label selector."""

from collections.abc import Mapping
from typing import ClassVar

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.reconciler import by_controller_uid
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import (
    OWNER_INDEXES,
    ClaimResult,
    Matches,
    claim_objects,
)
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, controller_of, labels_of
from core.lib.kube.selectors import object_selector


class PodOwner(Reconciler):
    """A controller for a workload that owns Pods. It sets up the watches, and finds the Pods to adopt or release.

    A subclass sets `resource` and `kind`. `sets` is the informer of that resource, and `pods` that of all Pods.
    """

    resource: ClassVar[str]
    kind: ClassVar[str]

    def start(self) -> None:
        """Watch the workloads and Pods. Index Pods by their controller's UID, and orphans by namespace."""
        self.sets = self.watch(self.resource, controller_uid=by_controller_uid)
        self.pods = self.watch("pods", self.on_pod, **OWNER_INDEXES)

    def selector(self, owner: Obj) -> Matches:
        """Return a function that tests whether labels match the owner's selector."""
        selector: Mapping[str, object] = owner["spec"]["selector"]
        return object_selector(selector)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the workloads that own the Pod or could adopt it."""
        self.on_dependent(event)

    def on_dependent(self, event: WatchEvent) -> None:
        """Enqueue an object's current and previous owner. For an orphan, enqueue every workload that could adopt it."""
        orphaned = False
        for obj in (event.object, event.old):
            owner = controller_of(obj) if obj else None
            if owner is None:
                orphaned = orphaned or obj is event.object
            elif owner["kind"] == self.kind:
                self.enqueue(f"{event.key.namespace}/{owner['name']}", event.revision)
        if orphaned and event.type != "DELETED":
            labels = labels_of(event.object)
            for key, owner in self.sets.objects.items():
                if key.namespace == event.key.namespace and self.selector(owner)(labels):
                    self.enqueue(key, event.revision)

    def on_revision(self, event: WatchEvent) -> None:
        """Enqueue a ControllerRevision's owners, and after a deletion also the workload that it is named after.

        That workload keeps using a ControllerRevision that it has released, because the name is taken.
        """
        self.on_dependent(event)
        if event.type != "DELETED":
            return
        name, _, _ = event.key.name.rpartition("-")
        key = f"{event.key.namespace}/{name}"
        if self.sets.by_key(key):
            self.enqueue(key, event.revision)

    def requeue(self, key: str, wait: float, error: ApiError | None = None) -> Result | None:
        """End a reconciliation, and repeat it in `wait` seconds unless that is 0. Raises `error`, if there is one.

        The timer also applies after an error, whose backoff can end long after a deadline or `minReadySeconds`.
        """
        if error is None:
            return again(wait) if wait else None
        if wait:
            self.queue.add_after(key, wait)
        raise error

    def can_adopt(self, owner: Obj, pod: Obj) -> bool:
        """Return whether `owner` can adopt an orphaned Pod that matches its selector. Subclasses add restrictions."""
        return True

    def claim_pods(self, owner: Obj) -> ClaimResult:
        """Return the Pods that `owner` keeps, should adopt and should release."""
        meta = owner["metadata"]
        selector = self.selector(owner)
        owned = self.pods.by_index("controller_uid", meta["uid"])
        orphans = self.pods.by_index("orphan_namespace", meta["namespace"])
        return claim_objects(owner, selector, owned, [pod for pod in orphans if self.can_adopt(owner, pod)])
