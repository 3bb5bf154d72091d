"""The StatefulSet controller: runs Pods with stable names (`web-0`, `web-1`, …) and starts them in order. Owns Pods and
ControllerRevisions.

Each ordinal has one Pod with its own name, DNS name and claims. With OrderedReady, the controller creates a Pod only
when all lower ordinals are available, and scales down one Pod at a time from the highest. A rolling update goes from
the highest ordinal down to `partition`, `maxUnavailable` Pods at a time. Pods below the partition are recreated from
the old template.

A claim outlives its Pod, so a replacement gets the same data, unless the retention policy deletes the claim
(`retention.py`).

Upstream: `pkg/controller/statefulset`. This controller does not restore identity labels that were changed on a running
Pod.
"""

from functools import partial
from typing import Any

from core.kubernetes.client import Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.pods.ownership import OWNER_INDEXES, adopt_and_release
from core.kubernetes.controllers.pods.poddeletion import pod_deletion
from core.kubernetes.controllers.pods.podowner import PodOwner
from core.kubernetes.controllers.pods.podstate import available_in
from core.kubernetes.controllers.workloads import history, ordinals, retention
from core.kubernetes.controllers.workloads.statefulview import StatefulSetView
from core.lib.kube.errors import AlreadyExists, ApiError, NotFound
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished, is_ready, phase_of
from core.lib.kube.requests import service_account
from core.lib.kube.storage import CLAIMS

POD_CREATED = "create Pod {pod} in StatefulSet {name} successful"
POD_DELETED = "delete Pod {pod} in StatefulSet {name} successful"
POD_FAILED = "create Pod {pod} in StatefulSet {name} failed error: {why}"
POD_NOT_DELETED = "delete Pod {pod} in StatefulSet {name} failed error: {why}"
CLAIM_FAILED = "create Claim {claim} for Pod {pod} in StatefulSet {name} failed error: {why}"
CLAIM_CREATED = "create Claim {claim} Pod {pod} in StatefulSet {name} success"
RECREATING = "StatefulSet {namespace}/{name} is recreating failed Pod {pod}"


class StatefulSetController(PodOwner):
    """Runs one Pod, with its claims, for each ordinal of each StatefulSet."""

    name = "statefulset"
    user = service_account("kube-system", "statefulset-controller")
    resource = "statefulsets.apps"
    kind = "StatefulSet"

    def start(self) -> None:
        """Watch StatefulSets, Pods, PersistentVolumeClaims and ControllerRevisions."""
        super().start()
        self.claims = self.watch(CLAIMS, self.on_claim)
        self.revisions = self.watch(history.RESOURCE, self.on_revision, **OWNER_INDEXES)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue a claim's StatefulSet when another client creates or deletes the claim, or changes its owners."""
        keeps_owners = event.old is not None and _owners(event.old) == _owners(event.object)
        if event.actor == self.user.name or (event.type == "MODIFIED" and keeps_owners):
            return
        prefix, _, _ = event.key.name.rpartition("-")
        for key in self.sets.objects:
            if key.namespace == event.key.namespace and prefix.endswith(f"-{key.name}"):
                self.enqueue(key, event.revision)

    def can_adopt(self, owner: Obj, pod: Obj) -> bool:
        """Return whether an orphaned Pod can be adopted: its name must be the StatefulSet's name plus an ordinal."""
        return ordinals.ordinal_of(owner, pod) is not None

    async def reconcile(self, key: str) -> Result | None:
        """Record the StatefulSet's revision, create or delete the next Pods, and update its status."""
        owner: Obj | None = self.sets.by_key(key)
        if owner is None:
            return None
        claimed = self.claim_pods(owner)
        if not claimed.is_settled:
            await adopt_and_release(self.client, "pods", owner, claimed)
            return None  # the changed Pods enqueue the key again
        if is_deleting(owner):
            return None
        status = owner.get("status") or {}
        owned = history.claim_revisions(self.revisions, owner)
        if not owned.is_settled:
            await adopt_and_release(self.client, history.RESOURCE, owner, owned)
            return None  # the changed revisions enqueue the key again
        revisions = owned.kept
        update, collisions = await history.ensure_revision(
            self.client, owner, revisions, status.get("collisionCount", 0)
        )
        by_name = {each["metadata"]["name"]: each for each in revisions}
        current = by_name.get(status.get("currentRevision", ""), update)
        pods = {ordinal: pod for pod in claimed.kept if (ordinal := ordinals.ordinal_of(owner, pod)) is not None}
        view = StatefulSetView(owner, pods, current, update)
        self.compare(key, *view.comparisons)
        failure = None
        try:
            await self._update_claim_owners(view)
            await self._update_stateful_set(view)
        except ApiError as error:
            failure = error
        live = {history.hash_of(pod) for pod in claimed.kept} | {_name(current), _name(update)}
        await history.truncate_history(self.client, owner, revisions, live)
        new_status, wait = self._calculate_status(view, collisions)
        if new_status != status:
            await self.client.update_status(self.resource, {**owner, "status": new_status})
        return self.requeue(key, wait, failure)

    async def _update_claim_owners(self, view: StatefulSetView) -> None:
        """Update the owner references of each Pod's claims to match the StatefulSet's retention policy."""
        for ordinal, pod in view.pods.items():
            for template in view.spec.get("volumeClaimTemplates") or ():
                name = ordinals.claim_name(view.owner, template, ordinal)
                claim = self.claims.get(view.owner["metadata"]["namespace"], name)
                owners = retention.owners(view.owner, pod, claim, is_wanted=ordinal in view.ordinals) if claim else None
                if claim is not None and owners != _owners(claim):
                    await self.client.update(
                        CLAIMS, {**claim, "metadata": {**claim["metadata"], "ownerReferences": owners}}
                    )

    async def _update_stateful_set(self, view: StatefulSetView) -> None:
        """Create missing Pods and the missing claims of Pending ones. Delete finished, excess and outdated Pods.

        With OrderedReady, stop at the first Pod that is not available. Its next change triggers another reconciliation.
        """
        for ordinal in view.ordinals:
            pod = view.pods.get(ordinal)
            if pod is not None and phase_of(pod) == "Pending":
                await self._create_missing_claims(view.owner, ordinal, pod)
            if pod is not None and is_finished(pod) and not is_deleting(pod):
                names = {"namespace": view.owner["metadata"]["namespace"], "name": _name(view.owner), "pod": _name(pod)}
                self.events.warning(view.owner, "RecreatingFailedPod", RECREATING.format(**names))
                await self._delete_pod(view.owner, pod)
            elif pod is None:
                await self._create_pod(view, ordinal)
            elif not view.is_ordered or self._is_available(view.owner, pod):
                continue
            if view.is_ordered:
                return
        condemned = [view.pods[ordinal] for ordinal in sorted(view.pods, reverse=True) if ordinal not in view.ordinals]
        unavailable = [pod for _, pod in sorted(view.pods.items()) if not self._is_available(view.owner, pod)]
        for pod in condemned:
            if view.is_ordered and (is_deleting(pod) or (unavailable and pod is not unavailable[0])):
                return
            if not is_deleting(pod):
                await self._delete_pod(view.owner, pod)
                if view.is_ordered:
                    return
        if view.is_rolling:
            for pod in view.to_replace(partial(self._is_available, view.owner)):
                await self._delete_pod(view.owner, pod)

    async def _create_pod(self, view: StatefulSetView, ordinal: int) -> None:
        """Create the missing claims of an ordinal, and then its Pod. Raises ApiError."""
        owner, revision = view.owner, view.revision_for(ordinal)
        pod = ordinals.pod_for(owner, ordinal, history.template_of(revision), _name(revision))
        names = {"pod": _name(pod), "name": _name(owner)}
        try:
            await self._create_missing_claims(owner, ordinal, pod)
        except ApiError as error:
            self.events.warning(owner, "FailedCreate", POD_FAILED.format(**names, why=error.message))
            raise
        try:
            await self.client.create("pods", pod)
        except ApiError as error:
            if not isinstance(error, AlreadyExists):  # Kubernetes retries a taken name without an Event
                self.events.warning(owner, "FailedCreate", POD_FAILED.format(**names, why=error.message))
            raise
        self.events.normal(owner, "SuccessfulCreate", POD_CREATED.format(**names))

    async def _create_missing_claims(self, owner: Obj, ordinal: int, pod: Obj) -> None:
        for claim in ordinals.claims_for(owner, ordinal):
            if self.claims.get(claim["metadata"]["namespace"], _name(claim)) is None:
                await self._create_claim(owner, claim, {"pod": _name(pod), "name": _name(owner), "claim": _name(claim)})

    async def _create_claim(self, owner: Obj, claim: Obj, names: dict[str, str]) -> None:
        try:
            await self.client.create(CLAIMS, claim)
        except ApiError as error:
            if not isinstance(error, AlreadyExists):
                self.events.warning(owner, "FailedCreate", CLAIM_FAILED.format(**names, why=error.message))
            error.message = f"failed to create PVC {_name(claim)}: {error.message}"
            raise
        self.events.normal(owner, "SuccessfulCreate", CLAIM_CREATED.format(**names))

    async def _delete_pod(self, owner: Obj, pod: Obj) -> None:
        names = {"pod": _name(pod), "name": _name(owner)}
        try:
            await self.client.request(pod_deletion(pod))
        except NotFound:
            return
        except ApiError as error:
            self.events.warning(owner, "FailedDelete", POD_NOT_DELETED.format(**names, why=error.message))
            raise
        self.events.normal(owner, "SuccessfulDelete", POD_DELETED.format(**names))

    def _is_available(self, owner: Obj, pod: Obj) -> bool:
        """Return whether the Pod has been ready for `minReadySeconds`, and is neither finished nor terminating."""
        seconds = owner["spec"].get("minReadySeconds") or 0
        return not is_deleting(pod) and not is_finished(pod) and available_in(pod, seconds, self.now) == 0

    def _calculate_status(self, view: StatefulSetView, collisions: int) -> tuple[dict[str, Any], float]:
        """Return the StatefulSet's status, and the seconds until the next ready Pod becomes available, or else 0."""
        seconds = view.spec.get("minReadySeconds") or 0
        ready = available = current = updated = 0
        waits: list[float] = []
        for pod in view.pods.values():
            if is_ready(pod):
                wait = available_in(pod, seconds, self.now)
                ready, available = ready + 1, available + (wait == 0)
                waits += [wait] if wait else []
            if not is_deleting(pod):
                current += history.hash_of(pod) == _name(view.current)
                updated += history.hash_of(pod) == _name(view.update)
        current_revision, size = _name(view.current), len(view.pods)
        if view.is_rolling and updated == size == ready and all(ordinal in view.pods for ordinal in view.ordinals):
            current_revision, current = _name(view.update), updated
        status: dict[str, Any] = {
            "observedGeneration": view.owner["metadata"].get("generation", 0),
            "replicas": size,
            "availableReplicas": available,
            "currentRevision": current_revision,
            "updateRevision": _name(view.update),
            "collisionCount": collisions,
        }
        numbers = {"readyReplicas": ready, "currentReplicas": current, "updatedReplicas": updated}
        return status | {name: number for name, number in numbers.items() if number}, min(waits, default=0.0)


def _owners(claim: Obj) -> list[Obj]:
    return list(claim["metadata"].get("ownerReferences") or ())


def _name(obj: Obj) -> str:
    return str(obj["metadata"]["name"])
