"""ConfigMaps, Secrets, tokens and fields of the pod as files: what containers find there, and when a change arrives."""

import pytest

from core.kubernetes.kubelet.pod.projected import files_in
from core.lib.kube.errors import ApiError
from core.models import Cluster, VolumeContent
from tests.support.kubernetes.kubelet.logs import printed
from tests.support.kubernetes.kubelet.pods import container, events, make_pod, messages, ready, sh
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

LOOP = "while true; do cat /etc/config/color; sleep 5; done"
MOUNT = {"name": "config", "mountPath": "/etc/config"}


def settings(color: str, **more: object) -> dict:
    meta = {"name": "settings", "namespace": "default"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {"color": f"{color}\n"}, **more}


def pod(script: str, *, name: str = "web", mount: dict = MOUNT, volume: dict | None = None, **spec: object) -> dict:
    volumes = [{"name": "config", **(volume or {"configMap": {"name": "settings"}})}]
    made = make_pod(name, image="busybox", command=sh(script), volumeMounts=[mount])
    made["spec"] |= {"volumes": volumes, **spec}
    return made


@pytest.fixture
def world() -> World:
    world = World(workers=1, members=1)
    world.run(1)
    world.create("configmaps", settings("blue"))
    return world


def test_a_script_reads_a_configmap_as_files(world: World) -> None:
    world.create("pods", pod("ls /etc/config; cat /etc/config/color; readlink /etc/config/color; sleep 600"))
    world.run(2)
    assert printed(world, container="c") == "color\nblue\n..data/color\n"
    assert not [text for text in messages(world) if "simulated" in text]


def test_a_change_arrives_with_the_next_sync_but_not_where_one_file_is_mounted(world: World) -> None:
    world.create("pods", pod(LOOP))
    part = MOUNT | {"mountPath": "/etc/config/color", "subPath": "color"}
    world.create("pods", pod(LOOP, name="part", mount=part))
    world.run(10)
    world.patch("configmaps", "default", "settings", {"data": {"color": "red\n"}})
    world.run(1)
    assert set(printed(world, container="c").split()) == {"blue"}
    world.run(100)
    assert printed(world, container="c").split()[-1] == "red"
    assert printed(world, container="c").split()[:3] == ["blue"] * 3, "what it printed before stays"
    assert set(printed(world, "part", "c").split()) == {"blue"}


def test_a_container_that_is_started_again_finds_the_newest(world: World) -> None:
    world.create("pods", pod("cat /etc/config/color; sleep 3; exit 1"))
    world.run(2)
    world.patch("configmaps", "default", "settings", {"data": {"color": "red\n"}})
    world.run(4)
    assert container(world)["restartCount"] == 1
    assert printed(world, container="c") == "red\n"


def test_what_is_immutable_is_never_written_anew(world: World) -> None:
    world.api("delete", "configmaps", "default", "settings")
    world.create("configmaps", settings("blue", immutable=True))
    world.create("pods", pod(LOOP))
    world.run(5)
    with pytest.raises(ApiError, match="immutable"):
        world.patch("configmaps", "default", "settings", {"data": {"color": "red\n"}})
    world.api("delete", "configmaps", "default", "settings")
    world.create("configmaps", settings("red"))
    world.run(100)
    assert set(printed(world, container="c").split()) == {"blue"}


def test_a_missing_one_keeps_the_pod_waiting_until_it_comes(world: World) -> None:
    world.create("pods", pod(LOOP, volume={"configMap": {"name": "later"}}))
    world.run(5)
    assert container(world)["state"] == {"waiting": {"reason": "ContainerCreating"}}
    assert 'MountVolume.SetUp failed for volume "config" : configmap "later" not found' in messages(world)
    late = settings("green")
    late["metadata"]["name"] = "later"
    world.create("configmaps", late)
    world.run(20)
    assert printed(world, container="c").startswith("green\n")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("mode", "context", "says"),
    [
        pytest.param(0o400, {"runAsUser": 1000, "runAsGroup": 1000}, "can't open", id="root-s-alone"),
        pytest.param(0o444, {"runAsUser": 1000, "runAsGroup": 1000}, "blue", id="everybody-s"),
        pytest.param(0o400, {"runAsUser": 1000, "fsGroup": 2000}, "blue", id="the-pod-s-group-s"),
        pytest.param(0o000, {}, "blue", id="root-reads-all"),
    ],
)
def test_the_mode_of_a_file_decides_who_reads_it(world: World, mode: int, context: dict, says: str) -> None:
    volume = {"configMap": {"name": "settings", "defaultMode": mode}}
    world.create("pods", pod("cat /etc/config/color; sleep 600", volume=volume, securityContext=context))
    world.run(2)
    assert says in printed(world, container="c") or "Permission denied" in printed(world, container="c")


@pytest.mark.parametrize(("mode", "outcome"), [(0o755, "run by web: 1\n"), (0o644, "exec: permission denied")])
def test_a_script_from_a_configmap_runs_if_it_may(world: World, mode: int, outcome: str) -> None:
    data = {"run.sh": '#!/bin/sh\necho "run by $ME: $1"\nsleep 600\n'}
    world.create("configmaps", settings("x") | {"metadata": {"name": "scripts", "namespace": "default"}, "data": data})
    made = pod("", volume={"configMap": {"name": "scripts", "defaultMode": mode}})
    made["spec"]["containers"][0] |= {"command": ["/etc/config/run.sh", "1"], "env": [{"name": "ME", "value": "web"}]}
    world.create("pods", made)
    world.run(2)
    if mode == 0o755:
        assert printed(world, container="c") == outcome
        assert ready(world)
    else:
        assert any('exec: "/etc/config/run.sh": permission denied' in text for text in messages(world))


def test_who_reads_its_token_has_one_that_the_api_server_knows(world: World) -> None:
    folder = "/var/run/secrets/kubernetes.io/serviceaccount"
    script = f"cat {folder}/namespace; echo; cat {folder}/token; sleep 600"
    made = pod(script)
    made["spec"]["volumes"][0] = {"name": made["spec"]["volumes"][0]["name"], "emptyDir": {}}
    world.create("pods", made)
    world.run(2)
    namespace, token = printed(world, container="c").split()
    assert namespace == "default"
    body = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": token}}
    told = world.api("create", "tokenreviews.authentication.k8s.io", body=body)["status"]
    assert told["user"]["username"] == "system:serviceaccount:default:default"
    assert told["user"]["extra"]["authentication.kubernetes.io/pod-name"] == ["web"]
    assert not VolumeContent.objects.exists()
    (record,) = world.host.disks["worker-1"].containers
    (name,) = (mount.name for mount in record.config.volume_mounts if mount.path == folder)
    later = [files_in(world.host.volumes.account_files(record, name, world.now + age)) for age in (2800, 3000)]
    assert [files["token"].data == token for files in later] == [True, False], "a new one comes before the old one ends"
    assert later[0]["ca.crt"].data.startswith("-----BEGIN CERTIFICATE-----")


def test_a_pod_that_reads_no_token_costs_no_signature_and_no_row(world: World) -> None:
    world.create("pods", make_pod("web"))
    world.run(5)
    assert ready(world)
    assert (Cluster.objects.get().signing_key, VolumeContent.objects.count()) == ("", 0)


def test_labels_of_the_pod_arrive_too(world: World) -> None:
    items = [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]
    made = pod("while true; do cat /etc/config/labels; echo; sleep 5; done", volume={"downwardAPI": {"items": items}})
    made["metadata"]["labels"] = {"app": "web"}
    world.create("pods", made)
    world.run(10)
    world.patch("pods", "default", "web", {"metadata": {"labels": {"tier": "front"}}})
    world.run(100)
    lines = printed(world, container="c").splitlines()
    assert (lines[0], lines[-2:]) == ('app="web"', ['app="web"', 'tier="front"'])


def test_nobody_else_is_told_of_a_configmap(world: World) -> None:
    """As in life a kubelet watches the objects that its pods refer to, one by one."""
    world.create("pods", pod(LOOP))
    world.run(5)
    workers = next(loop for loop in world.host.units.loops.values() if loop.name == "pod-workers")
    assert workers.sources == {("configmaps", "default/settings")}
    assert "FailedMount" not in events(world)
