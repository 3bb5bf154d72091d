"""Ages are right after every operation on a cluster's clock, and the page shows the timestamps that the API serves."""

from io import BytesIO

import pytest
import yaml

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.requests import PatchType
from core.lib.kube.times import parse_timestamp, timestamp
from core.models import Cluster
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.loop import control
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.verbs.table import perform
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.describers.common import time_text
from core.terminal.kubectl.manifest import editing
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.registry import PANELS
from tests.support.web.dashboard.demo import working_world
from tests.support.world import START

pytestmark = pytest.mark.django_db(transaction=True)

ADDRESS = "deployments.apps/default/web"
WEB = Target.at(ADDRESS)


@pytest.fixture
def world(wall_clock):
    """Its Deployment is 60 s old."""
    return working_world("lab", workers=1, members=1)


def kubectl(world, line: str) -> str:
    return "".join(filter(None, perform(Client.of(world.cluster), parse_command(line.split(), None))))


def test_a_client_computes_the_age_that_the_cluster_has_counted(world, wall_clock):
    def age(cluster: Cluster) -> float:
        return wall_clock.time - parse_timestamp(
            Client.of(cluster).ask("get", *place(WEB))["metadata"]["creationTimestamp"]
        )

    cluster = world.cluster
    assert age(cluster) == 60
    checkpoint, file = checkpoints.present(cluster), forks.pack(cluster)
    control.pause(cluster)
    wall_clock.time += 1000
    assert age(cluster) == 60
    control.step(cluster)
    stepped = cluster.clock_base - START
    assert age(cluster) == pytest.approx(stepped, abs=0.5)
    control.resume(cluster)
    control.set_speed(cluster, 60)
    wall_clock.time += 100
    assert age(cluster) == pytest.approx(stepped + 6000, abs=0.5)
    suspension.suspend(cluster)
    wall_clock.time += 1000
    assert age(cluster) == pytest.approx(stepped + 6000, abs=0.5)
    assert age(forks.fork(Cluster.read(cluster.pk), "fork")) == pytest.approx(stepped + 6000, abs=0.5)
    assert age(forks.unpack(BytesIO(file), "imported")) == 60
    forks.reset(Cluster.read(cluster.pk), checkpoint)
    assert age(cluster) == 60
    wall_clock.time += 5000  # No worker runs, as while the instance is stopped, so the clock waits at its limit.
    assert age(cluster) == Cluster.read(cluster.pk).clock_limit - START < 100


@pytest.mark.soak
def test_panels_and_terminal_show_the_timestamps_of_the_api(world, wall_clock):
    pod = world.all("pods", "default")[0]["metadata"]["name"]
    created = f'creationTimestamp: "{timestamp(wall_clock.time - 60)}"'
    assert created in kubectl(world, f"get pod {pod} -o yaml")
    assert time_text(timestamp(wall_clock.time - 60)) in kubectl(world, "describe deploy web")
    assert kubectl(world, "get deploy web").split()[-1] == "60s"
    first = kubectl(world, f"logs {pod} --timestamps --since-time={timestamp(wall_clock.time - 61)}").split()[0]
    assert 50 < wall_clock.time - parse_timestamp(first) <= 60
    (probe,) = kubectl(world, f"logs {pod} --since-time={timestamp(wall_clock.time - 1)}").splitlines()
    assert "kube-probe" in probe
    moment = ClusterView.of(world.cluster)
    for kind, subject in (("pod", f"default/{pod}"), ("service", "default/web"), ("object", ADDRESS)):
        assert timestamp(wall_clock.time - 60) in PANELS[kind](moment, subject).yaml
    assert created in PANELS["edit"](moment, ADDRESS).rows["text"]
    assert timestamp(wall_clock.time - 60) in PANELS["keys"](moment, "deployments/default/web").rows["value"]
    assert any(created in line.text for line in PANELS["versions"](moment, ADDRESS).facts.blamed)


@pytest.mark.soak
def test_a_watch_in_the_terminal_follows_the_clock(world, wall_clock):
    pieces = perform(Client.of(world.cluster), parse_command(["get", "service", "web", "-w"], None))
    assert next(pieces).split()[-1] == "60s"
    assert next(pieces) is None
    control.pause(world.cluster)
    wall_clock.time += 100
    world.patch("services", "default", "web", {"metadata": {"labels": {"a": "b"}}})
    assert next(pieces).split()[-1] == "60s"
    pieces.close()


def test_a_pause_while_the_editor_is_open_is_no_change_of_the_object(world, wall_clock):
    original = PANELS["edit"](ClusterView.of(world.cluster), ADDRESS).rows["text"]
    control.pause(world.cluster)
    wall_clock.time += 100
    world.api(
        "patch", WEB.row.name, *WEB[1:], {"status": {"replicas": 9}}, subresource="status", patch_type=PatchType.MERGE
    )
    edited = yaml.safe_load(original)
    edited["spec"]["minReadySeconds"] = 5
    saved = editing.save(Client.of(world.cluster), WEB, yaml.safe_dump(edited), original)
    assert [line.text for line in saved.lines if line.sign != " "] == ["  minReadySeconds: 5"]
