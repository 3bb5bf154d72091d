"""A container as its node has it: what is simulated of it says so."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.kubernetes.kubelet.inspection import MountedVolume
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import Config
from core.web.dashboard.inspect.container import facts, words
from core.web.dashboard.inspect.container.facts import Container, Layer, Namespace
from core.web.dashboard.inspect.container.panel import container
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from tests.support.builders import make_pod
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.scene import NOW, scene
from tests.support.world import World

pytestmark = pytest.mark.quick

RUNNING = Container("app", "default/web", "worker-1", "ab12", "running", 0, "nginx", "nginx -g", age=75)
ENDED = replace(RUNNING, state="exited", age=9, ended=(137, "OOMKilled"))


@pytest.fixture
def moment() -> ClusterView:
    """With a pod whose container has run for a minute."""
    disk = Disk("worker-1")
    runtime = Runtime(disk, "instant", lambda *_: None)
    runtime.pull_image("nginx:1.27", NOW - 70)
    sandbox = runtime.run_pod_sandbox("default/web", "uid-default-web", "10.244.1.2", NOW - 70)
    made = runtime.create_container(sandbox, "app", Config("nginx:1.27"), NOW - 60)
    runtime.start_container(made, NOW - 60)
    runtime.tasks.kernel.run(NOW)
    runtime.tasks.flush()
    return scene(make_pod("web").on("worker-1").image("nginx:1.27").obj(), make_pod("late").obj(), disks=[disk])


STATES = {
    "running": (RUNNING, "It has been running for 1 min 15 s."),
    "created": (replace(RUNNING, state="created"), "It has been created, but its process has not started yet."),
    "killed": (ENDED, "Its process exited 9 s ago with code 137 (OOMKilled)."),
    "done": (replace(ENDED, ended=(0, "")), "Its process exited 9 s ago with code 0."),
}


@pytest.mark.parametrize(("found", "says"), STATES.values(), ids=STATES)
def test_container_says_what_it_is_and_does(found: Container, says: str) -> None:
    assert says in words.why(found).text
    assert not words.why(found).is_wrong


def test_what_a_disk_says_of_a_machine_that_is_off_is_said_to_be_that() -> None:
    off = Unavailability(FailurePoint.MACHINE, "the machine worker-1", "stopped", 9)
    why = words.why(replace(RUNNING, silence=off))
    assert why == (
        (
            "Is this information current? It may be out of date, because the machine worker-1 has been stopped "
            "for 9 s. The panel shows the last state stored on worker-1."
        ),
        True,
    )


def test_facts_are_those_of_the_disk(moment: ClusterView) -> None:
    found = facts.read(moment, "default", "web", "app")
    assert (found.state, found.ended, found.image) == ("running", None, "docker.io/library/nginx:1.27")
    assert 59 <= found.age <= 60
    assert found.command.startswith("/docker-entrypoint.sh nginx")
    assert {one.kind for one in found.namespaces if one.path} == {"network", "ipc", "uts"}


def test_what_ran_on_a_machine_that_is_off_uses_nothing(moment: ClusterView) -> None:
    assert facts.read(moment, "default", "web", "app").usage > (0, 0)
    status = scene(states={"node/worker-1": "stopped"}).status
    assert facts.read(replace(moment, status=status), "default", "web", "app").usage == (0, 0)


def test_what_is_made_up_is_called_simulated(moment: ClusterView) -> None:
    panel = container(moment, "default/web/app")
    assert panel.notes[0].startswith(
        "Simulated: no real program runs. The container's output, resource usage and layers are derived from "
        "its image and spec."
    )
    assert [bar.words for bar in panel.rows["bars"]] == [
        "0 requested, 1m used, out of 4",
        "0 requested, 9Mi used, out of 8Gi",
    ]


@pytest.mark.parametrize(
    ("subject", "says"),
    [
        ("default/web/x", "it has not been created yet, or the name is wrong"),
        ("default/late/app", "is not scheduled yet"),
        ("default/web", "'' of Pod"),
    ],
)
def test_what_its_node_does_not_have_is_not_there(moment: ClusterView, subject: str, says: str) -> None:
    with pytest.raises(NothingThere, match=says):
        container(moment, subject)


def test_layers_and_namespaces_in_words() -> None:
    assert [words.fetched(Layer("", 1, share)) for share in (1.0, 0.4)] == ["pulled", "40% pulled"]
    assert words.whose(Namespace("pid", "")) == "private to this container"
    assert words.whose(Namespace("network", "/proc/1/ns/net")) == "shared with the Pod, joined at /proc/1/ns/net"


@pytest.mark.parametrize(
    ("files", "says"),
    [
        (None, "contents unknown"),
        ({}, "empty"),
        ({"b": 23, "a": 1536}, "a 1.5 KiB, b 23 B"),
        ({f"{number:02}": 0 for number in range(14)}, ", 11 0 B, 2 more"),
        ({"all": 50 << 20}, "all 50 MiB"),
    ],
    ids=["unknown", "empty", "some", "many", "large"],
)
def test_what_lies_in_a_volume_is_listed(files: dict[str, int] | None, says: str) -> None:
    assert words.lying(MountedVolume("/data", "data", files)).endswith(says)


@pytest.mark.django_db
def test_a_server_that_reads_no_files_has_them_all_the_same() -> None:
    made = make_pod("web").on("worker-1").image("nginx:1.27").obj()
    made["spec"]["containers"][0]["volumeMounts"] = [{"name": "site", "mountPath": "/usr/share/nginx/html"}]
    made["spec"]["volumes"] = [{"name": "site", "configMap": {"name": "site"}}]
    site = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "site", "namespace": "default"}}
    world = World(members=1, workers=1)
    world.create("configmaps", site | {"data": {"index.html": "<h1>"}})
    world.create("pods", made)
    world.run(5)
    panel = container(moment_of(world), "default/web/app")
    assert ("/usr/share/nginx/html", "site", "index.html 4 B") in panel.rows["mounts"]
    (account,) = (files for path, _, files in panel.rows["mounts"] if path.endswith("/serviceaccount"))
    assert account.endswith("namespace 7 B, token")
