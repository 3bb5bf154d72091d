"""Each mark agrees with the API, with the journal, or with what the component then does."""

import re
from dataclasses import replace
from unittest.mock import Mock

import orjson
import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events import UsageSampled
from core.lib.kube.objects import condition, is_deleting, is_true
from core.web.dashboard.application.cache import document_json
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.marks.text_rows import mark_rows
from core.web.dashboard.parts.rendering import detail_of, part_names
from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import fault, shop
from tests.support.traffic import failures
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db
WEB, PROBES = "object/deployments.apps/default/web", "pod/default/web-*#readinessProbe+livenessProbe"


@played_once
def web() -> World:
    world = World(members=1, workers=1)
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=0")
    probes = {
        f"{kind}Probe": {"exec": {"command": ["test", "!", "-e", f"/{kind}"]}} for kind in ("readiness", "liveness")
    }
    container = {"name": "nginx", "image": "nginx:1.27", "resources": {"requests": {"cpu": "100m"}}, **probes}
    world.patch(
        "deployments.apps",
        "default",
        "web",
        {"spec": {"replicas": 4, "template": {"spec": {"containers": [container]}}}},
    )
    world.run(100)
    return world


def drawn(view, *focus, **options):
    cards = [card for card in document_of(view, Query(focus, **options)).cards if card.is_subject or not focus]
    return [mark for card in cards for mark in (*card.marks, *(row.mark for row in card.rows)) if mark]


def marks(world, *focus):
    return drawn(view_of(world), *focus)


def assert_ends_with(world, timer, has_happened, early=1, late=2):
    assert timer.start <= world.now
    world.run(timer.due - world.now - early)
    assert not has_happened()
    world.run(early + late)
    assert has_happened()


def test_a_healthy_application_is_quiet_and_reads_no_disk():
    view = replace(view_of(web()), disk=Mock(side_effect=AssertionError))
    assert drawn(view) == []
    (slots,) = drawn(view, f"{WEB}#replicas")
    assert (slots.count, slots.bounds, [pod.state for pod in slots.pods]) == (4, [], ["ready"] * 4)
    assert not document_of(view, Query(["pod/default/web-*"])).is_changing


def test_a_stuck_rollout_stands_at_its_bounds_until_its_deadline():
    world = web()
    world.patch("deployments.apps", "default", "web", {"spec": {"progressDeadlineSeconds": 60}})
    kubectl(world, "set image deployment/web nginx=nginx:does-not-exist")
    world.run(28)
    slots, deadline = marks(world, WEB)
    status = world.get("deployments.apps", "default", "web")["status"]
    assert [bound.at for bound in slots.bounds] == [status["availableReplicas"], status["replicas"]] == [3, 5]
    assert [(pod.state, pod.is_old) for pod in slots.pods] == [("ready", True)] * 3 + [("failed", False)] * 2
    assert len({pod.letter for pod in slots.pods} - {""}) == 2
    assert [mark for mark in marks(world) if "pull 3 in" in mark.text]
    for key in (CAUSES, EXPLANATIONS):
        assert drawn(replace(view_of(world), hidden={key: "hidden"}), WEB, PROBES) == [replace(slots, bounds=[])]
    assert_ends_with(
        world, deadline, lambda: not is_true(world.get("deployments.apps", "default", "web"), "Progressing")
    )


@pytest.mark.parametrize(
    ("kind", "spec", "bounds"), [("StatefulSet", {"replicas": 2}, [1, 2]), ("DaemonSet", {}, [1, 2])]
)
def test_other_workloads_show_their_revisions(kind, spec, bounds):
    world, resource = World(members=1, workers=2), f"{kind.lower()}s.apps"
    template = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx:1.27"}]}}
    spec = spec | {"selector": {"matchLabels": {"app": "db"}}, "template": template}
    world.create(resource, {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    world.run(30)
    kubectl(world, f"set image {kind.lower()}/db db=nginx:does-not-exist")
    world.run(20)
    (slots,) = marks(world, f"object/{resource}/default/db")
    assert [(pod.letter, pod.is_old) for pod in slots.pods] == [("v1", True), ("v2", False)]
    assert [bound.at for bound in slots.bounds] == bounds


def test_a_failing_probe_names_its_pod_and_counts_to_the_threshold():
    world = web()
    assert [(mark.label, mark.text) for mark in marks(world, PROBES)] == [("", "passes")] * 2
    assert not document_of(view_of(world), Query([PROBES])).is_changing
    name = world.all("pods", "default")[2]["metadata"]["name"]
    kubectl(world, f"exec {name} -- touch /readiness")
    for count in (1, 2):
        document_json(view_of(world), Query())
        world.run(10)
        readiness, liveness = marks(world, PROBES)
        assert (readiness.label, readiness.results.count(False), readiness.remaining) == (name[-5:], count, 3 - count)
        assert all(liveness.results)
        assert f"{count} of 3 failures".encode() in document_json(view_of(world), Query())
        assert is_true(world.get("pods", "default", name), "Ready")
    world.run(10)
    assert not is_true(world.get("pods", "default", name), "Ready")
    assert [mark.text for mark in marks(world) if mark.tone] == ["fails: not ready"]
    view = view_of(world)
    assert orjson.loads(document_json(view, Query()))["is_changing"]
    with in_virtual_time(world):
        assert not drawn(ClusterView.at(view.cluster, view.now - 1), PROBES)
    assert not drawn(view, PROBES, is_recording=True)


def test_a_back_off_ends_with_the_restart_that_it_names():
    world = web()
    kubectl(world, "run crash --image=busybox:1.36 -- false")
    world.run(25)
    (timer,) = marks(world, "pod/default/crash#restartPolicy")
    assert (timer.text, timer.due - timer.start) == ("restart 3 in {time}", 20)
    assert_ends_with(
        world,
        timer,
        lambda: world.get("pods", "default", "crash")["status"]["containerStatuses"][0]["restartCount"] == 3,
    )


def test_a_grace_period_ends_with_the_pod():
    world = web()
    kubectl(world, "run slow --image=busybox:1.36 -- sleep 1000")
    world.run(10)
    world.api("delete", "pods", "default", "slow")
    assert_ends_with(world, *marks(world, "pod/default/slow"), lambda: len(world.all("pods", "default")) == 4)


def test_a_lost_node_becomes_not_ready_and_then_loses_its_pods():
    world = World(members=1, workers=2)
    world.create("pods", make_pod("web").on("worker-1").obj())
    world.run(20)
    fault(world, "kill", "node/worker-1")
    world.run(5)
    (heartbeat,) = marks(world, "node/worker-1#conditions")
    assert_ends_with(world, heartbeat, lambda: not is_true(world.get("nodes", "", "worker-1"), "Ready"), late=15)
    assert_ends_with(world, *marks(world, "pod/default/web"), lambda: is_deleting(world.get("pods", "default", "web")))


def test_an_autoscaler_shows_its_metric_and_its_wait():
    world = web()
    kubectl(world, "autoscale deployment web --max=5 --cpu-percent=50")
    world.run(100)
    gauge, timer = marks(world, "autoscaler/default/web")
    assert f"{gauge.text}/50%" in kubectl(world, "get hpa")
    assert_ends_with(world, timer, lambda: len(world.all("pods", "default")) < 4, early=16, late=18)
    assert not marks(world, "autoscaler/default/web#desiredReplicas")


def test_a_job_fails_when_no_attempt_remains():
    world = web()
    kubectl(world, "create job bad --image=busybox:1.36 -- false")
    world.patch("jobs.batch", "default", "bad", {"spec": {"backoffLimit": 2}})
    for remaining in (1, 0):
        world.run(20)
        slots, *timers, ticks = marks(world, "object/jobs.batch/default/bad")
        assert len(timers) == remaining
        job = world.get("jobs.batch", "default", "bad")
        assert (len(ticks.results), ticks.remaining, slots.text) == (
            job["status"]["failed"],
            remaining,
            "0 of 1 succeeded",
        )
        assert bool(condition(job, "Failed")) == (not remaining)


def test_a_cronjob_counts_down_unless_its_controller_is_down():
    world, subject = web(), "object/cronjobs.batch/default/tick"
    kubectl(world, "create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- true")
    assert_ends_with(world, marks(world, subject)[-1], lambda: world.all("jobs.batch"))
    assert [pod.workload for pod in marks(world, subject)[0].pods] == ["tick"]
    fault(world, "kill", "controller-manager")
    assert "timer" not in [mark.type for mark in marks(world, subject)]


def test_a_quota_a_budget_and_a_node_agree_with_kubectl():
    world = web()
    kubectl(world, "create quota budget --hard=pods=4,requests.cpu=1")
    kubectl(world, "create pdb web --selector=app=web --min-available=50%")
    world.run(5)
    quota = "object/resourcequotas/default/budget"
    assert [(mark.total / mark.limit, mark.tone) for mark in marks(world, quota)] == [(1, "wait"), (0.4, "")]
    assert [mark.row for mark in marks(world, f"{quota}#cpu")] == ["spec.hard.requests.cpu"]
    (budget,) = marks(world, "object/poddisruptionbudgets.policy/default/web")
    assert (len(budget.pods), budget.bounds[0].at) == (4, 2)
    disk, cpu = marks(world, "node/worker-1#cpu+ephemeral-storage")
    assert {each.workload: each.value for each in cpu.segments}["web"] == 400
    assert re.search(rf"cpu +\w+ \({cpu.text.split()[0]}%\)", kubectl(world, "describe node worker-1"))
    assert 0 < disk.segments[0].value < disk.limit


def test_a_claim_fills_with_its_files():
    world = web()
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "data", "namespace": "default"}, "spec": spec})
    pod = make_pod("db").image("nginx:1.27")
    pod.spec["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    pod.container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    world.create("pods", pod.obj())
    world.run(30)
    kubectl(world, "exec db -- dd if=/dev/zero of=/data/big bs=1M count=512")
    assert [mark.text for mark in marks(world, "claim/default/data#storage")] == ["50 % in use"]


def test_a_throttled_pod_shows_its_last_sample():
    world = shop()
    failures.throttling(world)
    samples = (row for past in view_of(world).journal(UsageSampled, most=20) for row in past.event.pods)
    usage = next(row for row in samples if "catalog" in row.pod and row.arrivals)
    queue, cpu, memory = marks(world, f"pod/{usage.pod}#queue+resources")
    assert (cpu.text, [bound.at for bound in cpu.bounds]) == (
        f"{usage.cpu}m, throttled",
        [usage.cpu_request, usage.cpu_limit],
    )
    assert memory.segments[0].value == usage.memory << 20
    assert queue.tone == ("bad" if usage.refused else "wait")
    assert cpu in marks(world)


def test_a_folded_deployment_shows_the_pods_that_it_lacks():
    world = web()
    kubectl(world, "create deployment bad --image=nginx:does-not-exist")
    world.run(5)
    fault(world, "kill", "controller-manager")
    kubectl(world, "scale deployment bad --replicas=3")
    (slots,) = [mark for mark in marks(world) if mark.type == "slots"]
    assert (len(slots.pods), slots.count, slots.label, slots.text) == (1, 3, "Deployment", "0 of 3 ready")


def test_objects_with_few_or_unusual_fields_are_drawn():
    world = web()
    metadata = {"name": "odd", "namespace": "default"}
    for resource in ("resourcequotas", "poddisruptionbudgets.policy"):
        world.create(resource, {"metadata": dict(metadata)})
    world.create("nodes", {"metadata": {"name": "odd"}})
    owner = {"apiVersion": "example.com/v1", "kind": "Deployment", "name": "a/b", "uid": "1", "controller": True}
    pod = make_pod("odd").obj()
    pod["metadata"]["ownerReferences"] = [owner]
    world.create("pods", pod)
    kubectl(world, "create quota none --hard=secrets=0")
    kubectl(world, "create service externalname odd --external-name=example.com")
    kubectl(world, "create cronjob odd --image=busybox:1.36 --schedule='0 0 30 2 *'")
    for seconds in (0, 20):
        world.run(seconds)
        view = view_of(world)
        cards = document_of(view, Query(["node/odd", "pod/default/odd", "object/*/default/*"])).cards
        assert document_of(view, Query(opened=[card.id for card in cards])).cards
        assert "odd" in [card.name for card in traffic_map(view).cards]
        assert mark_rows(view, [], None)["rows"]
        assert all(detail_of(view, name).summary for name in part_names(view, 10))


def test_the_invented_usage_of_a_stand_in_is_no_warning():
    world, pod = web(), make_pod("unknown")
    pod.spec["containers"] = [{"name": "app", "image": "example.com/app:1", "resources": {"limits": {"cpu": "1m"}}}]
    world.create("pods", pod.obj())
    world.run(40)
    (cpu,) = marks(world, "pod/default/unknown#limits.cpu")
    assert (cpu.text, cpu.tone) == ("1m, stand-in", "")


@pytest.mark.parametrize(("hard", "replicas", "amounts"), [(450, 5, [400, 100]), (300, 4, [400])])
def test_an_exceeded_quota_extends_beyond_its_bound(hard, replicas, amounts):
    world = web()
    kubectl(world, f"create quota budget --hard=pods=9,requests.cpu={hard}m")
    world.run(5)
    kubectl(world, f"scale deployment web --replicas={replicas}")
    world.run(5)
    pods, cpu = marks(world, "object/resourcequotas/default/budget")
    assert (pods.tone, cpu.tone) == ("", "bad")
    assert ([each.value for each in cpu.segments], cpu.bounds[0].at, cpu.limit) == (amounts, hard, sum(amounts))


def test_the_back_off_of_a_job_ends_with_its_next_pod():
    world = web()
    kubectl(world, "create job bad --image=busybox:1.36 -- false")
    world.run(20)
    (timer,) = [mark for mark in marks(world, "object/jobs.batch/default/bad#failed") if mark.type == "timer"]
    before = len(world.all("pods", "default"))
    assert timer.due - timer.start == pytest.approx(20)
    assert_ends_with(world, timer, lambda: len(world.all("pods", "default")) > before)


@pytest.mark.parametrize("medium", ["", "Memory"])
def test_an_empty_dir_fills_to_its_size_limit(medium):
    world, pod = web(), make_pod("app").image("nginx:1.27")
    pod.spec["volumes"] = [{"name": "cache", "emptyDir": {"medium": medium, "sizeLimit": "4Mi"}}]
    pod.container["volumeMounts"] = [{"name": "cache", "mountPath": "/cache"}]
    world.create("pods", pod.obj())
    world.run(10)
    kubectl(world, "exec app -- dd if=/dev/zero of=/cache/big bs=1M count=1")
    (gauge,) = marks(world, "pod/default/app#sizeLimit")
    assert (gauge.label, gauge.text) == ("emptyDir cache", "25 % in use")
