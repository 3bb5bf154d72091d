"""The API requests of add-ons. Each is made as the ServiceAccount of the caller's Pod, so RBAC applies."""

from collections.abc import Iterable

from core.kubernetes.apiserver.access.authorization import Attributes, forbidden
from core.kubernetes.apiserver.processing.in_flight import WebhookWait
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.nodes import address_of
from core.lib.kube.objects import Obj, clone, key_of
from core.lib.kube.requests import Request, User, service_account
from core.linux.kernel.errors import HostCallError
from core.simulator.engine.host_calls.call import Call

NO_API = "cannot reach the API server: connection refused"
SCRAPE_FAILED = '"Failed to scrape node" err="{why}" node="{node}"'
NO_IP_SANS = (
    'Get \\"https://{address}:10250/metrics/resource\\": tls: failed to verify certificate: '
    "x509: cannot validate certificate for {address} because it doesn't contain any IP SANs"
)


def pod_of(call: Call) -> Obj:
    """Return the caller's Pod. Raises HostCallError if it was deleted, which invalidates its token."""
    pod = call.engine.informers("pods").by_key(call.task.pod.name)
    if pod is None:
        raise HostCallError("Unauthorized")
    return pod


def check_lists(call: Call, resources: Iterable[str], namespace: str = "") -> None:
    """Raise HostCallError unless the caller may list the resources."""
    user = _user_of(call)
    for resource in resources:
        plural, _, group = resource.partition(".")
        attributes = Attributes("list", group, plural, namespace=namespace)
        if not call.engine.server.authorizer.decide(user, attributes).allowed:
            raise HostCallError(f"failed to list {plural}: {forbidden(user, attributes).message}")


def find(call: Call, *, resource: str, namespace: str, name: str) -> Obj | None:
    """Return an object, or None if there is none."""
    _check_api(call)
    result = call.engine.server.read(Request("get", resource, namespace, name, user=_user_of(call)))
    if isinstance(result, NotFound):
        return None
    if isinstance(result, ApiError):
        raise HostCallError(result.message)
    return result


def write(call: Call, *, verb: str, resource: str, body: Obj, subresource: str = "", user: User | None = None) -> None:
    """Create or update an object. A write that waits for an admission webhook ends later, and counts as a success."""
    _check_api(call)
    namespace, name = key_of(body)
    request = Request(verb, resource, namespace, "" if verb == "create" else name, body=clone(body))
    request.subresource, request.user = subresource, user or _user_of(call)
    result = call.engine.api.write(request)
    if isinstance(result, ApiError) and not isinstance(result, WebhookWait):
        raise HostCallError(result.message)


def scrape(call: Call, *, verifies_tls: bool) -> None:
    """Raise HostCallError if metrics-server cannot read the kubelets. Those of kubeadm sign their own certificates."""
    check_lists(call, ("nodes", "pods"))
    if verifies_tls and call.engine.cluster.is_kubeadm:
        node = call.engine.informers("nodes").get("", call.node) or {}
        raise HostCallError(SCRAPE_FAILED.format(why=NO_IP_SANS.format(address=address_of(node)), node=call.node))
    pages = (Attributes("get", "", "nodes", subresource=each) for each in ("metrics", "stats"))  # stats before v0.6
    if not any(call.engine.server.authorizer.decide(_user_of(call), each).allowed for each in pages):
        raise HostCallError(SCRAPE_FAILED.format(why='request failed, status: \\"403 Forbidden\\"', node=call.node))


def _user_of(call: Call) -> User:
    pod = pod_of(call)
    return service_account(key_of(pod).namespace, pod["spec"].get("serviceAccountName", "default"))


def _check_api(call: Call) -> None:
    if not call.engine.server.is_served():
        raise HostCallError(NO_API)
