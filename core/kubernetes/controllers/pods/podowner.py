"""What every controller that owns pods through a selector has in common: being woken by its pods, and claiming them."""

from collections.abc import Mapping
from typing import ClassVar

from core.kubernetes.client import Reconciler
from core.kubernetes.client.reconciler import by_controller_uid
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import ClaimResult, Matches, by_orphan_namespace, claim_objects
from core.lib.kube.objects import Obj, controller_of, labels_of
from core.lib.kube.selectors import object_selector


class PodOwner(Reconciler):
    """Subclasses name the resource; `sets` are its objects, `pods` all pods."""

    resource: ClassVar[str]
    kind: ClassVar[str]

    def start(self) -> None:
        """Pods are found by their controller's uid, and those without one by namespace, to adopt."""
        self.sets = self.watch(self.resource, controller_uid=by_controller_uid)
        self.pods = self.watch(
            "pods", self.on_pod, controller_uid=by_controller_uid, orphan_namespace=by_orphan_namespace
        )

    def selector(self, owner: Obj) -> Matches:
        """The test its selector makes of labels."""
        selector: Mapping[str, object] = owner["spec"]["selector"]
        return object_selector(selector)

    def on_pod(self, event: WatchEvent) -> None:
        """Wake the set that controls the pod, before or after the change; of an orphan, every set that could adopt it."""
        orphaned = False
        for pod in (event.object, event.old):
            owner = controller_of(pod) if pod else None
            if owner is None:
                orphaned = orphaned or pod is event.object
            elif owner["kind"] == self.kind:
                self.enqueue(f"{event.key.namespace}/{owner['name']}", event.revision)
        if orphaned and event.type != "DELETED":
            labels = labels_of(event.object)
            for key, owner in self.sets.objects.items():
                if key.namespace == event.key.namespace and self.selector(owner)(labels):
                    self.enqueue(key, event.revision)

    def can_adopt(self, owner: Obj, pod: Obj) -> bool:
        """Whether an orphan that matches the selector qualifies."""
        return True

    def claim_pods(self, owner: Obj) -> ClaimResult:
        """The pods it owns, those it should adopt and those it should release."""
        meta = owner["metadata"]
        return claim_objects(
            owner,
            self.selector(owner),
            self.pods.by_index("controller_uid", meta["uid"]),
            [pod for pod in self.pods.by_index("orphan_namespace", meta["namespace"]) if self.can_adopt(owner, pod)],
        )
