"""Whoever opens a container sees all that its node has of it, and changes nothing."""

import pytest

from core.kubernetes.kubelet.inspection import Inspection, inspect
from core.lib.kube.objects import Obj
from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.kubernetes.runtime.boxes import Box

pytestmark = pytest.mark.quick

LIMITS = {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"cpu": "200m", "memory": "128Mi"}}


def pod(**container: object) -> Obj:
    made = make_pod(env=[{"name": "HERE", "value": "/tmp/x"}], resources=LIMITS, **container)
    made["metadata"]["uid"] = "uid"
    return made


def seen(box: Box, of: Obj, name: str = "c", now: float = 110.0) -> Inspection | None:
    return inspect(of, name, box.disk, box.runtime.volumes, now, lambda resource, name: None)


def test_a_container_is_shown_as_its_node_has_it() -> None:
    box = Box("classroom")
    image = box.runtime.pull_image("nginx:1.27", 100.0)
    made = box.start(env={"HERE": "/tmp/x"}, cpu_request=100, cpu_limit=200)
    box.disk.take_changes()
    found = seen(box, pod())
    assert found
    assert found.made == made
    assert found.layers == tuple((layer, 1.0) for layer in image.layers)
    assert found.limits["cpu.max"] == "20000 100000"
    assert "/kubepods-burstable-poduid.slice/" in found.cgroup
    names = {entry.partition("=")[0] for entry in found.config["process"]["env"]}
    assert {"PATH", "NGINX_VERSION", "HERE", "HOSTNAME"} <= names
    assert found.calls[-1].who == "containerd-shim-runc-v2"
    assert not box.disk.changed


def test_a_pull_is_shown_on_its_way() -> None:
    box = Box("classroom")
    box.runtime.pull_image("nginx:1.27", 100.0)
    box.create()
    found = seen(box, pod(), now=101.0)
    assert found
    assert 0 < sum(fetched for _, fetched in found.layers) < len(found.layers)


def test_variables_come_from_the_record_and_not_from_the_pod() -> None:
    box = Box()
    box.runtime.pull_image("nginx:1.27", 100.0)
    box.start()
    found = seen(box, pod(envFrom=[{"secretRef": {"name": "gone"}}]))
    assert found
    assert not any(entry.startswith("HERE=") for entry in found.config["process"]["env"])


def test_what_was_never_made_is_not_there() -> None:
    box = Box()
    assert seen(box, pod()) is None
    box.start()
    assert seen(box, pod()) is None, "its image is gone"
    assert seen(box, pod(), "another") is None
