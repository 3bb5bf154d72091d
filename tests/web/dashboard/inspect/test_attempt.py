"""A decision drawn plugin by plugin, and what would have come of it if something had been otherwise."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.events import Considered, Decided
from core.lib.kube.objects import labels_of
from core.lib.kube.taints import taints_of
from core.web.dashboard.inspect.attempt import changes, words
from core.web.dashboard.inspect.attempt.board import board
from core.web.dashboard.inspect.attempt.changes import CHANGES, NotSo, Thought
from core.web.dashboard.inspect.attempt.facts import Attempt
from core.web.dashboard.inspect.attempt.panel import attempt
from core.web.dashboard.inspect.follow import words as follow_words
from tests.support.builders import make_node, make_pod
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.web.dashboard.scene import past, scene

SCORES = {
    "worker-1": {"ImageLocality": [0, 0, 0], "NodeResourcesFit": [40, 40, 40], "TaintToleration": [0, 100, 300]},
    "worker-2": {"ImageLocality": [0, 0, 0], "NodeResourcesFit": [90, 90, 90], "TaintToleration": [0, 100, 300]},
}
NODES = (Considered("worker-2", 390, ""), Considered("worker-1", 340, ""), Considered("worker-3", None, "Taint: no"))
DECISION = Decided("default/web", "worker-2", nodes=NODES, scores=SCORES)


def test_what_tells_the_nodes_apart_stands_first() -> None:
    drawn = board(DECISION)
    assert [(line.short, line.weight, line.differs) for line in drawn.lines] == [
        ("free resources", 1, True),
        ("image locality", 1, False),
        ("taints", 3, False),
    ]
    assert [(column.node, column.total, column.wins) for column in drawn.columns] == [
        ("worker-2", 390, True),
        ("worker-1", 340, False),
    ]
    assert drawn.ruled_out[0][:2] == ("worker-3", "Taint: no")
    assert [(cell.points, cell.percent) for cell in drawn.lines[0].cells] == [(90, 90.0), (40, 40.0)]


def test_beside_another_decision_only_what_changed_has_both_numbers() -> None:
    scores = {"worker-1": SCORES["worker-1"] | {"NodeResourcesFit": [95, 95, 95]}, "worker-3": SCORES["worker-1"]}
    nodes = (
        Considered("worker-1", 395, ""),
        Considered("worker-3", 300, ""),
        Considered("worker-2", None, "Taint: no"),
    )
    drawn = board(Decided("default/web", "worker-1", nodes=nodes, scores=scores), DECISION)
    assert [(column.node, column.before) for column in drawn.columns] == [("worker-1", 340), ("worker-3", None)]
    assert [cell.before for cell in drawn.lines[0].cells] == [40, None]
    assert drawn.ruled_out[0].is_new


WHYS = {
    "the best": (
        DECISION,
        (
            "Why worker-2? It has the highest score, 390; the next best node has 340. The scores differ in: free "
            "resources."
        ),
    ),
    "one of equals": (
        Decided("a/b", "w1", nodes=(Considered("w1", 9, ""), Considered("w2", 9, "")), equals=2),
        (
            "Why w1? w1, w2 are tied with a score of 9. This simulator breaks ties round-robin, as early "
            "Kubernetes versions did. The current kube-scheduler picks one at random."
        ),
    ),
    "the only one": (
        Decided("a/b", "w1", nodes=(Considered("w1", None, ""),)),
        "It was the only node that passed filtering, so the scheduler skipped scoring.",
    ),
    "none": (
        Decided("a/b", message="0/3 nodes are available."),
        "Why was the Pod not scheduled? 0/3 nodes are available.",
    ),
}


@pytest.mark.parametrize(("decision", "says"), WHYS.values(), ids=WHYS)
def test_decision_says_why(decision: Decided, says: str) -> None:
    assert says in words.decided(decision, board(decision)).text


def test_a_node_from_a_link_is_not_explained_as_the_only_one_that_fits() -> None:
    placed = Decided("a/b", "w1", nodes=(Considered("w1", None, ""),), is_placed=True)
    assert "The link that created this cluster named that node" in words.decided(placed, board(placed)).text
    assert follow_words.decided(placed) == "the simulator placed the Pod on w1, as this cluster’s link specifies"


OTHERS = {
    "another": (Decided("a/b", "w2"), "If X, the Pod would be scheduled to w2 instead of w1."),
    "the same": (Decided("a/b", "w1"), "If X, the Pod would still be scheduled to w1."),
    "none": (Decided("a/b", message="0/3 nodes are available."), "If X, no node would fit: 0/3 nodes are available."),
}


@pytest.mark.parametrize(("other", "says"), OTHERS.values(), ids=OTHERS)
def test_difference_is_said(other: Decided, says: str) -> None:
    assert words.differently(Decided("a/b", "w1"), other, "X") == says


class TestChanges:
    NODE = make_node("w").label("zone", "a").obj()

    def test_of_a_node_are_read_as_kubectl_reads_them(self) -> None:
        assert labels_of(changes.label(self.NODE, "disk=ssd")) == labels_of(self.NODE) | {"disk": "ssd"}
        assert "zone" not in labels_of(changes.label(self.NODE, "zone-"))
        (taint,) = taints_of(changes.taint(self.NODE, "for=db:NoSchedule"))
        assert taint == {"key": "for", "value": "db", "effect": "NoSchedule"}
        assert changes.room("cpu")(self.NODE, "0.5")["status"]["allocatable"]["cpu"] == "500m"
        assert labels_of(self.NODE)["zone"] == "a", "objects are shared: they are not changed"

    def test_a_pod_can_ask_for_nothing(self) -> None:
        pod = make_pod("web").asks(cpu="64").obj()
        assert changes.modest(pod, "")["spec"]["containers"][0]["resources"] == {}
        assert pod["spec"]["containers"][0]["resources"]["requests"] == {"cpu": "64"}

    @pytest.mark.parametrize(
        ("change", "text", "says"),
        [
            ("label", "x", "'x' is not a valid label: enter name=value to set a label, or name- to remove it"),
            ("label", "", "'' is not a valid label"),
            ("taint", "x", "invalid taint spec: x"),
            ("taint", "a=b:Never", "invalid taint effect: Never"),
            ("cpu", "much", "'much' is not a valid quantity of cpu: enter a value such as 4, 500m or 16Gi"),
            ("pods", "", "'' is not a valid quantity of pods"),
        ],
    )
    def test_what_means_nothing_is_refused_in_words(self, change: str, text: str, says: str) -> None:
        with pytest.raises(NotSo, match=says):
            CHANGES[change].make(self.NODE, text)

    SAID = {
        "label": "w had the label 1",
        "taint": "w had the taint 1",
        "cpu": "w had 1 allocatable CPU",
        "memory": "w had 1 of allocatable memory",
        "pods": "w had capacity for 1 Pods",
        "requests": "the Pod had no resource requests",
    }

    def test_each_is_said(self) -> None:
        assert {change: Thought("w", change, "1").description for change in CHANGES} == self.SAID
        assert CHANGES["pods"].title == "this Pod capacity"
        assert CHANGES["requests"].title == "no resource requests on the Pod"
        assert Thought("w", "label", "zone-").description == "w did not have the label zone"


def test_of_very_many_nodes_it_is_said_that_some_are_looked_at() -> None:
    found = Attempt(past(DECISION), thought=Thought("w", "label", "a=b"))
    assert len(words.notes(found, 100)) == 1
    assert "With 500 nodes, the scheduler evaluates only some of them." in words.notes(found, 500)[1]


def test_only_what_is_remembered_can_be_opened() -> None:
    moment = scene(journal=[past(DECISION, seq=7)])
    assert attempt(moment, "default/web").title == attempt(moment, "default/web@7").title == "web"
    for subject in ("default/web@8", "default/other", ""):
        with pytest.raises(NothingThere, match="no scheduling decision is recorded"):
            attempt(moment, subject)


def test_a_placement_from_a_link_is_not_repeated_with_a_change() -> None:
    panel = attempt(scene(journal=[past(replace(DECISION, is_placed=True))]), "default/web,worker-1,label,a=b")
    assert "Why is there no result? The link that created this cluster chose the node" in panel.why.text


def test_without_a_history_there_is_no_other_decision() -> None:
    panel = attempt(scene(journal=[past(DECISION)]), "default/web,worker-1,label,a=b")
    assert "Why is there no result? The history for that time is no longer available." in panel.why.text


@pytest.mark.django_db(transaction=True)
class TestAsked:
    """The scheduler's own plugins, on the objects as they were."""

    @pytest.fixture
    def moment(self) -> ClusterView:
        return moment_of(working_world())

    def test_a_taint_sends_the_pod_elsewhere(self, moment: ClusterView) -> None:
        (last,) = moment.journal(Decided, most=1)
        address = f"{last.event.pod}@{last.seq}"
        panel = attempt(moment, f"{address},{last.event.winner},taint,a=b:NoSchedule")
        assert f"instead of {last.event.winner}" in panel.why.text
        assert [row.node for row in panel.rows["board"].ruled_out] == [last.event.winner]
        same = attempt(moment, f"{address},{last.event.winner},label,color=blue")
        assert f"would still be scheduled to {last.event.winner}" in same.why.text

    def test_whatever_is_typed_is_answered(self, moment: ClusterView) -> None:
        (last,) = moment.journal(Decided, most=1)
        for thought in ("worker-1,nonsense,x", "worker-1,cpu,,,", ",,"):
            assert attempt(moment, f"{last.event.pod},{thought}").why.text.startswith("Why is there no result?")
        assert (
            "nowhere did not exist at that time"
            in attempt(moment, f"{last.event.pod},nowhere,label,a=b").why.text.lower()
        )

    def test_a_pod_that_nobody_knew_then_is_not_tried(self, moment: ClusterView) -> None:
        (last,) = moment.journal(Decided, most=1)
        journal = [past(replace(last.event, pod="default/other"), seq=1)]
        other = replace(moment, journal=scene(journal=journal).journal)
        says = attempt(other, "default/other,worker-1,label,a=b").why.text
        assert says == "Why is there no result? At that time the Pod did not exist or was already scheduled."

    def test_a_pod_that_asks_for_less_finds_a_node(self) -> None:
        world = working_world()
        world.create("pods", make_pod("giant").asks(cpu="64").obj())
        world.run(1)
        panel = attempt(moment_of(world), "default/giant,worker-1,requests,")
        assert "If the Pod had no resource requests, the Pod would be scheduled to worker-" in panel.why.text
        assert panel.why.text.endswith("would be scheduled to worker-1.")
