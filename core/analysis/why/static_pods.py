"""Why a component that runs in a static Pod is stopped: its machine, its manifest, its kubelet or its container."""

from collections.abc import Iterator, Mapping
from typing import Any

from core.analysis.why.answer import Clause, Next, fails
from core.analysis.why.availability import name_of, panel_of
from core.analysis.why.last_fault import last_fault
from core.analysis.why.log_lines import last_line
from core.analysis.why.view import View
from core.journal.terms import term
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.records import Container, Servers, State
from core.lib.kube.controlplane import (
    APISERVER,
    CLIENT_ERROR,
    CURRENT_TIME,
    ETCD_MEMBER,
    STATIC_PODS,
    UNAUTHORIZED,
    kind_of,
    node_of,
)
from core.lib.language import marked, tr, trc

STARTING_SECONDS = 10  # for which the first start of a static Pod needs no investigation
EXPIRED = marked("The API server on {node} is running, but its certificate has expired or is not valid yet")
REJECTED = marked("The API server on {node} is running, but clients reject its certificate: {error}")
RENEW = marked(
    "requests work again once you renew the certificate; to check it, run ssh {node} and kubeadm certs check-expiration"
)
REPLACE = marked(
    "requests work again once it has a certificate from the cluster's CA, with the address that clients use"
)


def node_holding(view: View, target: str) -> str:
    """Return the node on which `target` runs as a static Pod, or an empty string."""
    return node_of(target) if view.status.get("layout") == "kubeadm" else ""


def causes(view: View, target: str) -> Iterator[Clause]:
    """Yield the reasons why a stopped component's static Pod does not serve."""
    node, kind = node_of(target), kind_of(target)
    machine, names = view.parts.get(f"node/{node}"), {"pod": f"{STATIC_PODS[kind]}-{node}", "node": node}
    if machine is None:
        yield fails(tr("Its machine {node} no longer exists", node=node), panel_of(target))
    elif not machine.runs:
        text = tr("Its machine {node} is {state}", node=node, state=term(machine.state))
        yield fails(text, machine.target, trc("a proof", "its state"))
        yield from last_fault(view, machine.target)
    elif view.is_past:
        yield fails(tr("The static Pod {pod} on {node} is not serving", **names), machine.target)
    elif _is_moved(view, node, kind):
        yield fails(tr("The manifest of the static Pod {pod} was moved away on {node}", **names), machine.target)
        yield from last_fault(view, target)
    else:
        yield from _container(view, target, names["pod"])


def failing_api_servers(view: View) -> list[str]:
    """Return the API servers that run, if each has lost its etcd member or has a certificate that clients reject."""
    running = [part.target for part in view.parts.values() if part.kind == APISERVER and part.runs]
    if view.is_past or not node_holding(view, APISERVER):
        return []
    return running if all(_fails_requests(view, target) for target in running) else []


def _fails_requests(view: View, target: str) -> bool:
    settings = _settings(view, target)
    return CLIENT_ERROR in settings or settings.get(ETCD_MEMBER) == ""


def _settings(view: View, target: str) -> Mapping[str, Any]:
    """Return what the process of a static Pod has declared about itself."""
    servers = view.disk(node_of(target)).note(Servers)
    server = servers.by_kind.get(kind_of(target)) if servers else None
    return server.settings if server else {}


def _request_failure(view: View, target: str) -> tuple[str, str] | None:
    """Return why the requests to an API server that runs fail, and what ends that."""
    node, settings = node_of(target), _settings(view, target)
    if settings.get(CLIENT_ERROR) == UNAUTHORIZED:
        return (
            tr("The API server on {node} is running, but does not trust the CA of its clients", node=node),
            tr("requests work again once its --client-ca-file has the cluster's CA"),
        )
    if error := settings.get(CLIENT_ERROR):
        is_expired = CURRENT_TIME in error
        text = EXPIRED if is_expired else REJECTED
        advice = RENEW if is_expired else REPLACE
        return tr(text, node=node, error=error), tr(advice, node=node)
    if settings.get(ETCD_MEMBER) == "":
        return (
            tr("The API server on {node} is running, but has no connection to etcd", node=node),
            tr("requests work again once it reaches a member in its --etcd-servers"),
        )
    return None


def remedy(view: View, target: str) -> Next:
    """Return what brings a stopped component back."""
    node = node_of(target)
    machine = view.parts.get(f"node/{node}")
    if machine is None or not machine.runs:
        return Next(tr("the kubelet starts the static Pod once {node} runs again", node=node), None, f"node/{node}")
    if not view.is_past and _is_moved(view, node, kind_of(target)):
        return Next(
            tr("the kubelet starts the static Pod once you select “Restart” or move the manifest back"),
            None,
            panel_of(target),
        )
    if not view.is_past and (failure := _request_failure(view, target)):
        return Next(failure[1], None, machine.target)
    if not view.is_past and _is_starting(view, target):
        return Next(tr("the kubelet on {node} is starting its static Pod", node=node), None, machine.target)
    text = tr("it runs again once its static Pod works; to investigate, run ssh {node} and crictl ps -a", node=node)
    return Next(text, None, machine.target)


def liveness_restart(view: View, target: str) -> Next | None:
    """Return what ends the pause of a static Pod's process, or None if no kubelet can restart it."""
    node = node_holding(view, target) if kind_of(target) in STATIC_PODS else ""
    needed = [view.parts.get(f"{kind}/{node}") for kind in ("node", "kubelet", "runtime")]
    if not all(part and part.runs for part in needed):
        return None
    text = tr("unless you resume it, the kubelet restarts it once its liveness probe has failed often enough")
    return Next(text, None, panel_of(target))


def _is_moved(view: View, node: str, kind: str) -> bool:
    servers = view.disk(node).note(Servers)
    return servers is not None and kind in servers.moved


def _is_starting(view: View, target: str) -> bool:
    """Return whether the kubelet has just begun to run a new or changed manifest, as during an upgrade."""
    node = node_of(target)
    disk, pod = view.disk(node), f"{STATIC_PODS[kind_of(target)]}-{node}"
    sandboxes = disk.sandboxes.of_pod(f"kube-system/{pod}")
    is_new = any(each.stopped_at is None and view.now - each.created_at < STARTING_SECONDS for each in sandboxes)
    can_start = all(view.parts[f"{kind}/{node}"].runs for kind in ("kubelet", "runtime"))
    has_exited = any(each.state(view.now) is State.EXITED for each in disk.containers.of_pod(f"kube-system/{pod}"))
    return is_new and can_start and not has_exited


def _container(view: View, target: str, pod: str) -> Iterator[Clause]:
    node = node_of(target)
    disk, address = view.disk(node), f"node/{node}"
    container = _newest(disk, pod)
    if container is not None and container.state(view.now) is State.RUNNING:
        text = tr("The container of the static Pod {pod} is running, but is not serving", pod=pod)
        failure = _request_failure(view, target)
        yield fails(failure[0] if failure else text, address)
        yield from last_line(view, disk, container)
        return
    if container is not None and container.code is not None:
        text = tr("The container of the static Pod {pod} exited with code {code}", pod=pod, code=container.code)
        yield fails(text, address)
        yield from last_line(view, disk, container)
    else:
        yield fails(tr("No container of the static Pod {pod} is running on {node}", pod=pod, node=node), address)
    for part in (view.parts[f"{kind}/{node}"] for kind in ("kubelet", "runtime")):
        if not part.runs:
            text = tr("Nothing can start it, because {name} is {state}", name=name_of(part), state=term(part.state))
            yield fails(text, panel_of(part.target), trc("a proof", "its state"))


def _newest(disk: Disk, pod: str) -> Container | None:
    return max(disk.containers.of_pod(f"kube-system/{pod}"), key=lambda each: each.created_at, default=None)
