"""The report words each stage of a failure without figures, and none whose cause is hidden."""

from dataclasses import replace

import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.common import hooks
from core.web.dashboard.outlook import report_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.web.dashboard.scenes import clusters
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def stages(world: World, **changes: object) -> list[str]:
    with in_virtual_time(world):
        report = report_of(replace(ClusterView.of(world.cluster), **changes), may_work=True)
    return [stage["text"] for stage in report.get("stages", ())]


@pytest.mark.soak
def test_a_stage_keeps_its_text_while_time_passes():
    world = clusters.two_tiers()
    assert stages(world) == []
    first = stages(clusters.after(world, 3, "kill node/worker-2"))
    assert first == [
        "The machine worker-2 is stopped.",
        "Kubernetes still reports worker-2 as Ready.",
        "Requests to default/web fail.",
        "Requests to default/api fail.",
    ]
    assert stages(clusters.after(world, 12)) == first


@pytest.mark.soak
def test_a_second_incident_is_named():
    world = clusters.after(clusters.two_tiers(), 15, "kill node/worker-2", "kill etcd-1")
    assert [text for text in stages(world) if text.startswith("Another incident") and "etcd-1" in text]


def test_a_hidden_cause_has_no_stages(monkeypatch):
    world = clusters.after(clusters.two_tiers(), 3, "kill node/worker-2")
    assert stages(world)
    assert stages(world, hidden={"scheduler": ""}) == []
    monkeypatch.setattr(hooks, "withheld_incidents", lambda cluster, found: found)
    assert stages(world) == []


@pytest.mark.parametrize(("passed", "is_announced"), [(None, False), (1.0, True)])
def test_the_text_view_names_a_hidden_cause_only_after_the_pass(passed, is_announced):
    world, lab = clusters.after(clusters.two_tiers(), 3, "kill node/worker-2"), lab_named("why-three")
    number, step = next(each for each in enumerate(lab.steps) if each[1].hides_cause)
    record = {"began": {"time": 0.0, "revision": 0, "seq": 0}, "passed": passed}
    LabRun.objects.create(cluster=world.cluster, lab=lab.name, step=number, steps={step.id: record})
    with in_virtual_time(world):
        page = Client().get(f"/clusters/{world.cluster.name}/text/").text
    assert ("data-report" in page) == is_announced
    assert ("<strong>" in page.partition('id="outlook"')[2].partition("</p>")[0]) == is_announced
    assert ("Problems and their causes" in page) == is_announced
