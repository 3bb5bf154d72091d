"""An incident's times and failed requests are its own, and a repair is not reported as a failure."""

from typing import Any

import pytest
from django.utils.html import strip_tags

from core.analysis.incidents.ended import Ended, ended_incidents
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.journal.events import Outcome
from core.journal.traffic import counts_between
from core.simulator.faults import act
from core.web.dashboard.incident_feed.times import IncidentTimes
from core.web.dashboard.outlook import report_of
from tests.support.analysis.why.outlook import web_cluster
from tests.support.traffic.clusters import add_client, kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


class Dashboard:
    """A page that gets a report after each step."""

    def __init__(self, world: World) -> None:
        self.world, self.times = world, IncidentTimes()

    def do(self, fault: str) -> float:
        act(self.world.cluster, *fault.split(maxsplit=2), now=self.world.clock.now)
        return self.world.now

    def after(self, seconds: float) -> dict[str, Any]:
        """A running clock counts the requests of each second separately."""
        for _ in range(max(1, int(seconds))):
            self.world.run(min(1, seconds))
        return report_of(view_of(self.world), may_work=True, track=self.times.track)

    def ended(self) -> list[Ended]:
        view = view_of(self.world)
        return ended_incidents(view, self.times.track(view, []), [])

    def failed(self, since: float, until: float) -> int:
        counts = counts_between(self.world.cluster.pk, since, until)
        return sum(count.requests for count in counts if count.outcome != Outcome.SUCCESS)

    def leader(self) -> str:
        return view_of(self.world).status["etcd"]["leader"]


def with_stale_rules(world: World, node: str = "worker-1", seconds: int = 6) -> Dashboard:
    page = Dashboard(world)
    page.do(f"kill kube-proxy/{node}")
    pod = next(each for each in world.all("pods", "default") if each["metadata"]["name"].startswith("web"))
    kubectl(world, f"delete pod {pod['metadata']['name']} --wait=false")
    assert page.after(seconds)["headline"] == "Requests to Service web are failing."
    return page


def texts(report: dict[str, Any]) -> list[str]:
    return [stage["text"] for stage in report.get("stages", ())]


@pytest.mark.parametrize("first_back", [1, 0])
def test_a_lost_quorum_has_its_own_times(first_back):
    page = Dashboard(web_cluster())
    members = sorted({"etcd-0", "etcd-1", "etcd-2"} - {page.leader()})
    first = page.do(f"kill {members[0]}")
    page.after(4)
    lost = page.do(f"kill {members[1]}")
    page.after(6)
    view = view_of(page.world)
    times = {step.text: step.time for step in story_of(view, incidents(view)[0]).steps}
    assert [times[f"{name} is stopped."] for name in members] == pytest.approx([first, lost], abs=0.1)

    regained = page.do(f"restart {members[first_back]}")
    page.after(0.1)
    page.after(4)
    page.do(f"restart {members[1 - first_back]}")
    pane = " ".join(strip_tags(page.after(3)["pane"]).split())
    [ended] = page.ended()
    assert ended.incident.problems[0].name == "etcd"
    assert (ended.start, ended.end) == pytest.approx((lost, regained), abs=0.1)
    assert f"{members[0]}: not responding, from 00:00:22 to 00:00:3{6 if first_back else 2}" in pane


def test_an_election_is_announced_and_is_no_outage_of_etcd():
    page = Dashboard(web_cluster())
    killed = page.leader()
    page.do(f"kill {killed}")
    [electing] = page.after(0.1)["stages"]
    assert electing["end"] == "etcd has a leader again, and can accept writes."
    assert texts(page.after(4))[1:] == [f"etcd has elected {page.leader()} as its new leader."]
    page.do(f"restart {killed}")
    page.after(2)
    assert [each.incident.problems[0].name for each in page.ended()] == [killed]
    page.do(f"kill {killed}")
    assert texts(page.after(1)) == [f"{killed} is not responding."]


@pytest.mark.parametrize("pause", [2, 17])
def test_an_incident_does_not_count_the_failures_of_a_healed_one(pause):
    page = with_stale_rules(world := web_cluster())
    healed = page.do("restart kube-proxy/worker-1")
    page.after(pause)
    killed = page.do("kill node/worker-2")
    page.after(5)
    [incident] = incidents(view_of(world))
    assert (incident.cause.name, incident.failed_requests) == ("worker-2", page.failed(killed, world.now))
    restarted = page.do("restart node/worker-2")
    page.after(12)
    of_node, of_proxy = page.ended()
    assert (of_proxy.end, of_node.start, of_node.end) == pytest.approx((healed, killed, restarted), abs=1.1)
    counts = [each.failures["service/default/web"].requests for each in (of_proxy, of_node)]
    assert counts == [page.failed(0, healed), page.failed(killed, world.now)]


def test_a_repair_is_shown_as_a_recovery_and_ends_the_incident_within_seconds():
    page = with_stale_rules(web_cluster())
    page.do("restart kube-proxy/worker-1")
    for seconds in (0.1, 1):
        report = page.after(seconds)
        assert texts(report) == [report["headline"]] == ["Requests to web are recovering."]
        assert "Requests to web are recovering</a>" in report["pane"]
    assert "headline" not in page.after(4)


def test_a_repair_is_a_recovery_for_a_client_that_calls_rarely():
    add_client(world := web_cluster(), "client", "http://web")
    world.run(6)
    page = with_stale_rules(world, world.get("pods", "default", "client")["spec"]["nodeName"], 36)
    page.do("restart kube-proxy/" + world.get("pods", "default", "client")["spec"]["nodeName"])
    assert {page.after(3).get("headline") for _ in range(8)} == {"Requests to web are recovering.", None}


def test_another_change_is_no_repair():
    page = with_stale_rules(web_cluster())
    kubectl(page.world, "create configmap other")
    assert page.after(5)["headline"] == "Requests to Service web are failing."


def pane_of(report: dict[str, Any]) -> str:
    return " ".join(strip_tags(report["pane"]).split())


@pytest.mark.parametrize(("fault", "repair"), [("kill {0}", "restart {0}"), ("partition {0} {1}", "heal {0}")])
def test_a_quorum_that_is_lost_twice_has_two_reports(fault, repair):
    page = Dashboard(web_cluster())
    first, second = sorted({"etcd-0", "etcd-1", "etcd-2"} - {leader := page.leader()})
    page.do(fault.format(first, leader))
    page.after(4)
    losses = []
    for _ in range(2):
        lost = page.do(f"kill {second}")
        page.after(5)
        losses.append((lost, page.do(f"restart {second}")))
        page.after(6)
    page.do(repair.format(first))
    pane = pane_of(page.after(5))
    reported = sorted((each.start, each.end) for each in page.ended() if each.incident.problems[0].name == "etcd")
    assert reported == [pytest.approx(each, abs=0.1) for each in losses], pane
    assert "no quorum, from 00:00:22" not in pane
    assert ("not responding" if "kill" in fault else f"partitioned from {leader}") + ", from 00:00:22" in pane


def test_a_member_is_not_cut_off_since_a_fault_that_left_it_a_peer():
    page = Dashboard(web_cluster())
    page.do("partition etcd-0 etcd-1")
    page.after(4)
    paused = page.do("pause etcd-2")
    page.after(5)
    view = view_of(page.world)
    times = {step.text: step.time for step in story_of(view, incidents(view)[0]).steps}
    assert times["etcd-0 cannot reach any other member."] is None
    assert times["etcd-2 is paused."] == pytest.approx(paused, abs=0.1)


def test_an_election_is_no_reason_for_a_fault_on_the_leader():
    page = Dashboard(web_cluster())
    page.do(f"kill {(killed := page.leader())}")
    page.after(4)
    page.do(f"restart {killed}")
    page.after(2)
    page.do(f"partition {page.leader()} {killed}")
    pane = pane_of(page.after(3))
    assert "partitioned from" in pane
    assert "won the election" not in pane, pane


def test_no_request_fails_before_its_cause():
    page = Dashboard(web_cluster())
    page.after(0.5)
    killed = page.do("kill node/worker-1")
    page.after(5)
    [incident] = incidents(view_of(page.world))
    assert incident.failures.start >= killed


def test_a_recovery_is_explained_in_the_past_tense():
    page = Dashboard(web_cluster())
    page.do("kill node/worker-1")
    assert "Why it fails" in pane_of(page.after(15))
    page.do("restart node/worker-1")
    assert "Why it failed" in pane_of(page.after(1))


def test_a_recovery_offers_no_fix():
    page = with_stale_rules(web_cluster())
    page.do("restart kube-proxy/worker-1")
    pane = pane_of(page.after(1))
    assert "are recovering" in pane
    assert "Find a fix" not in pane


def test_the_pods_of_a_node_that_has_started_twice_do_not_keep_restarting():
    page = Dashboard(web_cluster())
    for _ in range(2):
        page.do("kill node/worker-1")
        page.after(3)
        page.do("restart node/worker-1")
        pane = pane_of(page.after(12))
    assert max(pod["status"]["containerStatuses"][0]["restartCount"] for pod in page.world.all("pods", "default")) == 2
    assert "keeps restarting" not in pane
    assert incidents(view_of(page.world)) == []


@pytest.mark.parametrize("gap", [0, 3])
def test_the_report_of_a_node_lasts_until_its_restart_although_a_second_node_has_failed(gap):
    page = Dashboard(web_cluster())
    killed = page.do("kill node/worker-1")
    page.after(gap)
    page.after(gap)
    second = page.do("kill node/worker-2")
    page.after(0)
    page.after(2)
    page.after(4)
    restarted = page.do("restart node/worker-1")
    page.after(2)
    page.after(6)
    last = page.do("restart node/worker-2")
    page.after(1)
    assert [each.cause.name for each in incidents(view_of(page.world))] == ["worker-2"]
    pane = pane_of(page.after(12))
    reported = sorted((each.incident.cause.name, each.start, each.end) for each in page.ended())
    assert [name for name, *_ in reported] == ["worker-1", "worker-2"], pane
    assert [times for _, *times in reported] == [
        pytest.approx([killed, restarted], abs=1.1),
        pytest.approx([second, last], abs=1.1),
    ], pane


@pytest.mark.parametrize("restart_policy", ["Never", "OnFailure"])
def test_the_time_in_which_a_job_still_ran_is_not_part_of_its_incident(restart_policy):
    world = World(members=1, workers=1)
    container = {"name": "report", "image": "busybox", "command": ["sh", "-c", "sleep 100; exit 1"]}
    template = {"spec": {"containers": [container], "restartPolicy": restart_policy}}
    job = {"metadata": {"name": "report"}, "spec": {"backoffLimit": 0, "template": template}}
    world.run(10)
    began = world.now
    world.api("create", "jobs.batch", "default", body=job)
    world.run(130)
    (incident,) = incidents(view_of(world))
    assert 100 <= incident.since - began <= 110


def test_a_job_does_not_fail_before_the_change_of_its_deadline():
    world = World(members=1, workers=1)
    container = {"name": "report", "image": "busybox", "command": ["sh", "-c", "trap exit TERM; sleep 600 & wait"]}
    template = {"spec": {"containers": [container], "restartPolicy": "Never"}}
    world.run(10)
    world.api("create", "jobs.batch", "default", body={"metadata": {"name": "report"}, "spec": {"template": template}})
    world.run(45.5)
    changed = world.now
    world.patch("jobs.batch", "default", "report", {"spec": {"activeDeadlineSeconds": 1}})
    world.run(40)
    (incident,) = incidents(view_of(world))
    assert incident.cause.time == pytest.approx(changed, abs=0.1)
    assert incident.since >= incident.cause.time
