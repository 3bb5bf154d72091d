"""The TTL-after-finished controller: deletes finished Jobs when their TTL expires. Owns no resource.

The controller deletes a Job `ttlSecondsAfterFinished` after it completes or fails. It uses foreground deletion, so the
Pods go first.

Upstream: `pkg/controller/ttlafterfinished`. This controller relies on its informer, and does not read the Job again
before deleting it.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.calls import delete_request
from core.kubernetes.controllers.batch.job import finished_at, is_finished
from core.kubernetes.controllers.writes import send_ignoring_not_found
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import service_account
from core.lib.language import noted


class TTLAfterFinishedController(Reconciler):
    """Deletes each finished Job when its `ttlSecondsAfterFinished` expires."""

    name = "ttl-after-finished"
    user = service_account("kube-system", "ttl-after-finished-controller")

    def start(self) -> None:
        """Watch Jobs."""
        self.jobs = self.watch("jobs.batch")

    async def reconcile(self, key: str) -> Result | None:
        """Delete a finished Job and its Pods if its TTL has expired. Otherwise, requeue it for that time."""
        job: Obj | None = self.jobs.by_key(key)
        if job is None or is_deleting(job) or not is_finished(job):
            return None
        ttl = job["spec"].get("ttlSecondsAfterFinished")
        if ttl is None:
            return None
        left = finished_at(job) + float(ttl) - self.now
        if left > 0:
            return again(left)
        meta = job["metadata"]
        options = {"propagationPolicy": "Foreground", "preconditions": {"uid": meta["uid"]}}
        request = delete_request("jobs.batch", meta["namespace"], meta["name"], **options)
        await send_ignoring_not_found(self.client, [request])
        return Result(note=noted("its TTL has expired"))
