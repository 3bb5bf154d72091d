"""The CSR signing controller: issues certificates for approved requests, signed by the cluster's CA.

For an approved CertificateSigningRequest (CSR) that names a built-in signer, the controller writes
`status.certificate`. If the request breaks a rule of the signer, it sets the condition Failed instead. The approver is
responsible for checking the identity, because the API server trusts the certificate.

Upstream: `pkg/controller/certificates/signer`, which runs a controller for each of four signers. Here, one controller
with one CA serves all four.
"""

import base64

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.controllers.certificates.requests import RESOURCE, is_issued, parse_csr, pem_of
from core.kubernetes.controllers.certificates.signers import SIGNERS
from core.kubernetes.controllers.context import ManagerContext
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.language import noted

LONGEST = 365 * 86_400  # seconds; --cluster-signing-duration
SHORTEST = 600
REFUSED = "SignerValidationFailure"
UNREADABLE = 'unable to parse csr "{name}": {why}'


class SigningController(Reconciler):
    """Issues a certificate for each approved CertificateSigningRequest that names a built-in signer."""

    name = "csr-signing"
    user = service_account("kube-system", "certificate-controller")

    def __init__(self, context: ManagerContext) -> None:
        super().__init__(context)
        self.authority = context.authority

    def start(self) -> None:
        """Watch CertificateSigningRequests."""
        self.requests = self.watch(RESOURCE)

    async def reconcile(self, key: str) -> Result | None:
        """Sign an approved CSR, or mark it as Failed if it breaks a rule of its signer."""
        request: Obj | None = self.requests.by_key(key)
        if request is None or is_issued(request) or not condition(request, "Approved") or condition(request, "Failed"):
            return None
        spec, pem = request["spec"], pem_of(request)
        if spec["signerName"] not in SIGNERS:
            return None  # an external signer handles it
        try:
            refusal = SIGNERS[spec["signerName"]](parse_csr(pem), spec["usages"])
            if refusal:
                return await self._mark_failed(request, refusal)
            certificate = self.authority.sign(pem, spec["usages"], lifetime(spec.get("expirationSeconds")))
        except ValueError as error:
            raise ApiError(UNREADABLE.format(name=key, why=error)) from None
        issued = {"certificate": base64.b64encode(certificate.encode()).decode()}
        await self.client.update_status(RESOURCE, {**request, "status": request["status"] | issued})
        return Result(note=noted("signed the certificate"))

    async def _mark_failed(self, request: Obj, why: str) -> Result:
        now = timestamp(self.now)
        failed = new_condition("Failed", "True", now, REFUSED, why, lastUpdateTime=now)
        conditions = with_condition(request["status"]["conditions"], failed)
        await self.client.update_status(RESOURCE, {**request, "status": {"conditions": conditions}})
        return Result(note=why)


def lifetime(requested: int | None) -> int:
    """Return a certificate's lifetime in seconds: as requested, between ten minutes and the default of one year."""
    return LONGEST if requested is None else max(SHORTEST, min(LONGEST, requested))
