"""A liveness probe has no effect if it names an undeclared port, or if its command cannot start."""

import pytest

from core.analysis.incidents.detection import failing
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.notices.table import notices_of
from core.web.dashboard.inspect.pod.facts import read
from tests.support.analysis.why.lookups import cluster, correct, corrections_of, deployment, staged
from tests.support.analysis.why.notices import noticed
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db


def probed(name: str, *command: str, image: str = "nginx:1.27") -> str:
    return deployment(name, image, livenessProbe={"exec": {"command": command}, "periodSeconds": 2})


@pytest.mark.quick
def test_a_liveness_probe_that_never_runs_gets_a_notice():
    world = World(members=1, workers=1)
    for name in ("http", "web"):
        container = {
            "name": "app",
            "image": "nginx:1.27",
            "ports": [{"name": "http", "containerPort": 80}],
            "livenessProbe": {"httpGet": {"port": name}, "periodSeconds": 2},
        }
        world.create("pods", {"metadata": {"name": name, "namespace": "default"}, "spec": {"containers": [container]}})
    world.run(30)
    view = view_of(world)
    [notice] = notices_of(view)
    assert notice.subject == "pod/default/web"
    assert "declares no port with the name web" in notice.clause.text
    assert [value for _, value in notice.clause.mismatch.correction.values] == ["http"]
    assert world.get("pods", "default", "web")["status"]["containerStatuses"][0]["restartCount"] == 0
    assert failing(view) == []


def test_a_liveness_probe_that_cannot_start_gets_a_notice_with_its_correction():
    world = staged(cluster(), probed("app", "exit", "0"), "k scale deploy app --replicas 2", seconds=15)
    view = view_of(world)
    [text] = noticed(view, "object/deployments.apps/default/app")
    assert text.startswith("The liveness probe of container app (command “exit 0”) never runs")
    assert '"exit": executable file not found' in text
    assert "livenessProbe.exec.command in Deployment app. exit is built into the shell" in text
    assert noticed(ClusterView.at(view.cluster, view.now)) == [text]
    [strip] = read(view, "default", world.all("pods", "default")[0]["metadata"]["name"]).probes
    assert "checks could not run, so the kubelet ignored them" in strip.description
    assert failing(view) == []
    correct(world, *corrections_of(notices_of(view)[0].clause))
    world.run(20)
    assert notices_of(view_of(world)) == ()


def test_the_notice_ends_once_the_command_exists():
    world = staged(cluster(), probed("app", "/tmp/check", "/tmp/ok"), seconds=15)
    assert len(notices_of(view_of(world))) == 1
    write = "printf '#!/bin/sh\\ntrue' > /tmp/check; chmod +x /tmp/check"
    staged(world, f'k exec deploy/app -- sh -c "{write}"', seconds=3)
    assert notices_of(view_of(world)) == ()


def test_a_command_that_a_stand_in_may_have_gets_no_notice():
    image = "ghcr.io/acme/api:1"
    world = staged(cluster(), probed("a", "check", image=image), probed("b", "check -q", image=image), seconds=15)
    assert [each.subject for each in notices_of(view_of(world))] == ["object/deployments.apps/default/b"]
