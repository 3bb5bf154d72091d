"""The TTL-after-finished controller: deletes finished Jobs when their TTL expires. Owns no resource.

Watches Jobs. Desired: no finished Job is older than its `ttlSecondsAfterFinished`; actual: when it finished. It goes in
the foreground, its pods first. Behaves like the real one's `pkg/controller/ttlafterfinished`.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.calls import delete_request
from core.kubernetes.controllers.batch.job import finished_at, is_finished
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.requests import service_account
from core.lib.language import noted


class TTLAfterFinishedController(Reconciler):
    """One key a Job."""

    name = "ttl-after-finished"
    user = service_account("kube-system", "ttl-after-finished-controller")

    def start(self) -> None:
        """A Job that ends wakes it, and the clock when its time is over."""
        self.jobs = self.watch("jobs.batch")

    async def reconcile(self, key: str) -> Result | None:
        """Delete a Job that ended `ttlSecondsAfterFinished` ago, pods and all."""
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
        (response,) = await self.client.batch(
            [delete_request("jobs.batch", meta["namespace"], meta["name"], **options)]
        )
        if isinstance(response, ApiError) and not isinstance(response, NotFound):
            raise response
        return Result(note=noted("its TTL has expired"))
