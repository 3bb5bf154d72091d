"""The CSR approving controller: approves the client certificate requests of kubelets. Other requests need manual
approval.

The controller approves a CertificateSigningRequest (CSR) if the requester can create
`certificatesigningrequests/nodeclient`, or `selfnodeclient` for its own name. This lets nodes join and renew their
certificates without an administrator. If the requester lacks the permission, the controller retries with backoff.

Upstream: `pkg/controller/certificates/approver`.
"""

from typing import NamedTuple

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.controllers.certificates.requests import RESOURCE, Subject, is_decided, parse_csr, pem_of
from core.kubernetes.controllers.certificates.signers import validate_kubelet_client
from core.lib.kube.conditions import new_condition
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import KUBELET_CLIENT
from core.lib.language import noted

REASON = "AutoApproved"
NOT_AUTHORIZED = 'recognized csr "{name}" as [{tried}] but subject access review was not approved'


class Recognizer(NamedTuple):
    """A way to approve a CSR automatically: the subresource that the requester needs access to, and the approval message."""

    subresource: str
    message: str


SELF = Recognizer("selfnodeclient", "Auto approving self kubelet client certificate after SubjectAccessReview.")
OTHER = Recognizer("nodeclient", "Auto approving kubelet client certificate after SubjectAccessReview.")


class ApprovingController(Reconciler):
    """Approves the CertificateSigningRequests for kubelet client certificates that come from authorized users."""

    name = "csr-approving"
    user = service_account("kube-system", "certificate-controller")

    def start(self) -> None:
        """Watch CertificateSigningRequests."""
        self.requests = self.watch(RESOURCE)

    async def reconcile(self, key: str) -> Result | None:
        """Approve a pending kubelet client CSR if a SubjectAccessReview authorizes its requester."""
        request: Obj | None = self.requests.by_key(key)
        if request is None or is_decided(request):
            return None
        recognizers = recognizers_for(request)
        for recognizer in recognizers:
            if await self._authorize(request["spec"], recognizer):
                await self._approve(request, recognizer)
                return Result(note=noted("approved a kubelet's certificate request"))
        if recognizers:
            raise ApiError(NOT_AUTHORIZED.format(name=key, tried=" ".join(each.subresource for each in recognizers)))
        return None

    async def _authorize(self, spec: Obj, recognizer: Recognizer) -> bool:
        plural, _, group = RESOURCE.partition(".")
        attributes = {"group": group, "resource": plural, "verb": "create", "subresource": recognizer.subresource}
        requester = {"user": spec.get("username", ""), "groups": spec.get("groups") or []}
        review = {
            "apiVersion": "authorization.k8s.io/v1",
            "kind": "SubjectAccessReview",
            "metadata": {},
            "spec": {**requester, "resourceAttributes": attributes},
        }
        response = await self.client.create("subjectaccessreviews.authorization.k8s.io", review)
        return bool(response["status"]["allowed"])

    async def _approve(self, request: Obj, recognizer: Recognizer) -> None:
        now = timestamp(self.now)
        approved = new_condition("Approved", "True", now, REASON, recognizer.message, lastUpdateTime=now)
        status = (request.get("status") or {}) | {"conditions": [approved]}
        await self.client.update(RESOURCE, {**request, "status": status}, "approval")


def recognizers_for(request: Obj) -> list[Recognizer]:
    """Return the ways in which a CSR can be approved automatically: none, unless it is a valid kubelet client request."""
    spec = request["spec"]
    if spec["signerName"] != KUBELET_CLIENT:
        return []
    try:
        subject: Subject = parse_csr(pem_of(request))
    except ValueError:
        return []
    if validate_kubelet_client(subject, spec["usages"]):
        return []
    return [SELF, OTHER] if spec.get("username") == subject.common_name else [OTHER]
