"""The parts of the diagram that the server renders. `scenes/test_scenes.py` opens them in a browser."""

import html
import json
import re

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.pods import node_of, requests_of
from core.models import LabRun
from core.web.dashboard.marks import text_rows
from core.web.dashboard.parts.names import parts_problem
from core.web.dashboard.parts.rendering import detail_of, part_names
from core.web.dashboard.parts.subjects import part_about
from tests.support.web.dashboard.recorded_site import in_virtual_time, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def page(world: World, path: str) -> str:
    return list(responses_of(world, path).values())[-1].decode()


def test_workload_shows_revisions_and_bounds_now_in_the_past_and_as_text() -> None:
    world = clusters.bad_rollout()
    for path in ("part?name=workload/default/api", "text/?parts=workload/default/api"):
        text = page(world, path)
        assert "Revision 2 · busybox:1.37" in text
        assert "min. 3 available, max. 5" in text
    earlier = page(world, "part?name=workload/default/api&at=12")
    assert "4 ready, 0 not ready" in earlier
    assert "Revision 2" not in earlier
    assert "min. 3 available" not in earlier


def test_scheduler_shows_the_scores_and_the_selected_node() -> None:
    text = page(clusters.two_tiers(), "part?name=scheduler/default/web-*")
    assert (text.count("<p>score "), text.count("<p>selected"), text.count("passes the filters")) == (3, 1, 2)


def test_every_part_of_a_cluster_with_a_lost_node_opens_now_and_in_the_past() -> None:
    world = clusters.kubeadm_lost_worker()
    with in_virtual_time(world):
        for view in (ClusterView.of(world.cluster), ClusterView.at(world.cluster, world.now - 30)):
            names = part_names(view, 100)
            assert len(names) > 8
            assert [name for name in names if not detail_of(view, name).groups] == []


@pytest.mark.parametrize("hidden", [EXPLANATIONS, "node/worker-2"])
def test_no_part_opens_while_an_exercise_hides_something(hidden: str) -> None:
    world = clusters.lost_node()
    paths = ["part?name=node/worker-2", "part?name=workload/default/web&at=30", "text/?parts=scheduler/default/web-*"]
    assert all("part-card" in page(world, path) for path in paths)
    LabRun.objects.create(cluster=world.cluster, lab="blind-drill", fog={hidden: "hidden"})
    assert not any("part-card" in page(world, path) for path in paths)


def test_step_that_hides_its_cause_shows_the_queue_but_not_the_autoscalers_range() -> None:
    world = clusters.autoscaled_overload()
    LabRun.objects.create(cluster=world.cluster, lab="blind-drill", fog={CAUSES: "hidden"})
    text = page(world, "part?name=workload/default/storefront")
    assert "Queue: full" in text
    assert "range" not in text


def test_wrong_names_get_a_message() -> None:
    world = clusters.two_tiers()
    for name in ("", "<b>", "node/%00", "node/" + "a" * 5000):
        assert "no such part" in page(world, f"part?name={name}")
    for name in ("node/gone", "workload/default/gone", "scheduler/default/gone-*"):
        assert "was not found" in page(world, f"part?name={name}")


@pytest.mark.parametrize("names", ["kubelet", "workload/web", "node/*", "node/a node/b", "etcd node/a", "none etcd"])
def test_lesson_cannot_name_parts_that_would_not_open(names: str) -> None:
    assert parts_problem(names.split())


def test_workloads_of_different_kinds_can_share_a_name() -> None:
    world = clusters.two_tiers()
    spec = {"containers": [{"name": "job", "image": "redis:7"}], "restartPolicy": "Never"}
    metadata = {"name": "web", "namespace": "default"}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": spec}}}
    world.create("jobs.batch", job)
    world.run(3)
    with in_virtual_time(world):
        view = ClusterView.of(world.cluster)
        [pod] = [pod for pod in view.objects.all("pods") if "job-name" in labels_of(pod)]
        panels = [("object", "jobs.batch/default/web"), ("pod", str(key_of(pod)))]
        names = [part_about(view, *panel) for panel in [*panels, ("object", "deployments.apps/default/web")]]
        assert [detail_of(view, name).summary[-1].title for name in names] == ["Job web", "Job web", "Deployment web"]
        assert {*names, "workload/default/api"} <= set(part_names(view, 10))
        assert all(name in detail_of(view, "workload/default/web").note for name in names)
        assert "was not found" in detail_of(view, "workload/default/job/api").note
    assert parts_problem(["workload/default/unknown/web"])


def test_scheduler_counts_a_bound_pod_once_on_each_node() -> None:
    world = clusters.overload()
    pods = world.all("pods")
    pod = next(each for each in pods if requests_of(each).get("cpu"))
    cards = page(world, f"part?name=scheduler/{key_of(pod)}").split('data-contains="node/')[1:]
    assert cards
    for card in cards:
        gauge = json.loads(html.unescape(re.findall('data-mark="(.*?)"', card)[0]))
        counted = [each for each in pods if each is pod or card.startswith(node_of(each))]
        assert sum(each["value"] for each in gauge["segments"]) == sum(
            requests_of(each).get("cpu", 0) for each in counted
        )


def test_text_view_states_the_marks_of_failing_objects_first(monkeypatch: pytest.MonkeyPatch) -> None:
    def values() -> str:
        return page(world, "text/").partition('id="mark-values"')[2].partition("<h2>")[0]

    world = clusters.failing_pods()
    text = values()
    for words in (
        "4 ready, 0 not ready, 4 desired",
        "readinessProbe fails",
        "% requested",
        "heartbeat due within",
        "(request 100m)",
    ):
        assert words in text
    assert "{time}" not in text
    monkeypatch.setattr(text_rows, "OBJECTS_MAX", 1)
    text = values()
    assert text.count("#pod/") == 1
    assert re.search(r"restart \d+ in \d", text)
    assert "Not shown" in text
    LabRun.objects.create(cluster=world.cluster, lab="blind-drill", fog={EXPLANATIONS: "hidden"})
    assert not re.search("restart|heartbeat|requested|available", values())
