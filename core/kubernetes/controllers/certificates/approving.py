"""The CSR approving controller: approves the client certificate requests of kubelets. Other requests need manual
approval.

Watches CertificateSigningRequests. Desired: a request for a kubelet's client certificate whose author may have one
(`create certificatesigningrequests/nodeclient`, or `selfnodeclient` for its own) is approved; actual: its conditions. So
nodes renew their certificates by themselves. Behaves like the real `pkg/controller/certificates/approver/sarapprove.go`.
"""

from typing import NamedTuple

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.controllers.certificates.requests import RESOURCE, Asked, asked_in, is_decided, pem_of
from core.kubernetes.controllers.certificates.signers import kubelet_client
from core.lib.kube.conditions import new_condition
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import KUBELET_CLIENT
from core.lib.language import noted

REASON = "AutoApproved"


class Recognized(NamedTuple):
    """What the author must be allowed to create, and what is said when he is."""

    subresource: str
    message: str


SELF = Recognized("selfnodeclient", "Auto approving self kubelet client certificate after SubjectAccessReview.")
OTHER = Recognized("nodeclient", "Auto approving kubelet client certificate after SubjectAccessReview.")


class ApprovingController(Reconciler):
    """One key a CertificateSigningRequest."""

    name = "csr-approving"
    user = service_account("kube-system", "certificate-controller")

    def start(self) -> None:
        """Only new ones matter."""
        self.requests = self.watch(RESOURCE)

    async def reconcile(self, key: str) -> Result | None:
        """Ask the API server what the author may, and approve."""
        request: Obj | None = self.requests.by_key(key)
        if request is None or is_decided(request):
            return None
        for found in recognized(request):
            if await self._is_allowed(request["spec"], found):
                await self._approve(request, found)
                return Result(note=noted("approved a kubelet's certificate request"))
        return None

    async def _is_allowed(self, spec: Obj, found: Recognized) -> bool:
        plural, _, group = RESOURCE.partition(".")
        about = {"group": group, "resource": plural, "verb": "create", "subresource": found.subresource}
        author = {"user": spec.get("username", ""), "groups": spec.get("groups") or []}
        review = {
            "apiVersion": "authorization.k8s.io/v1",
            "kind": "SubjectAccessReview",
            "metadata": {},
            "spec": {**author, "resourceAttributes": about},
        }
        answer = await self.client.create("subjectaccessreviews.authorization.k8s.io", review)
        return bool(answer["status"]["allowed"])

    async def _approve(self, request: Obj, found: Recognized) -> None:
        moment = timestamp(self.now)
        approved = new_condition("Approved", "True", moment, REASON, found.message, lastUpdateTime=moment)
        status = (request.get("status") or {}) | {"conditions": [approved]}
        await self.client.update(RESOURCE, {**request, "status": status}, "approval")


def recognized(request: Obj) -> list[Recognized]:
    """As what it may be approved: nothing for anything but a kubelet's client certificate."""
    spec = request["spec"]
    if spec["signerName"] != KUBELET_CLIENT:
        return []
    try:
        asked: Asked = asked_in(pem_of(request))
    except ValueError:
        return []
    if kubelet_client(asked, spec["usages"]):
        return []
    return [SELF, OTHER] if spec.get("username") == asked.common_name else [OTHER]
