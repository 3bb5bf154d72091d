"""ImagePolicyWebhook: asks a backend whether a Pod may use its images.

Off by default. Reference: the page "Admission Control in Kubernetes" of the Kubernetes documentation.
"""

import orjson

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, Verdicts
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.apimachinery.serverconfig.admission import IMAGE_POLICY
from core.lib.apimachinery.serverconfig.decoding import decode
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.webhooks import Outcome, Post

TIMEOUT = 30
AUDIT_PREFIX = "imagepolicywebhook.image-policy.k8s.io/"
RESPONSE = {"status": {"allowed": bool, "reason": str, "auditAnnotations": dict}}


class ImagePolicyWebhook(Plugin):
    """Asks a backend whether a Pod may use its images. If the backend fails, `defaultAllow` decides."""

    name = IMAGE_POLICY
    resources = PODS
    verbs = frozenset({"create", "update"})
    subresources = frozenset({"", "ephemeralcontainers"})
    on_by_default = False
    needs_file = True
    writes_trace = True

    def validate(self, attempt: Attempt, batch: Batch) -> None:
        """Send an ImageReview to the backend, and raise Forbidden if the Pod's images are not allowed."""
        policy, verdicts = batch.configuration.image_policy, Verdicts(batch, Stage.VALIDATING, self.name)
        url = policy.get("url", "")
        post = Post(f"{url}?timeout={TIMEOUT}s", "", TIMEOUT, _review(attempt), policy.get("ca_bundle") or None)
        try:
            status = _status(post, *batch.call_webhooks([post]))
        except ValueError as error:
            if not policy.get("default_allow"):
                raise verdicts.refuse(url, attempt.forbidden(str(error))) from None
            status = {"allowed": True, "auditAnnotations": {"failed-open": "true"}}
        for key, value in status.get("auditAnnotations", {}).items():
            verdicts.audit(url, AUDIT_PREFIX + key, str(value))
        if status.get("allowed"):
            verdicts.note(url, ADMITTED)
        elif reason := status.get("reason"):
            message = f"image policy webhook backend denied one or more images: {reason}"
            raise verdicts.refuse(url, attempt.forbidden(message))
        else:
            raise verdicts.refuse(url, attempt.forbidden("one or more images rejected by webhook backend"))


def _review(attempt: Attempt) -> str:
    assert attempt.obj is not None
    lists = ("ephemeralContainers",) if attempt.subresource else ("containers", "initContainers")
    annotations = annotations_of(attempt.obj)
    spec = {
        "containers": [{"image": each.get("image")} for name in lists for each in attempt.obj["spec"].get(name) or ()],
        "annotations": {key: value for key, value in annotations.items() if ".image-policy.k8s.io/" in key},
        "namespace": attempt.namespace,
    }
    return orjson.dumps({"apiVersion": "imagepolicy.k8s.io/v1alpha1", "kind": "ImageReview", "spec": spec}).decode()


def _status(post: Post, outcome: Outcome) -> Obj:
    """Return the status of the backend's ImageReview. Raises ValueError."""
    if outcome.error:
        raise ValueError(f'Post "{post.url}": {outcome.error}')
    if not 200 <= outcome.status < 300:
        raise ValueError(f"Error contacting webhook: {outcome.status}")
    status: Obj = decode(orjson.loads(outcome.body), RESPONSE, []).get("status", {})
    return status
