"""An object that only waits, or that has a notice, can get a fix without being an incident."""

import pytest

from core.analysis.incidents.fixes import client
from core.analysis.incidents.fixes.client import can_have_fix, find_fix_for_inline
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.grouping import incidents
from core.lib.kube.objects import clone
from tests.support.analysis.incidents.fix_cases import claim, manifest, play, workload
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

WEB, CLAIM = "object/deployments.apps/default/web", "claim/default/data"
DISK = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/data"}}
VOLUME = manifest("v1", "PersistentVolume", "disk", spec=DISK)


@played_once
def cluster():
    return play(World(members=1, workers=1), 5)


def result_for(world, address):
    view = view_of(world)
    assert not incidents(view)
    assert can_have_fix(view, address)
    return find_fix_for_inline(view, address)


def propose(monkeypatch, world, **container):
    after = clone(before := world.get("deployments.apps", "default", "web"))
    after["spec"]["template"]["spec"]["containers"][0].update(container)
    monkeypatch.setattr(client, "propose_edit", lambda *_: Edit("deployments.apps", "default", "web", before, after))


def test_a_working_application_offers_no_fix():
    view = view_of(play(cluster(), workload("Deployment", "web"), 20))
    assert not can_have_fix(view, WEB)
    assert find_fix_for_inline(view, WEB)[:2] == (None, "There is nothing to fix here.")


@pytest.mark.soak
def test_a_progressing_pod_gets_the_fix_of_its_workload():
    world = play(cluster(), workload("Deployment", "web", readinessProbe={"httpGet": {"port": 81}}), 20)
    (pod,) = view_of(world).objects.all("pods", "default")
    fix = result_for(world, f"pod/default/{pod['metadata']['name']}").fix
    assert [each.title for each in fix.diff] == ["Change Deployment default/web"]
    assert fix.result.startswith("On a copy of the cluster, the wait ended within")


def test_a_slow_start_needs_no_fix(monkeypatch):
    probe = {"httpGet": {"port": 80}, "initialDelaySeconds": 200}
    world = play(cluster(), workload("Deployment", "web", readinessProbe=probe), 10)
    propose(monkeypatch, world, readinessProbe={"httpGet": {"port": 80}})
    result = result_for(world, WEB)
    assert result.fix is None
    assert result.reason.endswith("without any change.")


@pytest.mark.parametrize("address", [CLAIM, "volume/disk"])
def test_a_notice_is_fixed_if_it_is_gone(address):
    fix = result_for(play(cluster(), VOLUME, claim(None), 20), address).fix
    assert [each.title for each in fix.diff] == ["Recreate PersistentVolumeClaim default/data"]
    assert "the notice was gone" in fix.result


@pytest.mark.soak
@pytest.mark.parametrize(
    ("container", "reason"),
    [
        ({"env": [{"name": "A", "value": "b"}]}, "the notice remained"),
        ({"livenessProbe": None, "image": "nginx:1.277"}, "something else failed"),
    ],
    ids=["remains", "breaks the Pod"],
)
def test_an_edit_that_keeps_a_notice_or_breaks_something_is_no_fix(container, reason, monkeypatch):
    ports, probe = [{"name": "http", "containerPort": 80}], {"httpGet": {"port": "htpp"}}
    world = play(cluster(), workload("Deployment", "web", ports=ports, livenessProbe=probe), 20)
    propose(monkeypatch, world, **container)
    monkeypatch.setattr("core.analysis.incidents.fixes.search.propose_edit", lambda *_: None)
    result = result_for(world, WEB)
    assert result.fix is None
    assert reason in result.reason


def test_a_fix_that_only_moves_a_variable_shows_the_order():
    variables = [{"name": "URL", "value": "http://$(HOST)"}, {"name": "HOST", "value": "db"}]
    (diff,) = result_for(play(cluster(), workload("Deployment", "web", env=variables), 20), WEB).fix.diff
    assert diff.rows == (("spec.template.spec.containers[nginx].env", "URL, HOST", "HOST, URL"),)
