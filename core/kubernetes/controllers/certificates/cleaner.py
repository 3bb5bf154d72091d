"""The CSR cleaner controller: deletes old CertificateSigningRequests, whether issued, denied or still pending.

Watches CertificateSigningRequests. Desired: an issued, denied or failed one goes an hour after that was said, one that
nobody decided after a day; actual: what is there. Whoever asked has fetched the certificate by then; it stays valid. Behaves
like the real one's `pkg/controller/certificates/cleaner/cleaner.go`, which looks once an hour.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.controllers.certificates.requests import RESOURCE, is_issued
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import service_account
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

DECIDED, PENDING = 3600.0, 86_400.0  # seconds


class CleanerController(Reconciler):
    """One key a CertificateSigningRequest."""

    name = "csr-cleaner"
    user = service_account("kube-system", "certificate-controller")

    def start(self) -> None:
        """Each change may be the last word."""
        self.requests = self.watch(RESOURCE)

    async def reconcile(self, key: str) -> Result | None:
        """Delete it if it is time; else come back then."""
        request: Obj | None = self.requests.by_key(key)
        due = expires_at(request) if request else None
        if due is None:
            return None
        if due > self.now:
            return again(due - self.now)
        await self.client.delete(RESOURCE, "", key)
        return Result(note=noted("deleted the old request"))


def expires_at(request: Obj) -> float | None:
    """When it is to go, in virtual seconds; None while it is approved and waits for its signer."""
    if not (request.get("status") or {}).get("conditions"):
        return parse_timestamp(request["metadata"]["creationTimestamp"]) + PENDING
    kinds = ("Approved", "Denied", "Failed") if is_issued(request) else ("Denied", "Failed")
    updated = [found["lastUpdateTime"] for kind in kinds if (found := condition(request, kind))]
    return min(map(parse_timestamp, updated)) + DECIDED if updated else None
