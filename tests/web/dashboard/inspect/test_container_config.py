"""The container panel and `crictl inspect` show what a command in the container sees, whatever has changed since."""

import json

import pytest

from core.kubernetes.kubelet.eviction.oom import oom_score_adjust
from core.simulator.engine.history import forks
from core.web.common.access.rights import Permission
from core.web.dashboard.inspect.container import facts
from core.web.dashboard.inspect.container.panel import container
from core.web.dashboard.inspect.panel_access import as_seen
from tests.support.linux.programs.node.shell import on_node
from tests.support.upgrade.clusters import FIXTURES, resume
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

SOURCES = {
    "envFrom": [{"configMapRef": {"name": "mode"}}, {"secretRef": {"name": "keys"}}],
    "env": [
        {"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "keys", "key": "PASSWORD"}}},
        {"name": "URL", "value": "db://$(PASSWORD)@db"},
        {"name": "TIER", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['tier']"}}},
    ],
}
SLEEPER = {"image": "busybox", "command": ["sh", "-c", "sleep 9999; echo $(KEY)"], **SOURCES}


@played_once
def started(name):
    world = World(name, members=1, workers=1)
    world.create("configmaps", {"metadata": {"name": "mode", "namespace": "default"}, "data": {"MODE": "old"}})
    world.create(
        "secrets", {"metadata": {"name": "keys", "namespace": "default"}, "stringData": {"PASSWORD": "hunter2"}}
    )
    redis = {
        "name": "redis",
        "image": "redis:7",
        "resources": {"requests": {"memory": "64Mi"}, "limits": {"memory": "128Mi", "cpu": "500m"}},
        "volumeMounts": [{"name": "data", "mountPath": "/cache/", "subPathExpr": "$(KEY)", "readOnly": True}],
        **SOURCES,
    }
    sidecar = {"name": "sidecar", "restartPolicy": "Always", "securityContext": {"runAsUser": 7}, **SLEEPER}
    spec = {
        "hostNetwork": True,
        "securityContext": {"fsGroup": 9},
        "initContainers": [sidecar],
        "containers": [redis],
        "volumes": [{"name": "data", "hostPath": {"path": "/srv/data", "type": "DirectoryOrCreate"}}],
    }
    world.create("pods", {"metadata": {"name": "db", "namespace": "default", "labels": {"tier": "a"}}, "spec": spec})
    world.run(30)
    pod = world.get("pods", "default", "db")
    debugger = {"name": "debugger", "workingDir": "/tmp", **SLEEPER}
    pod = pod | {"spec": pod["spec"] | {"ephemeralContainers": [debugger]}}
    world.api("update", "pods", "default", "db", pod, subresource="ephemeralcontainers")
    world.run(10)
    return world


@pytest.fixture
def world():
    world = started("demo")
    world.patch("configmaps", "default", "mode", {"data": {"MODE": "new"}})
    world.patch("secrets", "default", "keys", {"data": {"PASSWORD": None}, "stringData": {"OTHER": "x"}})
    world.patch("pods", "default", "db", {"metadata": {"labels": {"tier": "b"}}})
    world.run(5)
    return world


def assert_views_agree(world, pod, name):
    shown = facts.read(moment_of(world), "default", pod, name)
    config, process = shown.inside.config, shown.inside.config["process"]

    def crictl(line):
        output, status = on_node(world, shown.node, f"crictl {line}")
        assert status == 0, output
        return output.strip("\n")

    def run(command):
        return crictl(f"exec {shown.id} {command}")

    assert sorted(run("env").split("\n")) == sorted(process["env"])
    assert run("pwd") == process["cwd"]
    assert run("hostname") == config["hostname"]
    assert run("id -u") == str(process["user"]["uid"])
    assert run("id -g") == str(process["user"]["gid"])
    assert sorted(map(int, run("id -G").split())) == process["user"]["additionalGids"]
    for file, value in shown.inside.limits.items():
        assert run(f"cat /sys/fs/cgroup/{file}") == value
    mounted = {row[1]: row[3][:2] for row in map(str.split, run("cat /proc/mounts").split("\n"))}
    binds = {
        mount["destination"].replace("/var/run/", "/run/"): mount["options"][-1]
        for mount in config["mounts"]
        if mount["type"] == "bind"
    }
    mounted = {path.replace("/var/run/", "/run/"): mode for path, mode in mounted.items()}
    assert binds == {path: mode for path, mode in mounted.items() if path not in ("/", "/proc", "/sys/fs/cgroup")}
    inspected = json.loads(crictl(f"inspect {shown.id}"))["info"]["runtimeSpec"]
    assert inspected["hostname"] == config["hostname"]
    assert inspected["process"] == {field: process[field] for field in ("user", "args", "env", "cwd")}
    return process


@pytest.mark.parametrize(("name", "cwd"), [("redis", "/data"), ("sidecar", "/"), ("debugger", "/tmp")])
def test_the_views_agree_after_the_sources_have_changed(world, name, cwd):
    process = assert_views_agree(world, "db", name)
    assert {"MODE=old", "KEY=hunter2", "TIER=a"} <= set(process["env"])
    assert process["cwd"] == cwd


@pytest.mark.soak
def test_the_command_is_that_of_the_first_process(world):
    shown = facts.read(moment_of(world), "default", "db", "sidecar")
    output, _ = on_node(world, shown.node, f"crictl exec {shown.id} cat /proc/1/cmdline")
    assert output.split("\0")[:-1] == shown.inside.config["process"]["args"]


@pytest.mark.soak
def test_a_container_that_restarts_with_a_new_image_gets_the_new_values(world):
    world.patch("secrets", "default", "keys", {"stringData": {"PASSWORD": "changed"}})
    pod = world.get("pods", "default", "db")
    containers = [pod["spec"]["containers"][0] | {"image": "nginx:1.27"}]
    world.patch("pods", "default", "db", {"spec": {"containers": containers}})
    assert facts.read(moment_of(world), "default", "db", "redis").inside.config["process"]["cwd"] == "/data"
    world.run(60)
    process = assert_views_agree(world, "db", "redis")
    assert {"MODE=new", "KEY=changed", "TIER=b"} <= set(process["env"])
    assert "nginx" in process["args"]


def test_the_views_agree_for_a_container_of_an_earlier_release():
    with (FIXTURES / "6d0b96d3-rich.cvz").open("rb") as file:
        forks.unpack(file)
    world = resume("rich")
    world.run(1)
    assert assert_views_agree(world, "shared", "reader")["oomScoreAdj"] == 1000


@pytest.mark.parametrize("name", ["redis", "sidecar", "debugger"])
def test_a_viewer_sees_no_value_of_a_secret_even_after_its_key_was_removed(world, name):
    view = moment_of(world)
    assert "hunter2" in repr(container(view, f"default/db/{name}"))
    panel = container(as_seen(view, frozenset({Permission.LOOK})), f"default/db/{name}")
    assert "hunter2" not in repr((panel.rows, panel.figures, panel.why, panel.facts.inside.config))
    assert {"KEY=*******", "TIER=a"} <= set(panel.facts.inside.config["process"]["env"])


@pytest.mark.parametrize(
    ("own", "main", "spec", "expected"),
    [
        ({}, "8Gi", {}, 999),
        ({"resources": {"requests": {"memory": "8Gi"}}}, "1Gi", {}, 3),
        ({"restartPolicy": "Always"}, "2Gi", {}, 750),
        ({}, "2Gi", {"priorityClassName": "system-node-critical"}, -997),
    ],
)
def test_the_oom_score_adjustment_is_the_kubelets(own, main, spec, expected):
    containers = [{"name": "main", "resources": {"requests": {"memory": main}}}]
    pod = {"spec": {"initContainers": [{"name": "c", **own}], "containers": containers, **spec}}
    assert oom_score_adjust(pod, "c", 8 << 30) == expected
