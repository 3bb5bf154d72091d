"""NodeRestriction: limits a kubelet to modifying its own Node and the Pods bound to it.

It checks the writes that the Node authorizer allows without seeing the object.
Reference: plugin/pkg/admission/noderestriction/admission.go.
"""

import re

from core.kubernetes.apiserver.access.nodeauthorizer import OTHER_CSI_NODE, OTHER_LEASE
from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.objects import annotations_of, labels_of
from core.lib.kube.requests import node_name_of
from core.lib.kube.wellknown import MIRROR, NODE_LEASES
from core.lib.language import noted

OTHER_NODE = 'node "{node}" is not allowed to modify node "{name}"'
OTHER_PODS = 'node "{node}" can only {what} with spec.nodeName set to itself'
NOT_MIRROR = 'pod does not have "{annotation}" annotation, node "{node}" can only create mirror pods'
RESERVED_LABEL = re.compile(r"([^/]*\.)?(kubernetes|k8s)\.io/.*")
KUBELET_LABEL = re.compile(
    r"([^/]*\.)?(kubelet|node)\.kubernetes\.io/.*|kubernetes\.io/(hostname|os|arch)"
    r"|beta\.kubernetes\.io/(os|arch|instance-type)|(topology|failure-domain\.beta)\.kubernetes\.io/(zone|region)"
)


class NodeRestriction(Plugin):
    """Limits a kubelet's writes to its own Node and Pods, so that a compromised node cannot harm others."""

    name = "NodeRestriction"
    resources = frozenset({"nodes", "pods", "leases.coordination.k8s.io", "csinodes.storage.k8s.io"})
    verbs = frozenset({"create", "update", "delete"})
    subresources = frozenset({"", "status"})

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Reject a kubelet's write to an object of another node. Requests of other users pass."""
        node = node_name_of(attempt.user)
        if node is None:
            return None
        if attempt.row.name == "nodes":
            if attempt.name != node:
                raise attempt.forbidden(OTHER_NODE.format(node=node, name=attempt.name))
            if not batch.trace.request.is_component:  # a simulated kubelet also sets what an installer would
                _check_node(attempt, node)
        elif attempt.row.name == "pods":
            pod = attempt.old or attempt.obj or {}
            if attempt.verb == "create" and not attempt.subresource and MIRROR not in annotations_of(pod):
                raise attempt.forbidden(NOT_MIRROR.format(annotation=MIRROR, node=node))
            if (pod.get("spec") or {}).get("nodeName") != node:
                raise attempt.forbidden(OTHER_PODS.format(node=node, what=_what(attempt)))
        elif attempt.row.name == "csinodes.storage.k8s.io":
            if attempt.name != node:
                raise attempt.forbidden(OTHER_CSI_NODE)
        elif attempt.namespace == NODE_LEASES and attempt.name != node:
            raise attempt.forbidden(OTHER_LEASE)
        return noted("belongs to node {node}", node=node)


def _check_node(attempt: Attempt, node: str) -> None:
    """Reject a kubelet's changes to its Node's taints and reserved labels, with which it could attract Pods."""
    new, old = attempt.obj, attempt.old
    if new is None:
        return
    if old is not None and new.get("spec", {}).get("taints") != old.get("spec", {}).get("taints"):
        raise attempt.forbidden(f'node "{node}" is not allowed to modify taints')
    changed = {key for key, _ in labels_of(new).items() ^ (labels_of(old) if old else {}).items()}
    if reserved := sorted(key for key in changed if RESERVED_LABEL.fullmatch(key) and not KUBELET_LABEL.fullmatch(key)):
        why = "is not allowed to modify labels" if old else f'node "{node}" is not allowed to set the following labels'
        raise attempt.forbidden(f"{why}: {', '.join(reserved)}")


def _what(attempt: Attempt) -> str:
    if attempt.subresource == "status":
        return "update pod status for pods"
    return {"create": "create pods", "update": "update pods", "delete": "delete pods"}[attempt.verb]
