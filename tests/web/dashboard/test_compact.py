"""Objects as the picture needs them."""

from typing import Any

import pytest

from core.analysis.readmodel.pod_states import dots_of, tone_of
from core.lib.kube.definitions import VERSION
from core.lib.kube.podsummary import summary
from core.simulator.faults import act
from core.web.dashboard.feed.compact import columns, compact
from tests.support.world import World

pytestmark = pytest.mark.quick


def pod(phase: str = "Running", *states: dict[str, Any], **meta: Any) -> dict[str, Any]:
    containers = [{"name": f"c{i}"} for i in range(max(1, len(states)))]
    statuses = [{"name": f"c{i}", **state} for i, state in enumerate(states)]
    return {
        "metadata": {"name": "p", "namespace": "default", **meta},
        "spec": {"containers": containers},
        "status": {"phase": phase, "containerStatuses": statuses},
    }


RUNNING = {"state": {"running": {}}, "ready": True}
WAITING = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}}
CREATING = {"state": {"waiting": {"reason": "ContainerCreating"}}}
FAILED = {"state": {"terminated": {"exitCode": 1, "reason": "Error"}}}
DONE = {"state": {"terminated": {"exitCode": 0, "reason": "Completed"}}}

WORDS = {
    "running": (pod("Running", RUNNING), "Running", "ok", "r"),
    "pending": (pod("Pending"), "Pending", "wait", "w"),
    "creating": (pod("Pending", CREATING), "ContainerCreating", "make", "w"),
    "crashing": (pod("Running", WAITING), "CrashLoopBackOff", "bad", "x"),
    "one of two failed": (pod("Running", RUNNING, FAILED), "Error", "bad", "rx"),
    "rejected": (pod() | {"status": {"phase": "Failed", "reason": "OutOfcpu"}}, "OutOfcpu", "bad", "w"),
    "done": (pod("Succeeded", DONE), "Completed", "done", "d"),
    "being deleted": (pod("Running", RUNNING, deletionTimestamp="2026-01-01T00:00:00Z"), "Terminating", "gone", "r"),
}


@pytest.mark.parametrize(("obj", "word", "tone", "dots"), WORDS.values(), ids=WORDS)
def test_pod_has_kubectls_word_and_a_tone(obj: Any, word: str, tone: str, dots: str) -> None:
    assert (summary(obj).word, tone_of(word), dots_of(obj)) == (word, tone, dots)


def test_requests_are_summed_over_containers() -> None:
    obj = pod("Running", RUNNING, RUNNING)
    for container in obj["spec"]["containers"]:
        container["resources"] = {"requests": {"cpu": "250m", "memory": "64Mi"}}
    state = compact("pods", obj)
    assert state is not None
    assert (state["cpu"], state["mem"]) == (500, 128 * 2**20)


def test_what_is_not_drawn_is_not_sent() -> None:
    assert compact("serviceaccounts", {"metadata": {"name": "s"}}) is None
    assert compact("configmaps", {"kind": "ConfigMap", "metadata": {"name": "kube-root-ca.crt"}}) is None
    assert compact("secrets", {"metadata": {"name": "s"}, "data": {"password": "c2VjcmV0"}}) == {"keys": 1}
    assert compact("leases.coordination.k8s.io", {"metadata": {"name": "l", "namespace": "kube-system"}}) is None


def test_rows_travel_as_columns() -> None:
    assert columns({"a": {"x": 1}, "b": {"x": 2}}) == {"key": ["a", "b"], "x": [1, 2]}
    assert columns({}) == {"key": []}


def test_slice_names_the_pods_behind_its_service() -> None:
    """So the picture can light them up; an endpoint that somebody wrote by hand has none."""
    endpoints = [
        {"addresses": ["10.244.1.2"], "targetRef": {"kind": "Pod", "name": "web-0"}},
        {"addresses": ["10.244.1.3"], "conditions": {"ready": False}, "targetRef": {"kind": "Pod", "name": "web-1"}},
        {"addresses": ["192.0.2.1"]},
    ]
    obj = {"metadata": {"labels": {"kubernetes.io/service-name": "web"}}, "endpoints": endpoints}
    expected = {
        "service": "web",
        "offers": [],
        "ready": 2,
        "total": 3,
        "pods": ["web-0", "web-1"],
        "unready": ["web-1"],
    }
    assert compact("endpointslices.discovery.k8s.io", obj) == expected


def test_pod_names_its_claims_and_configuration_and_marks_the_optional_ones() -> None:
    obj = pod()
    obj["spec"]["imagePullSecrets"] = [{"name": "registry"}]
    obj["spec"]["volumes"] = [
        {"name": "a", "persistentVolumeClaim": {"claimName": "data"}},
        {"name": "b", "secret": {"secretName": "tls", "optional": True}},
        {"name": "c", "projected": {"sources": [{"configMap": {"name": "kube-root-ca.crt"}}]}},
        {"name": "d", "configMap": {"name": "settings"}},
    ]
    obj["spec"]["containers"][0] |= {
        "envFrom": [{"configMapRef": {"name": "settings", "optional": True}}],
        "env": [{"name": "A", "value": "1"}, {"name": "B", "valueFrom": {"secretKeyRef": {"name": "db", "key": "k"}}}],
    }
    uses = ["persistentvolumeclaims/data", "secrets/tls?", "configmaps/settings", "secrets/db", "secrets/registry?"]
    assert (compact("pods", obj) or {})["uses"] == uses


@pytest.mark.parametrize(("kubelet", "shown"), [(VERSION, None), ("v1.38.0", "v1.38.0")])
def test_a_node_has_a_version_only_after_an_upgrade(kubelet: str, shown: str | None) -> None:
    node = {"metadata": {"name": "worker-1"}, "status": {"nodeInfo": {"kubeletVersion": kubelet}}}
    assert compact("nodes", node).get("version") == shown


@pytest.mark.django_db
def test_a_standby_takes_over_when_the_timer_of_the_lease_ends() -> None:
    world, leases = World(), "leases.coordination.k8s.io"

    def lease() -> Any:
        return compact(leases, world.get(leases, "kube-system", "kube-scheduler"))

    for verb in ("replicate", "kill"):
        act(world.cluster, verb, "scheduler", now=world.clock.now)
        world.run(5)
    world.run(lease()["renewed"] + lease()["duration"] - world.now - 0.5)
    assert lease()["leader"] == "scheduler"
    world.run(1)
    assert lease()["leader"] == "scheduler-2"
