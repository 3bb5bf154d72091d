"""The Node authorizer: a kubelet reads only its own Node, its pods and the objects that those pods reference.

It runs before RBAC. A request that it does not allow can still be allowed by a role binding. The frequent requests of a
kubelet (Lease, status, Events) are decided from their attributes alone; the NodeRestriction admission plugin then checks
what they write. Reference: plugin/pkg/auth/authorizer/node/node_authorizer.go.
"""

from collections.abc import Callable

from core.kubernetes.apiserver.access.attributes import Attributes, Decision
from core.kubernetes.apiserver.access.bootstrap.roles import NODE_ROLE, ROLES
from core.kubernetes.apiserver.access.nodegraph import is_related
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.errors import qualified
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.lib.kube.wellknown import NODE_LEASES

ALLOW, NO_OPINION = Decision(True), Decision(False)
READ, UPDATE = ("get", "list", "watch"), ("update", "patch")
SINGLE_OBJECT = ("get", "create", "update", "patch", "delete")

UNRELATED = "no relationship found between node '{node}' and this object"
OTHER_CSI_NODE = "can only access CSINode with the same name as the requesting node"
OTHER_LEASE = "can only access node lease with the same name as the requesting node"
NO_RULES = "node authorizer does not support user rule resolution"

STATIC_RULES = frozenset(
    (verb, group, resource)
    for verbs, groups, resources in ROLES[NODE_ROLE]
    for verb in verbs.split(",")
    for group in groups.split(",")
    for resource in resources.split(",")
)
"""What every node can do with the resources that have no check in `CHECKS`."""


def authorize_node(cache: WatchCache, node: str, request: Attributes) -> Decision:
    """Decide a request of the kubelet of `node`."""
    if not node:
        return Decision(False, 'unknown node for user "system:node:"')
    check = CHECKS.get((request.group, request.resource))
    if check is not None:
        return check(cache, node, request)
    resource = f"{request.resource}/{request.subresource}" if request.subresource else request.resource
    return ALLOW if (request.verb, request.group, resource) in STATIC_RULES else NO_OPINION


def _related(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if not request.name:
        return Decision(False, "No Object name found")
    if is_related(cache, node, qualified(request.resource, request.group), request.namespace, request.name):
        return ALLOW
    return Decision(False, UNRELATED.format(node=node))


def _get(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.verb != "get":
        return Decision(False, "can only get individual resources of this type")
    if request.subresource:
        return Decision(False, "cannot get subresource")
    return _related(cache, node, request)


def _read(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.verb not in READ:
        return Decision(False, "can only read resources of this type")
    if request.subresource:
        return Decision(False, "cannot read subresource")
    if not request.namespace:
        return Decision(False, "can only read namespaced object of this type")
    return _related(cache, node, request)


def _claim(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.subresource != "status":
        return _get(cache, node, request)
    if request.verb not in UPDATE:
        return Decision(False, "can only get/update/patch this type")
    return _related(cache, node, request)


def _service_account(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.verb == "get" and not request.subresource:
        return _related(cache, node, request)
    if request.verb != "create" or not request.name:
        return Decision(False, "can only create tokens for individual service accounts")
    if request.subresource != "token":
        return Decision(False, "can only create token subresource of serviceaccount")
    return _related(cache, node, request)


def _lease(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.verb not in SINGLE_OBJECT:
        return Decision(False, "can only get, create, update, patch, or delete a node lease")
    if request.namespace != NODE_LEASES:
        return Decision(False, f'can only access leases in the "{NODE_LEASES}" system namespace')
    if request.verb != "create" and request.name != node:
        return Decision(False, OTHER_LEASE)
    return ALLOW


def _csi_node(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.verb not in SINGLE_OBJECT:
        return Decision(False, "can only get, create, update, patch, or delete a CSINode")
    if request.subresource:
        return Decision(False, "cannot authorize CSINode subresources")
    if request.verb != "create" and request.name != node:
        return Decision(False, OTHER_CSI_NODE)
    return ALLOW


def _node(cache: WatchCache, node: str, request: Attributes) -> Decision:
    if request.subresource:
        return ALLOW if request.subresource == "status" and request.verb in UPDATE else NO_OPINION
    if request.verb not in READ:
        return ALLOW if request.verb in ("create", *UPDATE) else NO_OPINION
    if request.name == node:
        return ALLOW
    others = f"'{request.name}'" if request.name else "all nodes"
    return Decision(False, f"node '{node}' cannot read {others}, only its own Node object")


def _pod(cache: WatchCache, node: str, request: Attributes) -> Decision:
    verb = request.verb
    if request.subresource == "status":
        return ALLOW if verb in UPDATE else NO_OPINION
    if request.subresource:
        return ALLOW if (request.subresource, verb) == ("eviction", "create") else NO_OPINION
    if verb not in READ:
        return ALLOW if verb in ("create", "delete") else NO_OPINION
    if verb != "get" and request.node == node:
        return ALLOW
    if verb == "get" or request.name:
        return _related(cache, node, request)
    return Decision(False, "can only list/watch pods with spec.nodeName field selector")


CHECKS: dict[tuple[str, str], Callable[[WatchCache, str, Attributes], Decision]] = {
    # (API group, resource) → its check
    ("", "secrets"): _read,
    ("", "configmaps"): _read,
    ("", CLAIMS): _claim,
    ("", VOLUMES): _get,
    ("", "serviceaccounts"): _service_account,
    ("", "nodes"): _node,
    ("", "pods"): _pod,
    ("coordination.k8s.io", "leases"): _lease,
    ("storage.k8s.io", "csinodes"): _csi_node,
    ("storage.k8s.io", "volumeattachments"): _get,
}
