"""A container's variables: what they are gathered from, and what is said when something is missing."""

import pytest

from core.kubernetes.kubelet.environment import ConfigError, default_variables, expand, own_variables
from core.kubernetes.runtime.service_links import links_of, service_variables
from core.linux.network.pod_files import hostname_of
from tests.support.kubernetes.kubelet.admission import pod

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "expanded"),
    [("$(A)-$(B)", "1-$(B)"), ("$$(A)", "$(A)"), ("plain", "plain"), ("$A", "$A"), ("$(A)$(A)", "11")],
)
def test_expansion(text: str, expanded: str) -> None:
    assert expand(text, {"A": "1"}) == expanded


def environment(pod, container, find, ip=""):
    given = default_variables(hostname_of(pod), "")
    return {**given, **own_variables(pod, container, find, given, ip, "")}


def test_environment_is_gathered_in_order() -> None:
    objects = {
        ("configmaps", "cm"): {"data": {"level": "3"}},
        ("secrets", "s"): {"data": {"password": "c2VjcmV0"}},
    }
    container = {
        "name": "c",
        "resources": {"limits": {"memory": "64Mi"}},
        "envFrom": [{"configMapRef": {"name": "cm"}, "prefix": "X_"}],
        "env": [
            {"name": "P", "valueFrom": {"secretKeyRef": {"name": "s", "key": "password"}}},
            {"name": "Q", "value": "$(P)/$(X_level)"},
            {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}},
            {"name": "APP", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['app']"}}},
            {"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}},
            {"name": "M", "valueFrom": {"resourceFieldRef": {"resource": "limits.memory", "divisor": "1Mi"}}},
        ],
    }
    found = environment(pod(container, nodeName="n"), container, lambda *key: objects.get(key), ip="10.0.0.1")
    assert found == {
        "HOSTNAME": "p",
        "X_level": "3",
        "P": "secret",
        "Q": "secret/3",
        "NODE": "n",
        "APP": "x",
        "IP": "10.0.0.1",
        "M": "64",
    }


@pytest.mark.parametrize(
    ("reference", "message"),
    [
        ({"configMapKeyRef": {"name": "no", "key": "k"}}, 'configmap "no" not found'),
        ({"secretKeyRef": {"name": "s", "key": "k"}}, "couldn't find key k in Secret default/s"),
    ],
)
def test_missing_reference_is_an_error_unless_optional(reference: dict, message: str) -> None:
    objects = {("secrets", "s"): {"data": {}}}
    container = {"name": "c", "env": [{"name": "X", "valueFrom": reference}]}
    with pytest.raises(ConfigError) as failure:
        environment(pod(container), container, lambda *key: objects.get(key))
    assert str(failure.value) == message
    for source in reference.values():
        source["optional"] = True
    assert "X" not in environment(pod(container), container, lambda *key: objects.get(key))


def test_service_variables() -> None:
    service = {
        "metadata": {"name": "redis-master"},
        "spec": {"clusterIP": "10.0.0.11", "ports": [{"port": 6379, "name": "tcp"}]},
    }
    found = service_variables(links_of([service, {"metadata": {"name": "h"}, "spec": {"clusterIP": "None"}}]))
    assert found["REDIS_MASTER_SERVICE_HOST"] == "10.0.0.11"
    assert found["REDIS_MASTER_SERVICE_PORT_TCP"] == "6379"
    assert found["REDIS_MASTER_PORT_6379_TCP_ADDR"] == "10.0.0.11"
    assert found["REDIS_MASTER_PORT"] == "tcp://10.0.0.11:6379"


@pytest.mark.parametrize(
    ("reference", "spec", "value"),
    [
        ({"resource": "limits.cpu"}, {}, "4"),
        ({"resource": "limits.cpu", "divisor": "1m"}, {"nodeName": "small-1"}, "1000"),
        ({"resource": "limits.memory", "divisor": "1Mi"}, {}, "8092"),
        ({"resource": "limits.ephemeral-storage", "divisor": "1Gi"}, {}, "90"),
        ({"resource": "limits.hugepages-2Mi"}, {}, "0"),
        ({"resource": "requests.cpu"}, {}, "0"),
        ({"resource": "limits.cpu"}, {"resources": {"limits": {"cpu": "2"}}}, "2"),
        (
            {"resource": "limits.cpu", "containerName": "i"},
            {"initContainers": [{"name": "i", "resources": {"limits": {"cpu": "3"}}}]},
            "3",
        ),
    ],
)
def test_an_unset_limit_is_that_of_the_pod_or_of_the_node(reference: dict, spec: dict, value: str) -> None:
    container = {"name": "c", "env": [{"name": "X", "valueFrom": {"resourceFieldRef": reference}}]}
    assert environment(pod(container, **spec), container, lambda *key: None)["X"] == value
