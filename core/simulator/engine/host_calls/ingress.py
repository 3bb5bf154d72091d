"""The host calls of ingress-nginx's controller: they write the status of its Ingresses, and validate new ones."""

from collections.abc import Iterator
from itertools import islice

import orjson

from core.lib.kube import ingress_nginx, unreadable
from core.lib.kube.addons import INGRESS
from core.lib.kube.ingress_annotations import GLOBAL
from core.lib.kube.ingresses import INGRESS_CLASSES, INGRESSES, INSTALLED, is_served
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import phase_of
from core.lib.kube.requests import APISERVER
from core.linux.kernel.errors import HostCallError
from core.linux.network.ingress import Proxy
from core.linux.network.objects import by_namespace
from core.linux.programs.control_plane.formats import structured
from core.linux.programs.dns_messages import is_address
from core.simulator.engine.host_calls import addons
from core.simulator.engine.host_calls.call import Call

READ_KEYS = {*GLOBAL, "use-forwarded-headers", "allow-snippet-annotations", "strict-validate-path-type"}
REVISION_LABELS = ("pod-template-hash", "controller-revision-hash", "pod-template-generation")
MESSAGES_MAX, WRITES_MAX = 100, 20  # of one call


def start(call: Call) -> None:
    """Raise HostCallError if a Service that the flags name is missing."""
    flags = _proxy(call).flags
    for key in filter(None, (flags["default-backend-service"], flags["publish-service"])):
        namespace, _, name = key.partition("/")
        if not name or addons.find(call, resource="services", namespace=namespace, name=name) is None:
            raise HostCallError(f"no service with name {name} found in namespace {namespace}")


def sync(call: Call) -> list[str]:
    """Publish the controller's addresses, and return what its log should say about the current objects."""
    proxy = _proxy(call)
    addons.check_lists(call, (INGRESSES, "services", "secrets", "configmaps"), proxy.flags["watch-namespace"])
    messages = list(islice(_messages(call, proxy), MESSAGES_MAX))
    try:
        _take_over_classes(call, proxy)
        _publish(call, proxy, _addresses(call, proxy))
    except HostCallError as error:
        messages.append(f"error updating ingress rule: {error}")
    return messages


def stop(call: Call) -> None:
    """Remove the addresses if this is the last replica."""
    proxy = _proxy(call)
    is_last = all(str(key_of(each)) == call.task.pod.name for each in _replicas(call))
    if is_last and proxy.flags["update-status-on-shutdown"]:
        _publish(call, proxy, [])


def review(call: Call, *, ingress: str) -> str:
    """Return why the webhook denies an Ingress, given as JSON, or an empty string. Any client can have sent it."""
    proxy, obj = _proxy(call), orjson.loads(ingress)
    try:
        if is_deleting(obj) or not proxy.serves(obj):
            return ""
        return next(ingress_nginx.denials(obj, filter(proxy.serves, _ingresses(call)), proxy.config), "")
    except LookupError, TypeError, AttributeError:
        raise HostCallError("the object is not an Ingress") from None


def _proxy(call: Call) -> Proxy:
    process = call.task.processes[call.process.parent] if call.process.is_thread else call.process
    return call.engine.network.servers.proxy.with_flags(process.state["flags"])


def _ingresses(call: Call) -> list[Obj]:
    return sorted(call.engine.informers(INGRESSES), key=key_of)


def _messages(call: Call, proxy: Proxy) -> Iterator[str]:
    unused = sorted(proxy.config.keys() - READ_KEYS)
    if proxy.config.get(ingress_nginx.RISK_LEVEL, "").lower() in ("high", ingress_nginx.CRITICAL):
        unused.remove(ingress_nginx.RISK_LEVEL)  # the lower levels are not simulated
    if unused:
        yield f"cluster-viz: these keys of the ConfigMap have no effect in the simulator: {', '.join(unused)}"
    for ingress in _ingresses(call):
        key = key_of(ingress)
        try:
            why = ingress_nginx.why_ignored(proxy.flags, ingress, proxy.find_class)
        except Exception as error:
            unreadable.report(error, ingress)
            why = unreadable.MARK
        if not why:
            yield structured("Found valid IngressClass", ingress=str(key))
        elif proxy.flags["watch-namespace"] in ("", key.namespace):
            message = "Ignoring ingress because of error while validating ingress class"
            yield structured(message, ingress=str(key), error=why)


def _take_over_classes(call: Call, proxy: Proxy) -> None:
    """Mark the controller's IngressClasses, so that the built-in controller leaves them alone while no Pod runs."""
    if INGRESS in call.engine.cluster.missing_addons:
        return
    for each in sorted(call.engine.informers(INGRESS_CLASSES), key=key_of):
        if ingress_nginx.owns_class(proxy.flags, each) and INSTALLED not in annotations_of(each):
            metadata = each["metadata"] | {"annotations": {**annotations_of(each), INSTALLED: "true"}}
            marked = each | {"metadata": metadata}
            addons.write(call, verb="update", resource=INGRESS_CLASSES, body=marked, user=APISERVER)


def _publish(call: Call, proxy: Proxy, addresses: list[str]) -> None:
    entries = [{"ip" if is_address(each) else "hostname": each} for each in sorted(set(addresses))]
    status = {"loadBalancer": {"ingress": entries} if entries else {}}
    outdated = unreadable.select(lambda each: each.get("status") != status and proxy.serves(each), _ingresses(call))
    if INGRESS not in call.engine.cluster.missing_addons:
        outdated = [each for each in outdated if not is_served(each, proxy.find_class)]
    for each in outdated[:WRITES_MAX] if proxy.flags["update-status"] else ():
        addons.write(call, verb="update", resource=INGRESSES, body=each | {"status": status}, subresource="status")


def _addresses(call: Call, proxy: Proxy) -> list[str]:
    if listed := proxy.flags["publish-status-address"]:
        return [each.strip() for each in listed.split(",")]
    if not proxy.flags["publish-service"]:
        return [address for each in _replicas(call) if (address := each["status"].get("hostIP"))]
    service = proxy.named_by("publish-service", "services") or {"spec": {}}
    spec = service["spec"]
    external = spec.get("externalIPs") or []
    if spec.get("type") != "LoadBalancer":
        return list(filter(is_address, external or [spec.get("clusterIP", "")]))
    balancers = ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ()
    return [*(each.get("ip") or each.get("hostname", "") for each in balancers), *external]


def _replicas(call: Call) -> list[Obj]:
    """Return the running Pods that have the caller's labels, of any revision."""
    own = addons.pod_of(call)
    labels = {name: value for name, value in labels_of(own).items() if name not in REVISION_LABELS}
    pods = call.engine.network.objects.find("pods", by_namespace, key_of(own).namespace)
    running = (each for each in pods if phase_of(each) == "Running" and not is_deleting(each))
    return [each for each in running if labels.items() <= labels_of(each).items()]
