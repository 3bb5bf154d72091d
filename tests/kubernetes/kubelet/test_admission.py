"""Whether a pod fits on its node: what it asks for, what others hold, ports, labels, taints."""

import pytest

from core.kubernetes.kubelet.admission import AdmittedPods, Rejection, admit, pod_requests
from core.lib.kube.objects import Obj
from core.lib.kube.pods import requests_of
from tests.support.kubernetes.kubelet.admission import pod

pytestmark = pytest.mark.quick

ROOM = {"cpu": "4", "memory": "8Gi", "pods": "3"}


def asks(cpu: str, limit: str | None = None, **more) -> dict:
    limits = {"limits": {"cpu": limit, "memory": "1Gi"}} if limit else {}
    return {"name": "c", "resources": {"requests": {"cpu": cpu, "memory": "1Gi"}, **limits}, **more}


def test_largest_init_container_counts_when_it_asks_for_more() -> None:
    assert requests_of(pod(asks("1"), asks("1"), inits=(asks("3"),)))["cpu"] == 3000


def test_sidecar_counts_with_the_containers_and_beside_later_init_containers() -> None:
    sidecar = asks("500m", restartPolicy="Always")
    assert requests_of(pod(asks("1"), inits=(sidecar,)))["cpu"] == 1500
    assert requests_of(pod(asks("1"), inits=(sidecar, asks("2"))))["cpu"] == 2500


def test_what_is_held_counts_until_it_is_released() -> None:
    held = AdmittedPods()
    big = pod(asks("3"))
    assert refusal(big, None, held) is None
    held.take(big, pod_requests(big))
    rejection = refusal(pod(asks("2")), None, held)
    assert rejection
    assert rejection.reason == "OutOfcpu"
    held.release("u")
    assert refusal(pod(asks("2")), None, held) is None


def test_taint_that_is_not_tolerated_keeps_a_pod_off() -> None:
    taints = [{"key": "k", "value": "v", "effect": "NoExecute"}]
    node = {"metadata": {"labels": {}}, "spec": {"taints": taints}}
    rejection = refusal(pod(asks("1")), node)
    assert rejection
    assert rejection.reason == "TaintToleration"
    assert refusal(pod(asks("1"), tolerations=[{"operator": "Exists"}]), node) is None


def refusal(wanted: Obj, on: Obj | None = None, held: AdmittedPods | None = None) -> Rejection | None:
    return admit(wanted, pod_requests(wanted), on, ROOM, held or AdmittedPods())


def node(*, labels: dict[str, str] | None = None, taints: list[Obj] | None = None, **allocatable: str) -> Obj:
    return {
        "metadata": {"labels": labels or {}},
        "spec": {"taints": taints or []},
        "status": {"allocatable": allocatable},
    }


def port(number: int, **more: object) -> Obj:
    return {"name": "c", "ports": [{"containerPort": 80, "hostPort": number, **more}]}


@pytest.mark.parametrize(
    ("wanted", "on", "reason"),
    [
        pytest.param(pod(asks("4")), node(), "", id="all-of-it"),
        pytest.param(pod(asks("4100m")), node(), "OutOfcpu", id="more-cpu-than-there-is"),
        pytest.param(pod(nodeSelector={"disk": "ssd"}), node(), "NodeAffinity", id="another-label"),
        pytest.param(pod(nodeSelector={"disk": "ssd"}), node(labels={"disk": "ssd"}), "", id="the-right-label"),
        pytest.param(pod(port(8080)), node(), "NodePorts", id="a-port-that-is-taken"),
        pytest.param(pod(port(8080, protocol="UDP")), node(), "", id="the-same-port-of-another-protocol"),
        pytest.param(pod(port(8080, hostIP="10.0.0.1")), node(), "NodePorts", id="taken-on-every-address"),
        pytest.param(pod(port(8081)), node(), "", id="a-free-port"),
    ],
)
def test_who_is_admitted_beside_a_pod_with_a_host_port(wanted: Obj, on: Obj, reason: str) -> None:
    held, first = AdmittedPods(), pod(port(8080))
    first["metadata"] = {**first["metadata"], "name": "first", "uid": "first"}
    held.take(first, pod_requests(first))
    rejection = refusal(wanted, on, held)
    assert (rejection.reason if rejection else "") == reason


def test_a_full_node_takes_no_more_pods() -> None:
    held = AdmittedPods()
    for number in range(3):
        each = pod()
        each["metadata"] = {**each["metadata"], "name": f"p{number}", "uid": f"u{number}"}
        held.take(each, pod_requests(each))
    rejection = refusal(pod(), None, held)
    assert rejection
    assert rejection.message == "Node didn't have enough resource: pods, requested: 1, used: 3, capacity: 3"


def test_a_namesake_frees_what_its_forerunner_held() -> None:
    held = AdmittedPods()
    big = pod(asks("3"))
    held.take(big, pod_requests(big))
    held.release_others("default/p", "u")
    assert held.used["cpu"] == 3000
    held.release_others("default/p", "another")
    assert held.used["cpu"] == 0
