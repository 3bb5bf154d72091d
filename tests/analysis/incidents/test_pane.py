"""The incident pane from the first symptom to the impact report, live, in History and in a recording."""

import re
from dataclasses import replace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils.html import strip_tags

from core.analysis.incidents.active_faults import active_faults
from core.analysis.readmodel.secrecy import CAUSES
from core.journal.events import Continued
from core.kubernetes.etcd import Group
from core.models import ChaosExperiment, Cluster
from core.web.dashboard.history.document import history_of
from core.web.dashboard.lanes import Period
from core.web.dashboard.recording.page import content_of
from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.analysis.incidents.undo import undo
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import change, scale, set_env, shop, totals
from tests.support.soak import in_soak
from tests.support.traffic import failures
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
SEEN = "outlook.json?seen=45"


def words(html: str) -> str:
    return " ".join(strip_tags(html).split())


@played_once
def recovered() -> World:
    """The catalog has no Pods from 00:30 to 01:10. A harmless change follows."""
    scale(world := shop(), "catalog", 0)
    world.run(40)
    scale(world, "catalog", 2)
    world.run(40)
    scale(world, "cart", 3)
    world.run(10)
    return world


def recorded_panes(world: World) -> list[str]:
    with in_virtual_time(world):
        content = content_of(Period(Cluster.read(world.cluster.pk), world.cluster.started + 20, world.now))
    return [each["health"]["pane"] for each in content["explanations"]]


@pytest.mark.soak
def test_the_pane_becomes_the_impact_report():
    world = recovered()
    failed = totals(world, seconds=90).failed
    panes = recorded_panes(world)
    for text in map(words, (get(world, SEEN).json()["pane"], get(world, "text/").text, panes[-1])):
        assert text.count("Resolved:") == 1
        assert "Resolved: Service default/storefront Lasted 46 s, from 00:00:30 to 00:01:16" in text
        assert f"Service default/storefront: {failed:,} requests failed in 4" in text
        assert "changed Deployment catalog" in text
    assert not panes[0]
    assert any("Why it fails" in pane for pane in panes)
    assert not any("hx-post" in pane for pane in panes)


def test_a_recorded_pane_has_no_confidential_value():
    set_env(world := web_cluster(), "web", TOKEN="hunter<2>&", WORD="class")
    change(world, "web", command=["hunter<2>&"])
    world.run(30)
    pane = recorded_panes(world)[-1]
    assert 'class="incident"' in pane
    assert "hunter" not in pane


def test_one_incident_ends_while_another_lasts():
    inject(world := web_cluster(), "kill scheduler", "kill etcd-1")
    at = get(world).json()["at"]
    world.run(2)
    inject(world, "restart scheduler")
    report = get(world, f"outlook.json?seen={at}").json()
    assert (report["incidents"], re.findall(r"Resolved: (\w+)", report["pane"])) == (1, ["scheduler"])


def test_a_report_reads_the_past_only_once():
    world = recovered()

    def queries(path: str) -> int:
        get(world, path)
        with CaptureQueriesContext(connection) as captured:
            get(world, path)
            return len(captured)

    assert 0 < queries(SEEN) <= queries("outlook.json") + 5
    assert get(world, "outlook.json?seen=nan,1e999,-1,,x").json() == {}


def test_an_exercise_hides_the_cause_of_an_ended_incident():
    world = recovered()
    assert "Deployment catalog" in get(world, SEEN).json()["pane"]
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", world.cluster.name))
    assert "hides the cause" in get(world, SEEN).json()["pane"]
    ChaosExperiment.objects.create(cluster=world.cluster, began=world.now, hides=[CAUSES])
    assert get(world, SEEN).json() == {}
    assert "Resolved" not in get(world, "text/").text


def test_history_marks_the_cause_of_an_ended_incident():
    with in_virtual_time(world := recovered()):
        markers = history_of(Cluster.read(world.cluster.pk), world.now)["markers"]
    assert [round(marker["at"]) for marker in markers if marker["tone"] == "bad"] == [30]


@pytest.mark.soak
def test_steps_have_times():
    change(world := shop(), "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(40)
    [time, *_] = re.findall(
        r"([\d:]{8}) (?:With storefront|The Pods of|Requests wait)", words(get(world).json()["pane"])
    )
    assert "00:00:30" < time < "00:01:10"


@pytest.mark.soak
def test_the_line_leads_with_the_first_problem_of_the_pane():
    change(world := shop(), "cart", image="nginx:nope-x")
    world.run(20)
    failures.blocked(world)
    first, _ = agreed_incidents(world)
    assert get(world).json()["subject"] == first["subject"]


@pytest.mark.parametrize(
    "failure",
    [
        in_soak(failures.no_endpoints),
        failures.deleted_service,
        in_soak(failures.blocked),
        in_soak(failures.failing_dns),
    ],
)
def test_undo_ends_the_incident(failure):
    failure(world := shop())
    [incident] = agreed_incidents(world)
    assert undo(world, incident["cause"]) == 204
    world.run(45)
    assert agreed_incidents(world) == []
    assert undo(world, incident["cause"]) == 409


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fault", "symptom"),
    [
        ("kill node/worker-1", "stopped"),
        ("pause scheduler", "paused"),
        ("partition etcd-0 etcd-1", "partitioned from etcd-1"),
        ("exhaust node/worker-1 memory", "low on memory"),
        ("drop scheduler", "will miss a watch event"),
        ("delay etcd-0 etcd-1 50ms", "50ms ↔ etcd-1"),
    ],
)
def test_the_menu_lists_each_fault_with_the_action_that_ends_it(fault, symptom):
    inject(world := web_cluster(), fault)
    [listed] = get(world).json()["faults"]
    assert symptom in listed["symptom"]
    inject(world, "{verb} {target} {peer}".format(**listed))
    assert "faults" not in get(world).json()


def test_the_menu_lists_an_alarm_and_a_stale_cache_but_no_load():
    view = view_of(web_cluster())
    rows = [{"kind": kind, "target": "any", "peer": ""} for kind in ("nospace", "drift", "load", "kill")]
    listed = active_faults(replace(view, status=view.status | {"faults": rows}))
    assert [fault.verb for fault in listed] == ["reclaim", "relist"]


def test_the_menu_translates_the_symptom_but_not_the_action():
    inject(world := web_cluster(), "pause scheduler")
    [listed] = get(world, "outlook.json?lang=de").json()["faults"]
    assert (listed["symptom"], listed["verb"]) == ("angehalten", "resume")
