"""Kubelets, runtimes and proxies: what they do, and what follows when they do not."""

from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.journal.events import RuntimeCalled
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import Config, Rules
from core.web.dashboard.inspect.component import facts
from core.web.dashboard.inspect.component.panel import component
from tests.support.web.dashboard.scene import NOW, past, scene

pytestmark = pytest.mark.quick

CUT = [("node/worker-1", "apiserver")]
KUBELET, RUNTIME, PROXY = "kubelet/worker-1", "runtime/worker-1", "kube-proxy/worker-1"


def disk() -> Disk:
    """With one container of nginx, and iptables."""
    found = Disk("worker-1")
    runtime = Runtime(found, "instant", lambda *_: None)
    runtime.pull_image("nginx:1.27", NOW - 50)
    sandbox = runtime.run_pod_sandbox("default/web", "uid", "10.244.1.2", NOW - 50)
    runtime.create_container(sandbox, "nginx", Config("nginx:1.27"), NOW - 50)
    found.notes.put(Rules("*nat\n-A KUBE-SERVICES -j A\nCOMMIT", rules=1, services=1, boot=1, synced=NOW))
    return found


WELL = {
    KUBELET: (
        "What does it do? The kubelet watches the Pods assigned to its node and tells the container runtime "
        "to start and stop their containers."
    ),
    RUNTIME: "The container runtime pulls images and unpacks their layers.",
    PROXY: (
        "What does it do? kube-proxy watches Services and EndpointSlices and writes iptables rules that "
        "translate each Service's cluster IP to the IP of a Pod."
    ),
}


@pytest.mark.parametrize(("target", "says"), WELL.items())
def test_component_at_work_says_what_it_does(target: str, says: str) -> None:
    why = component(scene(), target).why
    assert says in why.text
    assert not why.is_wrong


WRONG: dict[str, tuple[str, dict[str, Any], str]] = {
    "kubelet stopped": (
        KUBELET,
        {"states": {KUBELET: "stopped"}},
        (
            "What is the impact? The process has been stopped for 1 min. The node sends no heartbeats and starts "
            "no containers. Running containers keep running."
        ),
    ),
    "runtime paused": (
        RUNTIME,
        {"states": {RUNTIME: "paused"}},
        (
            "What is the impact? The process has been paused for 1 min. The kubelet cannot start or stop "
            "containers. Running containers keep running, because their parent process is a shim."
        ),
    ),
    "proxy stopped": (
        PROXY,
        {"states": {PROXY: "stopped"}},
        "The existing iptables rules stay in place until the node reboots.",
    ),
    "machine off": (
        KUBELET,
        {"states": {"node/worker-1": "stopped"}},
        "Its machine, worker-1, has been stopped for 1 min.",
    ),
    "cut off": (
        KUBELET,
        {"cuts": CUT},
        (
            "The process is running, but the network link between worker-1 and the API server has been "
            "partitioned for 1 min."
        ),
    ),
}


@pytest.mark.parametrize(("target", "trouble", "says"), WRONG.values(), ids=WRONG)
def test_component_in_trouble_says_what_follows(target: str, trouble: dict[str, Any], says: str) -> None:
    why = component(scene(**trouble), target).why
    assert says in why.text
    assert why.is_wrong


def test_a_kube_proxy_of_the_first_mode_says_what_is_different() -> None:
    panel = component(scene(modes={PROXY: "userspace"}), PROXY)
    assert panel.notes[0].startswith(
        "Historical: kube-proxy on worker-1 runs in userspace mode, its original mode, which was removed in "
        "Kubernetes 1.26."
    )
    assert "Switch to iptables mode" in [act.text for act in panel.acts]
    assert "Switch to userspace mode" in [act.text for act in component(scene(), PROXY).acts]
    dead = component(scene(modes={PROXY: "userspace"}, states={PROXY: "stopped"}), PROXY)
    assert dead.why.text.endswith("The iptables rules still redirect to it, so no Service is reachable from this node.")


def test_runtime_needs_no_wire() -> None:
    assert not component(scene(cuts=CUT), RUNTIME).why.is_wrong


def test_what_is_simplified_of_a_kubelet_that_is_cut_off_is_said() -> None:
    (note,) = component(scene(cuts=CUT), KUBELET).notes
    assert note.startswith("Simplified: this kubelet does nothing until the network link is restored.")
    assert component(scene(), KUBELET).notes == ()


def test_nothing_can_be_done_to_what_is_off_with_its_machine() -> None:
    panel = component(scene(states={"node/worker-1": "paused"}), KUBELET)
    assert panel.acts == ()
    assert ("state", "machine paused") in panel.figures


def test_runtime_shows_what_its_disk_has() -> None:
    store = facts.read(scene(disks=[disk()]), RUNTIME).store
    assert store
    assert (store.images, store.sandboxes) == (("docker.io/library/nginx:1.27",), 1)
    assert [(row.name, row.pod, row.state) for row in store.containers] == [("nginx", "default/web", "created")]


def test_proxy_shows_the_rules_of_its_node() -> None:
    panel = component(scene(disks=[disk()]), PROXY)
    assert panel.facts.rules == ("*nat", "-A KUBE-SERVICES -j A", "COMMIT")
    assert ("rules", 1) in panel.figures
    assert facts.read(scene(), PROXY).rules == ()


def test_calls_of_a_runtime_are_those_of_its_node() -> None:
    journal = [
        past(RuntimeCalled("worker-1", "StartContainer", "default/web")),
        past(RuntimeCalled("worker-2", "X", "")),
    ]
    found = facts.read(scene(journal=journal), KUBELET).calls
    assert found is not None
    assert [call.event.call for call in found] == ["StartContainer"]
    assert facts.read(scene(journal=journal), PROXY).calls is None


@pytest.mark.parametrize("target", ["nonsense", "scheduler", "node/worker-1"])
def test_what_is_no_component_or_has_a_panel_of_its_own_is_not_opened_here(target: str) -> None:
    with pytest.raises(NothingThere):
        component(scene(), target)
