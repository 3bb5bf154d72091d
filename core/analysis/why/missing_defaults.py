"""Explains the lack of something that a controller provides, while that controller cannot work.

No manifest has to create the default ServiceAccount, the root CA's ConfigMap, the claim of an
ephemeral volume or a node's Pod CIDR. So no field of the user's object is at fault.
"""

from collections.abc import Iterator

from core.analysis.why.answer import Answer
from core.analysis.why.availability import OUTSIDE, explained_by
from core.analysis.why.held_work import controller_unavailability
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.controllers.cluster.rootca import NAME as ROOT_CA
from core.lib.kube.pods import node_of, pod_cidr
from core.lib.kube.storage import CLAIMS, claims_of
from core.lib.language import marked

NOT_CREATED = marked("It needs the {kind} {name}, which is not being created: {silence}")
NOT_CREATED_FOR_PODS = marked("Its Pods need the {kind} {name}, which is not being created: {silence}")
NO_POD_CIDR = marked("It has no Pod CIDR, and none is being assigned: {silence}")

Lack = tuple[str, str, dict[str, str]]
"""The controller, the message, and the message's values."""


def with_missing_default(view: View, subject: Subject, found: Answer) -> Answer:
    """Return `found`, or the answer that replaces it because a controller has not done its part."""
    for loop, text, values in _lacks(view, subject, found):
        cause = controller_unavailability(view, loop)
        if cause and cause.failure_point not in OUTSIDE:
            return explained_by(cause, found.symptom, text, **values)
    return found


def _lacks(view: View, subject: Subject, found: Answer) -> Iterator[Lack]:
    errors = " ".join(clause.message for clause in found.clauses)
    if 'serviceaccount "default" not found' in errors:
        yield "serviceaccount", NOT_CREATED_FOR_PODS, {"kind": "ServiceAccount", "name": "default"}
    if f'configmap "{ROOT_CA}" not found' in errors:
        yield "root-ca-certificate-publisher", NOT_CREATED, {"kind": "ConfigMap", "name": ROOT_CA}
    if subject.kind == "nodes" and "NetworkPluginNotReady" in errors and not pod_cidr(subject.obj):
        yield "node-ipam", NO_POD_CIDR, {}
    if subject.kind == "pods" and not node_of(subject.obj):
        for name in _missing_ephemeral_claims(view, subject):
            yield "ephemeral-volume", NOT_CREATED, {"kind": "PersistentVolumeClaim", "name": name}


def _missing_ephemeral_claims(view: View, pod: Subject) -> Iterator[str]:
    claims, volumes = claims_of(pod.obj), pod.obj["spec"].get("volumes") or ()
    names = (claims[volume["name"]] for volume in volumes if "ephemeral" in volume)
    return (name for name in names if not view.objects.get(CLAIMS, pod.key.namespace, name))
