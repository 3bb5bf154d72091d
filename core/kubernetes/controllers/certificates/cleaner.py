"""The CSR cleaner controller: deletes old CertificateSigningRequests, whether issued, denied or still pending.

The controller deletes a request an hour after it was issued, denied or failed, and a pending one after a day. An issued
certificate stays valid.

Upstream: `pkg/controller/certificates/cleaner`, which polls once an hour. This controller sets a timer for each
request, and does not check whether the certificate has expired.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.controllers.certificates.requests import RESOURCE, is_issued
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import service_account
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

DECIDED, PENDING = 3600.0, 86_400.0  # seconds


class CleanerController(Reconciler):
    """Deletes each CertificateSigningRequest when its retention period is over."""

    name = "csr-cleaner"
    user = service_account("kube-system", "certificate-controller")

    def start(self) -> None:
        """Watch CertificateSigningRequests."""
        self.requests = self.watch(RESOURCE)

    async def reconcile(self, key: str) -> Result | None:
        """Delete the CSR if its retention period is over. Otherwise, requeue it for that time."""
        request: Obj | None = self.requests.by_key(key)
        due = expires_at(request) if request else None
        if due is None:
            return None
        if due > self.now:
            return again(due - self.now)
        await self.client.delete(RESOURCE, "", key)
        return Result(note=noted("deleted the old request"))


def expires_at(request: Obj) -> float | None:
    """Return the virtual time at which to delete a CSR, or None while it is approved but not yet issued."""
    if not (request.get("status") or {}).get("conditions"):
        return parse_timestamp(request["metadata"]["creationTimestamp"]) + PENDING
    kinds = ("Approved", "Denied", "Failed") if is_issued(request) else ("Denied", "Failed")
    updated = [found["lastUpdateTime"] for kind in kinds if (found := condition(request, kind))]
    return min(map(parse_timestamp, updated)) + DECIDED if updated else None
