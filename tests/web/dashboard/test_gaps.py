"""The feed's part `gaps`: the present, the past and a replay agree, an exercise hides it, and panels count alike."""

import pytest

from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS, INTERNALS
from core.journal.tail import POLL
from core.lib.language import speaking
from core.models import Cluster, LabRun
from core.simulator.faults import act
from core.web.dashboard.application.status import Statuses
from core.web.dashboard.feed import gap_tracker, gaps
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.feed.replay import batches_between
from core.web.dashboard.feed.snapshot import snapshot, snapshot_then
from core.web.dashboard.inspect.text_view.desired_state import undone_work
from core.web.dashboard.inspect.workload import facts
from core.web.dashboard.marks.slots import replicas
from core.web.dashboard.recording.present import FeedCursor
from tests.support.analysis.gaps import AGENT, DB, SERVICE, WEB, change, delete_pod, inject, varied_world
from tests.support.builders import make_pod
from tests.support.gaps.cases import DEPLOYMENTS, workload
from tests.support.wall_clock import stop_wall_clock
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db


class Page:
    """An open dashboard, whose `gaps` are the last that the feed has sent."""

    def __init__(self):
        self.world, self.wall, self.gaps = varied_world(), 0.0, None
        self.server = self.world.host.server
        self.reader = FeedReader(self.server, lambda: self.wall)
        self.run(0)

    def run(self, seconds):
        """Return whether the next batch has the part."""
        self.world.run(seconds)
        Cluster.objects.update(clock_base=self.world.now, clock_anchor=stop_wall_clock().time)
        status = (self.reader.read() or {}).get("status", {})
        self.gaps = status.get("gaps", self.gaps)
        return "gaps" in status

    @property
    def texts(self):
        return [gap["text"] for gap in self.gaps["open"]]

    def row(self, name):
        return next(row for row in self.gaps["workloads"] if row["key"] == f"default/{name}")

    def break_web(self):
        inject(self.world, "kill controller-manager")
        change(self.world, WEB, replicas=7)
        delete_pod(self.world, "web")
        self.run(5)


@pytest.fixture
def passes(monkeypatch):
    """The views for which the tracker has built the part."""
    views = []
    monkeypatch.setattr(gap_tracker, "gaps_part", lambda view: views.append(view) or gaps.gaps_part(view))
    return views


def test_the_feed_shows_what_a_stopped_controller_manager_leaves_undone():
    page = Page()
    assert page.gaps["open"] == []
    assert len(page.gaps["workloads"]) == 7  # without the ReplicaSet of the Deployment
    page.break_web()
    counts = {
        "desired": 7,
        "existing": 1,
        "ready": 1,
        "updated": 1,
        "changed": pytest.approx(page.world.now - 5, abs=0.1),
    }
    assert page.row("web") == {"resource": "deployments.apps", "key": "default/web", **counts}
    assert page.texts == ["wants 7, ReplicaSet is at 2", "wants 2, has 1", "still lists a deleted Pod"]
    assert page.gaps["open"][0]["held_by"] == {
        "target": "controller-manager",
        "subject": "controllers/",
        "state": "stopped",
        "text": "the controller manager is stopped",
    }
    assert page.gaps == snapshot(page.server)["status"]["gaps"]
    assert not page.run(20)
    with speaking("de"):
        assert "gestoppt" in snapshot(page.server)["status"]["gaps"]["open"][0]["held_by"]["text"]


def test_the_past_and_a_replay_have_the_gaps_that_the_page_had():
    page, seen = Page(), {}
    start = page.world.now
    for step in (
        page.break_web,
        lambda: inject(page.world, "kill scheduler", "restart controller-manager"),
        lambda: change(page.world, DB, replicas=1),
        lambda: inject(page.world, "restart scheduler"),
    ):
        page.world.run(0.5)
        step()
        page.run(20)
        seen[page.world.now] = page.gaps
    assert len({str(each) for each in seen.values()}) == len(seen)
    for time, then in seen.items():
        assert snapshot_then(page.server, time)["status"]["gaps"] == then
        statuses = [batch.get("status", {}) for batch in batches_between(page.server, start, time, 1.0)]
        assert [status["gaps"] for status in statuses if "gaps" in status][-1] == then


def test_the_past_leaves_out_the_rules():
    page = Page()
    inject(page.world, "kill kube-proxy/worker-1")
    delete_pod(page.world, "web")
    page.run(5)
    assert page.texts == ["a rule leads to a deleted Pod"]
    assert snapshot_then(page.server, page.world.now)["status"]["gaps"]["open"] == []


def test_an_exported_demo_gets_the_gaps_that_change():
    page, cursor = Page(), FeedCursor()
    cursor.read(page.world.cluster, is_whole=True)
    page.break_web()
    assert cursor.read(page.world.cluster, is_whole=False)["status"]["gaps"] == page.gaps
    assert "gaps" not in cursor.read(page.world.cluster, is_whole=False)["status"]


def test_rules_that_are_written_without_a_revision_close_their_gap():
    page = Page()
    inject(page.world, "pause kube-proxy/worker-1")
    delete_pod(page.world, "web")
    page.run(5)
    act(page.world.cluster, "resume", "kube-proxy/worker-1", now=page.world.clock.now)
    page.gaps = page.reader.read()["status"]["gaps"]
    assert [(gap["kind"], gap["held_by"]) for gap in page.gaps["open"]] == [("rules", None)]
    page.run(2)
    assert page.texts == []


def test_rules_that_are_written_during_an_outage_close_their_gap():
    page = Page()
    for address in ("192.0.2.1", "192.0.2.2"):  # kube-proxy writes at most once a second
        change(page.world, SERVICE, externalIPs=[address])
        page.run(0.2)
    act(page.world.cluster, "kill", "apiserver", now=page.world.clock.now)
    page.run(0)
    assert {(gap["kind"], gap["held_by"]["target"]) for gap in page.gaps["open"]} == {("rules", "apiserver")}
    page.run(3)
    assert page.gaps == snapshot(page.server)["status"]["gaps"]
    assert page.texts == []


def test_the_end_of_a_grace_period_opens_a_gap_without_a_change():
    page = Page()
    inject(page.world, "kill controller-manager", "pause kubelet/worker-1")
    page.run(30)
    assert page.texts == []
    page.run(30)
    assert page.texts == ["no heartbeat, but not marked as unreachable"]


def test_leases_and_other_objects_cause_no_pass(passes):
    page = Page()
    passes.clear()
    page.world.create("configmaps", {"metadata": {"name": "settings", "namespace": "default"}})
    for _ in range(8):
        page.wall += POLL
        assert not page.run(10)
    assert passes == []


def test_a_large_cluster_gets_its_gaps_later_but_never_keeps_stale_ones(monkeypatch):
    monkeypatch.setattr(gap_tracker, "SMALL", 1)
    page = Page()
    change(page.world, WEB, replicas=3)
    assert not page.run(5)
    page.wall += POLL
    assert page.run(0)
    assert page.row("web")["ready"] == 3


def test_a_socket_that_catches_up_with_a_passing_gap_sees_it_close():
    page = Page()
    page.world.create("pods", make_pod("brief").obj())
    cluster = Cluster.objects.get()
    page.gaps = page.reader.catch_up(Position(cluster.revision, cluster.journal_seq))["status"]["gaps"]
    assert page.texts == ["1 Pod has no node yet"]
    page.run(10)
    assert page.texts == []


def test_long_lists_keep_what_is_held_up(monkeypatch):
    monkeypatch.setattr(gaps, "OPEN_MAX", 2)
    monkeypatch.setattr(gaps, "WORKLOADS_MAX", 1)
    page = Page()
    inject(page.world, "kill kubelet/worker-1")
    for name in "abc":
        page.world.create("pods", make_pod(name).selects(disk="ssd").obj())
    delete_pod(page.world, "agent")
    page.run(2)
    assert [gap["key"] for gap in page.gaps["open"] if gap["held_by"]] == ["default/agent"]
    assert [row["key"] for row in page.gaps["workloads"]] == ["default/agent"]
    assert page.gaps["omitted"] == {"workloads": 6, "open": 3, "work": 3}


def test_omitted_gaps_count_their_waiting_pods(monkeypatch):
    monkeypatch.setattr(gaps, "OPEN_MAX", 1)
    page = Page()
    inject(page.world, "kill scheduler")
    for name in "ab":
        page.world.create(DEPLOYMENTS, workload(DEPLOYMENTS, name))  # each has two Pods
    page.run(2)
    assert undone_work(moment_of(page.world))[1] == 2
    assert [(gap["work"], gap["omitted_work"]) for gap in page.gaps["open"]] == [(2, 2)]
    assert page.gaps["omitted"] == {"workloads": 0, "open": 1, "work": 2}


@pytest.mark.parametrize(
    ("hidden", "kinds"),
    [
        ({EXPLANATIONS: "drill", INTERNALS: "drill"}, []),
        ({EXPLANATIONS: "drill"}, []),
        ({CAUSES: "step"}, []),
        ({"scheduler": ""}, []),
        ({"controller-manager": "suspect", "scheduler": "suspect"}, []),
        ({"scheduler": "not yet"}, ["replicasets", "pods"]),
    ],
)
def test_an_exercise_shows_counts_but_no_cause(hidden, kinds):
    page = Page()
    created = page.row("web")["changed"]
    inject(page.world, "kill kube-proxy/worker-1")
    page.world.api("delete", "services", "default", "edge")
    page.world.run(2)
    page.break_web()
    assert {"rules", "endpoints"} < {gap["kind"] for gap in page.gaps["open"]}
    LabRun.objects.create(cluster=page.world.cluster, fog=hidden)
    page.wall += POLL
    page.run(0)
    assert [(gap["kind"], gap["held_by"]) for gap in page.gaps["open"]] == [(kind, None) for kind in kinds]
    assert (page.row("web")["desired"], page.row("web")["changed"]) == (7, created)
    assert snapshot(page.server)["status"]["gaps"] == page.gaps
    assert snapshot_then(page.server, page.world.now)["status"]["gaps"] == page.gaps
    first, *_ = batches_between(page.server, page.world.now - 6, page.world.now, 10.0)
    assert first["status"]["gaps"] == page.gaps


def test_an_exercise_hides_which_controllers_are_disabled():
    page = Page()
    page.world.cluster.components.filter(target="controller-manager").update(settings={"disabled_loops": ["job"]})
    assert "disabled_loops" in str(snapshot(page.server)["status"])
    LabRun.objects.create(cluster=page.world.cluster, fog={"controller-manager": "suspect"})
    assert "disabled_loops" not in str(snapshot(page.server)["status"])


def test_panels_and_cards_count_as_the_feed_does():
    page = Page()
    page.break_web()
    change(page.world, AGENT, template={"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-1"}}})
    delete_pod(page.world, "agent")
    page.run(5)
    view = moment_of(page.world)
    panels = {one.key: (one.want, one.have, one.ready, one.updated) for one in facts.every(view)}
    rows = page.gaps["workloads"]
    assert panels == {row["key"]: (row["desired"], row["existing"], row["ready"], row["updated"]) for row in rows}
    web, agent = (view.find(resource, "default", name) for resource, name in (WEB, AGENT))
    assert Statuses(view).of(WEB[0], web) == ("1 of 7 ready", "wait")
    assert [slots.count for slots in replicas(view, agent)] == [1]
