"""The marks that the browser derives for the Cluster view agree with the server, and with what the cluster then does."""

import subprocess
from pathlib import Path

import orjson
import pytest

from core.lib.kube.objects import is_deleting, is_true, key_of
from core.lib.kube.pods import held_by, node_of
from core.lib.kube.podsummary import summary
from core.lib.kube.quantities import milli
from core.simulator.engine.lifecycle.status import etcd_status
from core.web.dashboard.marks.pods import color_class, name_of, replica_of
from core.web.dashboard.outlook import report_of
from tests.support.analysis.why.outlook import get
from tests.support.builders import make_pod
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.scenes import clusters

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]


def shown(world, *, is_secret=False):
    report = report_of(moment_of(world), may_work=True)
    given = {"snapshot": get(world, "snapshot.json").json(), "report": report, "isSecret": is_secret}
    script = Path(__file__).with_name("node_marks.mjs")
    return orjson.loads(subprocess.check_output(["node", script], input=orjson.dumps(given), timeout=120))


def pods_on(world, node):
    return [pod for pod in moment_of(world).objects.all("pods") if node_of(pod) == node]


def assert_happens_at(world, due, has_happened):
    world.run(due - 1 - world.now)
    assert not has_happened()
    world.run(3)
    assert has_happened()


def daemon_rollout():
    world, labels = clusters.two_tiers(), {"app": "agent"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "agent", "image": "nginx:1.27"}]}}
    spec = {"selector": {"matchLabels": labels}, "template": template, "minReadySeconds": 10}
    world.create("daemonsets.apps", {"metadata": {"name": "agent", "namespace": "default"}, "spec": spec})
    world.run(20)
    world.patch("daemonsets.apps", "default", "agent", {"spec": {"template": {"metadata": {"labels": {"v": "2"}}}}})
    world.run(8)
    assert world.get("daemonsets.apps", "default", "agent")["status"]["updatedNumberScheduled"] == 1
    return world


@pytest.mark.parametrize(
    "create",
    [in_soak(daemon_rollout), in_soak(clusters.lost_node), in_soak(clusters.bad_rollout), clusters.failing_pods],
)
def test_pods_have_the_names_shapes_and_colors_of_the_other_views(create):
    world = create()
    view, expected = moment_of(world), {}
    for pod in view.objects.all("pods"):
        replica = replica_of(view, pod)
        expected[key_of(pod).name] = [*name_of(pod), replica.state, replica.is_old, color_class(replica.workload)]
    assert shown(world)["pods"] == expected


def test_a_lost_node_has_its_requests_and_its_failing_flows():
    world = clusters.lost_node()
    marks, pods = shown(world), pods_on(world, "worker-2")
    gauge, flows = marks["gauges"]["worker-2"], marks["service"]["flow"]["pods"]
    dead = {str(key_of(pod)) for pod in pods if name_of(pod)[0] == "web"}
    assert (gauge["unit"], gauge["limit"]) == ("CPUs", 4)
    assert round(1000 * gauge["sum"]) == sum(milli(held_by(pod)["cpu"]) for pod in pods)
    assert {flow["target"] for flow in flows if flow["failed"] == 1} == dead
    assert sum(flow["rate"] for flow in flows) == pytest.approx(40, rel=0.1)
    assert marks["service"]["warning"].startswith(f"still sends to {len(dead)} dead Pod")


@pytest.mark.soak
def test_the_timers_of_a_node_end_when_the_controllers_act():
    world = clusters.lost_node()
    due = shown(world)["timers"]["worker-2"]
    assert_happens_at(world, due, lambda: not is_true(world.get("nodes", "", "worker-2"), "Ready"))
    due = shown(world)["timers"]["worker-2"]
    assert_happens_at(world, due, lambda: any(map(is_deleting, pods_on(world, "worker-2"))))


def test_no_timer_runs_during_a_question_or_without_a_controller():
    world = clusters.lost_node()
    assert shown(world, is_secret=True)["timers"] == {}
    assert shown(clusters.after(world, 1, "kill controller-manager"))["timers"] == {}


@pytest.mark.soak
def test_the_back_off_ends_with_a_restart():
    world = clusters.failing_pods()
    before = summary(world.get("pods", "default", "crashing")).restarts
    due = shown(world)["backoffs"]["crashing"]
    assert_happens_at(world, due, lambda: summary(world.get("pods", "default", "crashing")).restarts > before)


@pytest.mark.soak
def test_the_back_off_of_an_image_ends_with_a_pull():
    world = clusters.two_tiers()
    world.create("pods", make_pod("typo").image("nginx:does-not-exist").obj())
    world.run(28)

    def pulls():
        events = [each for each in world.all("events", "default") if each["involvedObject"]["name"] == "typo"]
        return sum(each["count"] for each in events if each["reason"] == "Pulling")

    before = pulls()
    assert shown(world, is_secret=True)["backoffs"] == {}
    assert_happens_at(world, shown(world)["backoffs"]["typo"], lambda: pulls() > before)


@pytest.mark.soak
def test_the_free_room_is_that_of_the_nodes_that_a_pod_tolerates():
    world, names = clusters.two_tiers(), ["worker-1", "worker-2", "worker-3"]
    free = {name: 4000 - sum(milli(held_by(pod)["cpu"]) for pod in pods_on(world, name)) for name in names}
    _, second, emptiest = sorted(names, key=free.__getitem__)
    assert free[second] < free[emptiest]
    taint = {"key": "team", "value": "a", "effect": "NoSchedule"}
    world.patch("nodes", "", emptiest, {"spec": {"taints": [taint]}})
    container = {"name": "big", "image": "nginx:1.27", "resources": {"requests": {"cpu": "8"}}}
    for team in "ab":
        spec = {"containers": [container], "tolerations": [taint | {"value": team}]}
        world.create("pods", {"metadata": {"name": team, "namespace": "default"}, "spec": spec})
    world.run(2)
    assert shown(world)["free"] == [free[emptiest], free[second]]


@pytest.mark.soak
def test_the_shortest_election_timer_wins_and_the_gauge_counts_the_members():
    world = clusters.two_tiers()
    first = etcd_status(world.cluster)["leader"]
    card = shown(clusters.after(world, 0.2, f"kill {first}"))["etcd"]
    left, winner = min((marks["left"]["data-due"], subject) for subject, marks in card.items() if "left" in marks)
    world.run(left - 0.15)
    assert not etcd_status(world.cluster)["leader"]
    world.run(0.3)
    second = etcd_status(world.cluster)["leader"]
    assert winner == f"member/{second}"

    card = shown(world)["etcd"]
    assert card[winner]["icon"]["href"].endswith("#crown")
    assert "halted" in card[f"member/{first}"]
    assert sum(key.startswith("segment") for key in card["etcd/"]) == 2

    card = shown(clusters.after(world, 5, f"kill {second}"))["etcd"]
    assert not etcd_status(world.cluster)["quorum"]
    assert sum(key.startswith("segment") for key in card["etcd/"]) == 1


@pytest.mark.soak
def test_a_machine_is_labelled_from_its_start_until_its_drain():
    world = clusters.failing_pools()
    marks, hidden = shown(world), shown(world, is_secret=True)
    pool = marks["pools"]["worker"]
    assert [bound["at"] for bound in pool["gauge"]["bounds"]] == [1, 5]
    assert [segment["value"] for segment in pool["gauge"]["segments"]] == [2, 1]
    assert marks["labels"]["worker-4"] == ["starting"]
    assert "cannot join" in marks["labels"]["batch-3"]
    assert hidden["labels"]["batch-3"] == ["not registered"]
    assert hidden["pools"]["batch"]["note"] == "0 of 1 ready"
    assert_happens_at(world, pool["timer"]["due"], lambda: len(world.all("nodes")) == 3)

    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 4}})
    flags = {"metadata": {"name": "cluster-autoscaler", "namespace": "kube-system"}}
    world.create("configmaps", flags | {"data": {"scale-down-delay-after-add": "0s"}})
    assert "unneeded" in shown(clusters.after(world, 30))["labels"]["worker-4"]
    world.patch("configmaps", "kube-system", "cluster-autoscaler", {"data": {"scale-down-unneeded-time": "0s"}})
    for _ in range(20):
        if not world.get("nodes", "", "worker-4")["spec"].get("unschedulable"):
            world.run(1)
    assert "draining" in shown(world)["labels"]["worker-4"]


def test_addresses_agree_with_the_text_view_and_are_hidden_during_a_question():
    world = clusters.exhausted_addresses()
    labels, text = shown(world)["labels"], get(world, "text/").text
    assert [labels[name][1] for name in ("worker-1", "worker-3")] == ["5/5 IPs", "no Pod range"]
    assert "IPs: 5 of 5" in text
    assert "IPs: no Pod range" in text
    assert shown(world, is_secret=True)["labels"]["worker-3"] == ["NotReady"]


@pytest.mark.soak
def test_a_cluster_without_settings_has_no_pools_and_no_further_labels():
    marks = shown(clusters.two_tiers())
    assert (marks["pools"], marks["labels"]["worker-1"]) == ({}, ["Ready"])
