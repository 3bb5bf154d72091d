"""Finds the Pod and the container that `logs`, `exec`, `attach` and `port-forward` mean, and authorizes the request."""

from collections.abc import Generator

from core.kubernetes.apiserver.access.authorization import attributes_of, authorize
from core.kubernetes.apiserver.admission.connections import needs_admission
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.tables.columns import selector_text
from core.lib.kube.errors import ApiError, BadRequest
from core.lib.kube.objects import Obj, annotations_of, condition, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_ready, node_of, phase_of
from core.lib.kube.requests import Request
from core.lib.kube.resources import resource
from core.lib.kube.streams import NO_HOST
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Notice, kind_of
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.target import Target

PODS = resource("pods")
DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"
NO_SELECTOR = "error: cannot select the Pods of {target}: it has no selector"
CONTAINER_LISTS = {"containers": "", "ephemeralContainers": " (ephem)", "initContainers": " (init)"}


def target_named(call: Invocation, word: str) -> Target:
    """Parse `POD` or `TYPE/NAME`. Raises Failed."""
    kind, slash, name = word.partition("/")
    row = kind_of(kind, call.client.registry) if slash else PODS
    return Target(row, call.namespace * row.namespaced, name if slash else word)


def find_pods(call: Invocation, target: Target, timeout: str = "1m") -> Generator[None, None, list[Obj]]:
    """Return the Pod, or those of a workload or Service with the healthiest first. Wait while there are none."""
    obj = call.get(target)
    if target.row is PODS:
        return [obj]
    selector = (obj.get("spec") or {}).get("selector")
    if not selector:
        raise Failed(NO_SELECTOR.format(target=target))
    is_plain = target.row.name in ("services", "replicationcontrollers")
    selected = call.with_flag("selector", selector_text({"matchLabels": selector} if is_plain else selector))
    is_late = call.timer(call.seconds("pod-running-timeout", timeout))
    while not (pods := [pod for pod in selected.listed(PODS) if _stands_for(call.client, pod, obj)]):
        if is_late():
            raise Failed(TIMED_OUT)
        yield None
    return sorted(pods, key=rank)


def _stands_for(client: Client, pod: Obj, workload: Obj) -> bool:
    if not client.owned_pods_only or workload["kind"] == "Service":
        return True
    owner = controller_of(pod)
    if owner and workload["kind"] == "Deployment":
        replica_set = client.entry.server.cache.get("replicasets.apps", key_of(pod).namespace, owner["name"])
        owner = replica_set and controller_of(replica_set)
    return bool(owner and owner["uid"] == workload["metadata"]["uid"])


def rank(pod: Obj) -> tuple[bool, bool, bool, bool, str]:
    """Order Pods: assigned, running and ready ones first, and among those the one that has been ready longest."""
    ready_since = (condition(pod, "Ready") or {}).get("lastTransitionTime") or ""
    return is_deleting(pod), not node_of(pod), phase_of(pod) != "Running", not is_ready(pod), ready_since


def all_containers(pod: Obj) -> list[Obj]:
    """Return the regular, ephemeral and init containers."""
    return [container for field in CONTAINER_LISTS for container in pod["spec"].get(field) or ()]


def choose_container(call: Invocation, pod: Obj) -> Generator[str, None, str]:
    """Return the name of `--container`, of the Pod's default container, or of its first one."""
    names = [container["name"] for container in all_containers(pod)]
    if name := call.command.value("container"):
        return name
    if (name := annotations_of(pod).get(DEFAULT_CONTAINER, "")) in names:
        return name
    call.client.unverified_if(name)  # kubectl warns of the annotation
    if names[1:] and not call.command.has("quiet"):
        listed = (
            each["name"] + kind for field, kind in CONTAINER_LISTS.items() for each in pod["spec"].get(field) or ()
        )
        yield Notice(f'Defaulted container "{names[0]}" out of: {", ".join(listed)}\n')
    return str(names[0])


def admit(call: Invocation, verb: str, pod: Obj, subresource: str, options: Obj | None = None) -> None:
    """Call `admit_client` for a command's client. Raises ApiError."""
    admit_client(call.client, verb, pod, subresource, options)


def admit_client(client: Client, verb: str, pod: Obj, subresource: str, options: Obj | None = None) -> None:
    """Authorize and journal a request that the API server passes on to a kubelet, as it does over HTTPS.

    With `options`, policies and webhooks also have to admit it. Raises ApiError.
    """
    server, stage = client.entry.server, Stage.AUTHORIZATION
    if options is not None and node_of(pod) and needs_admission(server.cache):
        client.send(Request(verb, PODS.name, *key_of(pod), subresource, connect_options=options))
        return
    request = client.signed(Request(verb, PODS.name, *key_of(pod), subresource))
    try:
        authorize(server.authorizer, request.user, attributes_of(request))
        stage = Stage.REGISTRY
        if subresource != "log" and not node_of(pod):
            raise BadRequest(NO_HOST.format(name=request.name))
    except ApiError as error:
        server.record_response(request, error, stage)
        raise
    server.record_response(request, {}, stage)
