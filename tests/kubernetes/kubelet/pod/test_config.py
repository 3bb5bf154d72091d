"""What a container is asked for with, and why it is refused."""

import pytest

from core.kubernetes.kubelet.pod.config import container_config
from core.kubernetes.kubelet.pod.validation import Refused
from core.kubernetes.runtime.records import Config
from tests.support.kubernetes.kubelet.pod.looks import look, pod, sandbox

pytestmark = pytest.mark.quick

CONFIG_MAP = {"volumes": [{"name": "v", "configMap": {"name": "m"}}, {"name": "e", "emptyDir": {}}]}


def asked(**more: object) -> Config:
    seen = look(pod(**more), sandbox=sandbox())
    return container_config(seen, seen.container("c"))


def test_config_has_the_hostname_directory_and_mounts() -> None:
    mounts = [{"name": "e", "mountPath": "/scratch/"}]
    found = asked(volumeMounts=mounts, workingDir="/srv/", spec=CONFIG_MAP | {"hostname": "db-0"})
    assert (found.hostname, found.cwd) == ("db-0", "/srv")
    assert ("/scratch", False) in [(mount.path, mount.read_only) for mount in found.volume_mounts]


def test_all_variables_are_kept_and_expanded_in_the_command() -> None:
    variables = [{"name": "A", "value": "1"}, {"name": "B", "value": "$(A)2"}]
    found = asked(image="busybox", command=["echo", "$(B)"], env=variables)
    assert (found.env, found.command) == ({"A": "1", "B": "12"}, ("echo", "12"))


def test_ports_are_the_declared_tcp_ports_and_the_probed_ones_that_options_could_open() -> None:
    ports = [{"containerPort": 80}, {"containerPort": 53, "protocol": "UDP"}]
    probe = {"httpGet": {"port": 9090}}
    assert asked(ports=ports, livenessProbe=probe).ports == (80,)
    assert asked(ports=ports, livenessProbe=probe, args=["--metrics"]).ports == (80, 9090)


@pytest.mark.parametrize(
    ("more", "completes"),
    [
        ({"spec": {"restartPolicy": "Always"}}, False),
        ({"spec": {"restartPolicy": "Never"}}, True),
        ({"spec": {"restartPolicy": "OnFailure"}}, True),
    ],
    ids=["Always", "Never", "OnFailure"],
)
def test_an_end_is_expected_of_what_is_not_always_restarted(more: dict, completes: bool) -> None:
    assert asked(**more).completes is completes


@pytest.mark.parametrize(
    ("more", "reason", "message"),
    [
        pytest.param(
            {"securityContext": {"runAsNonRoot": True}},
            "CreateContainerConfigError",
            'container has runAsNonRoot and image will run as root (pod: "web_default(uid-1)", container: c)',
            id="root-by-its-image",
        ),
        pytest.param(
            {"spec": {"securityContext": {"runAsNonRoot": True, "runAsUser": 0}}},
            "CreateContainerConfigError",
            'container\'s runAsUser breaks non-root policy (pod: "web_default(uid-1)", container: c)',
            id="root-by-its-pod",
        ),
        pytest.param(
            {"securityContext": {"seccompProfile": {"type": "Localhost", "localhostProfile": "a.json"}}},
            "CreateContainerError",
            'failed to create containerd container: cannot load seccomp profile "/var/lib/kubelet/seccomp/a.json": '
            "open /var/lib/kubelet/seccomp/a.json: no such file or directory",
            id="seccomp",
        ),
        pytest.param(
            {"volumeMounts": [{"name": "e", "mountPath": "/e", "subPathExpr": "$(NO)"}], "spec": CONFIG_MAP},
            "CreateContainerConfigError",
            "missing value for NO",
            id="sub-path",
        ),
        pytest.param(
            {"envFrom": [{"secretRef": {"name": "s"}}]},
            "CreateContainerConfigError",
            'secret "s" not found',
            id="variables",
        ),
    ],
)
def test_a_refusal_says_why(more: dict, reason: str, message: str) -> None:
    with pytest.raises(Refused) as refused:
        asked(**more)
    assert (refused.value.reason, str(refused.value)) == (reason, message)
