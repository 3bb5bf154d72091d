"""The diagram and the text view show the same undone work, in a cluster that really has it."""

import json

import pytest

from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.web.dashboard.application.status import Statuses
from core.web.dashboard.feed.gaps import gaps_part
from core.web.dashboard.inspect.text_view.desired_state import undone_work
from tests.support.analysis.gaps import WEB, change, delete_pod, inject, varied_world
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.drawn_gaps import drawn_gaps
from tests.support.web.dashboard.recorded_site import responses_of

pytestmark = pytest.mark.django_db


def broken(fault):
    world = varied_world()
    inject(world, fault)
    change(world, WEB, replicas=7)
    delete_pod(world, "web")
    world.run(5)
    return world


@pytest.mark.system
@pytest.mark.parametrize(
    ("fault", "region"),
    [
        ("kill controller-manager", "workloads"),
        in_soak("kill scheduler", "control-plane"),
        in_soak("kill kubelet/worker-1", "nodes"),
        in_soak("kill kube-proxy/worker-2", "nodes"),
    ],
)
def test_the_diagram_and_the_text_view_show_the_work_of_a_stopped_component(fault, region):
    world = broken(fault)
    responses = responses_of(world, "text/")
    [gaps] = drawn_gaps([json.loads(responses["/clusters/test/snapshot.json"])])
    held = [gap for gap in gaps if gap["held_by"]]
    assert {gap["region"] for gap in held} == {region}
    assert "written" in {gap["drawn"] for gap in held}
    assert [gap for gap in gaps if gap["drawn"] == "missing"] == []

    rows, _ = undone_work(moment_of(world))
    assert sorted((row.key, row.text) for row in rows) == sorted((gap["key"], gap["text"]) for gap in gaps)
    page = responses["/clusters/test/text/"].decode()
    assert all(gap["text"] in page and gap["held_by"]["text"] in page for gap in held)
    assert 'aria-label="Scale default/web up"' in page
    assert "Scale default/agent up" not in page


def test_the_application_view_marks_a_stale_endpoint():
    world = broken("kill controller-manager")
    service = world.get("services", "default", "web")
    assert Statuses(moment_of(world)).of("services", service) == ("1 stale", "bad")


def test_a_row_names_the_autoscaler_of_its_workload():
    world = varied_world()
    spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 3}
    metadata = {"name": "busy", "namespace": "default"}
    kind = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler"}
    world.create(AUTOSCALERS, kind | {"metadata": metadata, "spec": spec})
    rows = gaps_part(moment_of(world))["workloads"]
    assert {row["key"]: row["autoscaler"] for row in rows if "autoscaler" in row} == {"default/web": "busy"}
