"""Reading a pod: what it takes, and its class of service."""

from decimal import Decimal
from typing import Any

import pytest

from core.lib.kube import pods

pytestmark = pytest.mark.quick


def container(
    requests: dict[str, str] | None = None, limits: dict[str, str] | None = None, **more: Any
) -> dict[str, Any]:
    return {"name": "c", "resources": {"requests": requests or {}, "limits": limits or {}}, **more}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"containers": [container({"cpu": "1"}), container({"cpu": "500m"})]}, "1.5"),
        (
            {
                "containers": [container({"cpu": "1"})],
                "initContainers": [container({"cpu": "3"}), container({"cpu": "2"})],
            },
            "3",
        ),
        (
            {
                "containers": [container({"cpu": "1"})],
                "initContainers": [container({"cpu": "1"}, restartPolicy="Always")],
            },
            "2",
        ),
        (
            {
                "containers": [container({"cpu": "1"})],
                "initContainers": [container({"cpu": "1"}, restartPolicy="Always"), container({"cpu": "4"})],
            },
            "5",
        ),
        ({"containers": [container({"cpu": "1"})], "overhead": {"cpu": "250m"}}, "1.25"),
    ],
    ids=["sum", "largest init", "sidecar", "init beside sidecar", "overhead"],
)
def test_a_pod_takes(spec: dict[str, Any], expected: str) -> None:
    assert pods.resources_of(spec)["cpu"] == Decimal(expected)


BOTH = {"cpu": "1", "memory": "1Gi"}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"containers": [container()]}, "BestEffort"),
        ({"containers": [container(BOTH, BOTH)]}, "Guaranteed"),
        ({"containers": [container(BOTH, {"cpu": "1000m", "memory": "1024Mi"})]}, "Guaranteed"),
        ({"containers": [{"name": "c", "resources": {"limits": BOTH}}]}, "Guaranteed"),
        ({"containers": [container(BOTH, BOTH), container()]}, "Burstable"),
        ({"containers": [container({"cpu": "1"})]}, "Burstable"),
        ({"containers": [container({"cpu": "0"})]}, "Burstable"),
    ],
)
def test_class_of_service(spec: dict[str, Any], expected: str) -> None:
    assert pods.qos_class(spec) == expected


def test_what_is_said_for_the_pod_as_a_whole_counts_instead() -> None:
    spec = {"containers": [container({"cpu": "1", "memory": "1Gi"})], "resources": {"requests": {"cpu": "3"}}}
    assert pods.resources_of(spec) == {"cpu": 3, "memory": 1024**3}


def test_overhead_raises_only_limits_that_are_there() -> None:
    spec = {"containers": [container(limits={"cpu": "1"})], "overhead": {"cpu": "1", "memory": "1Gi"}}
    assert pods.resources_of(spec, "limits") == {"cpu": 2}


def test_a_pod_that_ended_holds_nothing() -> None:
    pod = {"spec": {"containers": [container({"cpu": "1500m", "memory": "1Ki"})]}, "status": {"phase": "Running"}}
    assert pods.requests_of(pod) == {"cpu": 1500, "memory": 1024}
    assert pods.held_by(pod) == {"cpu": Decimal("1.5"), "memory": 1024}
    assert pods.held_by(pod | {"status": {"phase": "Failed"}}) == {}


def test_lasting_containers_are_sidecars_first_with_their_states() -> None:
    web, setup, proxy = {"name": "web"}, {"name": "setup"}, {"name": "proxy", "restartPolicy": "Always"}
    state = {"name": "proxy", "ready": True}
    pod = {
        "spec": {"containers": [web], "initContainers": [setup, proxy]},
        "status": {"initContainerStatuses": [state]},
    }
    assert pods.lasting_containers(pod) == [(proxy, state), (web, {})]


def test_ports_of_the_node_are_those_asked_for() -> None:
    ports = [{"containerPort": 1}, {"hostPort": 80}, {"hostPort": 53, "protocol": "UDP", "hostIP": "10.0.0.1"}]
    spec = {"containers": [{"name": "c", "ports": ports}]}
    assert pods.host_ports(spec) == [("0.0.0.0", "TCP", 80), ("10.0.0.1", "UDP", 53)]


@pytest.mark.parametrize(
    ("resource", "expected"),
    [("cpu", False), ("example.com/gpu", True), ("kubernetes.io/x", False), ("requests.example.com/gpu", False)],
)
def test_extended_resources_have_a_domain_of_their_own(resource: str, expected: bool) -> None:
    assert pods.is_extended(resource) is expected
