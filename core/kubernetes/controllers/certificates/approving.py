"""The CSR approving controller: approves the client certificate requests of kubelets. Other requests need manual
approval.

Watches CertificateSigningRequests. Desired: a request for a kubelet's client certificate whose author may have one
(`create certificatesigningrequests/nodeclient`, or `selfnodeclient` for its own) is approved; actual: its conditions. So
nodes renew their certificates by themselves. Behaves like the real `pkg/controller/certificates/approver/sarapprove.go`.
"""

from typing import NamedTuple

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.controllers.certificates.requests import RESOURCE, Subject, is_decided, parse_csr, pem_of
from core.kubernetes.controllers.certificates.signers import validate_kubelet_client
from core.lib.kube.conditions import new_condition
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import KUBELET_CLIENT
from core.lib.language import noted

REASON = "AutoApproved"


class Recognizer(NamedTuple):
    """What the author must be allowed to create, and what is said when he is."""

    subresource: str
    message: str


SELF = Recognizer("selfnodeclient", "Auto approving self kubelet client certificate after SubjectAccessReview.")
OTHER = Recognizer("nodeclient", "Auto approving kubelet client certificate after SubjectAccessReview.")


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
        for recognizer in recognizers_for(request):
            if await self._authorize(request["spec"], recognizer):
                await self._approve(request, recognizer)
                return Result(note=noted("approved a kubelet's certificate request"))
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
    """As what it may be approved: nothing for anything but a kubelet's client certificate."""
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
