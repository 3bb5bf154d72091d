"""With a fault planted in a reader, each view marks one object and shows the others."""

import json
from io import StringIO
from itertools import product

import pytest
from django.core.management import call_command
from django.db import OperationalError

from core.analysis.incidents import causes
from core.analysis.incidents.detection import failing
from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secret_filter import NOTICE, SecretFilter
from core.kubernetes.apiserver.tables import table
from core.kubernetes.scheduler.plugins.noderesources import NodeResourcesFit
from core.lib.confidential import MASK, values_in_object
from core.lib.kube import unreadable
from core.lib.kube.objects import controller_of, is_deleting
from core.lib.kube.pods import held_by, node_of, workload_of
from core.lib.kube.podsummary import summary
from core.lib.kube.secret_uses import secret_names
from core.linux.network.objects import SLICES
from core.simulator.engine.creation import demo
from core.web.dashboard.application.containers import pod_rows
from core.web.dashboard.feed import compact
from core.web.dashboard.feed.placeholders import placeholder
from core.web.dashboard.inspect.selection import select_panel
from core.web.dashboard.inspect.service import facts as service_facts
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from tests.support.analysis.why.outlook import get, in_virtual_time, web_cluster
from tests.support.builders import make_pod, make_service
from tests.support.planted_faults import errors, plant
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorder import Recorder
from tests.support.world import played_once

__all__ = ["plant"]
pytestmark = pytest.mark.django_db(transaction=True)

NOTICE_OF_POD = f"Pod default/odd: {unreadable.EXPLANATION}"


@played_once
def cluster():
    """`odd` and `typo` both fail to pull their image."""
    world = web_cluster()
    for name in ("odd", "typo"):
        world.create("pods", make_pod(name).image("nginx:nope").on("worker-1").obj())
    world.run(40)
    return world


def page(world, path):
    response = get(world, path)
    assert response.status_code == 200
    return response


def test_the_feed_marks_a_pod_live_and_in_the_past(plant, caplog):
    world = cluster()
    plant(held_by)
    for path in ("snapshot.json?compact", "snapshot.json?compact&at=50"):
        pods = page(world, path).json()["objects"]["pods"]
        marks = dict(zip(pods["key"], pods["unreadable"], strict=True))
        assert marks.pop("default/odd") == "Pod"
        assert list(marks.values()) == [None] * 4
    recorder = Recorder(world)
    world.patch("pods", "default", "odd", {"metadata": {"labels": {"a": "b"}}})
    recorder.run(1)
    states = [row[2] for each in recorder.batches for row in each["batch"]["objects"] if row[1] == "default/odd"]
    assert (states[0]["unreadable"], states[0]["node"]) == ("Pod", "worker-1")
    assert len(errors(caplog)) == 1


def test_a_placeholder_has_the_fields_of_the_compact_form():
    world = cluster()
    optional = {"revision", "zone", "addresses", "leader", "duration", "acquired"}
    for resource in compact.COMPACT:
        for obj in world.all(resource):
            assert (compact.compact(resource, obj) or {}).keys() - optional <= placeholder(resource, obj).keys()


def test_every_view_works_without_a_helper_that_all_of_them_call(plant, caplog):
    world = cluster()
    plant(summary)
    for path in ("application.json", "application.json?level=traffic"):
        document = page(world, path).json()
        statuses = {card["subject"]: card["status"] for card in document["cards"]}
        assert statuses["pod/default/odd"] == unreadable.STATUS
        assert statuses["pod/default/typo"] in ("ErrImagePull", "ImagePullBackOff")
        assert document["notes"] == [NOTICE_OF_POD]

    report = page(world, "outlook.json").json()
    assert report["unreadable"] == ["Pod default/odd"]
    assert [problem["subject"] for problem in report["problems"]] == ["pod/default/typo"]

    for path in ("text/", "find?q=failing", "inspect/node/worker-1"):
        text = page(world, path).text
        assert NOTICE_OF_POD in text
        assert "typo" in text

    lanes = {lane["name"]: lane["changes"][-1]["state"] for lane in page(world, "history.json").json()["lanes"]}
    assert lanes["odd"] == unreadable.MARK != lanes["typo"]

    with in_virtual_time(world):
        call_command("why", world.cluster.name, stdout=(output := StringIO()))
    assert NOTICE_OF_POD in output.getvalue()
    assert "nginx:nope" in output.getvalue()
    assert len(errors(caplog)) == 1


@pytest.mark.soak
@pytest.mark.parametrize("helper", [controller_of, is_deleting, node_of, workload_of], ids=lambda each: each.__name__)
def test_no_view_fails_with_a_basic_helper(plant, helper):
    world = cluster()
    plant(helper)
    for path in ("outlook.json", "application.json?level=traffic", "text/", "history.json"):
        assert "typo" in page(world, path).text
    with in_virtual_time(world):
        call_command("why", world.cluster.name, stdout=(output := StringIO()))
    assert "typo" in output.getvalue()


@pytest.mark.soak
@pytest.mark.parametrize("helper", [controller_of, is_deleting, node_of], ids=lambda each: each.__name__)
def test_a_replay_and_an_open_node_work_beside_an_unreadable_pod(plant, helper):
    world = cluster()
    plant(helper)
    for name, index in product(("odd", "typo"), range(2)):
        assert name in page(world, f"reconciliation.json?follow=pods/default/{name}&index={index}&snapshot=yes").text
    assert "typo" in page(world, "part?name=node/worker-1").text


def test_the_panel_of_an_unreadable_object_offers_its_yaml_and_deletion(plant, caplog):
    world = cluster()
    plant(summary)
    text = page(world, "inspect/pod/default/odd").text
    assert unreadable.EXPLANATION in text
    assert "nginx:nope" in text
    assert "delete/pods/default/odd" in text
    assert "Delete odd?" in page(world, "inspect/delete/pods/default/odd").text
    assert len(errors(caplog)) == 1


def test_a_list_shows_the_other_services(plant, caplog):
    world = cluster()
    world.create("services", make_service("odd").port(80).selects(app="web").obj())
    world.run(1)
    plant(service_facts.service)
    _, panel = select_panel(view_of(world), "services", "")
    assert panel.notes[0] == f"Service default/odd: {unreadable.EXPLANATION}"
    assert "default/web" in page(world, "inspect/services/").text
    assert len(errors(caplog)) == 1


def test_more_unreadable_replicas_than_attempts_do_not_stop_a_view(plant, monkeypatch):
    monkeypatch.setattr("core.analysis.readmodel.isolation.ATTEMPTS_MAX", 5)
    world, deployment = cluster(), demo.deployment()
    deployment["metadata"]["name"], deployment["spec"]["replicas"] = "odd", 8
    deployment["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:nope"
    world.create("deployments.apps", deployment)
    world.run(5)
    plant(summary)
    with unreadable.collecting() as met:
        assert "pod/default/typo" in [problem.subject for problem in failing(view_of(world))]
    assert len(met) == 9


def test_an_incident_keeps_its_symptom_if_its_cause_cannot_be_read(lenient_guard, monkeypatch):
    monkeypatch.setattr(causes.CauseFinder, "find", lambda finder, problem: 1 / 0)
    assert {each.cause_state for each in incidents(view_of(cluster()))} == {"unexamined"}


def test_a_database_error_is_not_blamed_on_an_object(lenient_guard, monkeypatch):
    def fail(pod):
        raise OperationalError

    view = view_of(cluster())
    monkeypatch.setattr("core.analysis.incidents.objects.summary", fail)
    with pytest.raises(OperationalError):
        failing(view)


def test_the_diagnosis_explains_a_pod_beside_one_that_a_plugin_cannot_read(plant, monkeypatch, caplog):
    world = cluster()
    world.create("pods", make_pod("big").asks(cpu="100").obj())
    world.run(30)
    checks = NodeResourcesFit.checks

    def faulty(plugin, state, pod, node):
        if any(each.key == "default/odd" for each in node.pods.values()):
            raise RuntimeError("planted")
        return checks(plugin, state, pod, node)

    monkeypatch.setattr(NodeResourcesFit, "checks", faulty)
    _, panel = select_panel(view_of(world), "pod", "default/big")
    assert panel.notes[0] == NOTICE_OF_POD
    assert "cpu" in panel.why.text.lower() + " ".join(each.text for each in panel.reasons.clauses).lower()
    assert len(errors(caplog)) == 1


def test_a_table_marks_one_row(plant, caplog):
    world = cluster()
    plant(summary)
    rows = {row["cells"][0]: row["cells"] for row in table("pods", world.all("pods"), world.now, {})["rows"]}
    assert rows["odd"][1:3] == [f"<{unreadable.MARK}>", "<unknown>"]
    assert rows["typo"][1] == "0/1"
    assert len(errors(caplog)) == 1


def test_an_unreadable_pod_or_secret_lets_no_value_through(plant):
    world = cluster()
    world.create("secrets", {"metadata": {"name": "odd", "namespace": "default"}, "stringData": {"a": "hunter2-x9"}})
    plant(secret_names)
    assert SecretFilter(world.cluster.pk).output(world.get("pods", "default", "odd"), "hunter2-x9") == NOTICE
    plant(values_in_object)
    assert SecretFilter(world.cluster.pk).text("the password is hunter2-x9") == MASK
    assert "hunter2" not in json.dumps(SecretFilter(world.cluster.pk).masked({"message": "hunter2-x9"}))


@pytest.mark.parametrize("kind", ["Service", "EndpointSlice"])
def test_a_reader_of_two_objects_marks_the_one_whose_field_it_was_reading(lenient_guard, kind):
    @isolating
    def read(view):
        for service in view.objects.all("services", "default"):
            for piece in view.objects.all(SLICES, "default"):
                for endpoint in piece["endpoints"]:
                    if kind == "Service" and service["metadata"]["name"] == "web":
                        return service["spec"]["absent"]
                    if kind == "EndpointSlice" and piece["metadata"]["name"].startswith("web"):
                        return endpoint["absent"]
        return None

    with unreadable.collecting() as met:
        read(view_of(cluster()))
    assert [obj["kind"] for obj in met.values()] == [kind]


@pytest.mark.soak
@pytest.mark.parametrize("helper", [summary, pod_rows], ids=lambda each: each.__name__)
def test_a_recording_names_an_unreadable_pod_and_explains_the_others(plant, helper):
    world = cluster()
    plant(helper)
    with in_virtual_time(world):
        content = content_of(period_of(world.cluster, "55", "60"))
    last = content["explanations"][-1]
    assert "pod/default/typo" in last["answers"]
    assert last["health"]["unreadable"] == ["Pod default/odd"]
