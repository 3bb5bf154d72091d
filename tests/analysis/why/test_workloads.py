"""What controllers keep up: rollouts that stick, Jobs that do not end, autoscalers that do nothing."""

from dataclasses import replace
from typing import Any

import pytest

from core.analysis.why.chains import answer_of
from core.analysis.why.subjects import subject_at
from core.journal.events import Reconciled
from core.kubernetes.controllers.workloads.history import revision_data
from core.lib.kube.objects import Obj
from tests.support.analysis.why.asked import asked
from tests.support.builders import Builder, make_node, make_pod
from tests.support.kubernetes.controllers.workloads.autoscalers import make_hpa
from tests.support.web.dashboard.scene import past, scene, stamp

pytestmark = pytest.mark.quick

WEB = "object/deployments.apps/default/web"
NO_MANAGER = {"states": {"controller-manager": "stopped"}}


LABELS = {"app": "web"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": make_pod().obj()["spec"]}


def workload(kind: str = "Deployment", name: str = "web", conditions: list[Obj] | None = None, **spec: Any) -> Obj:
    """Return a workload that asks for three Pods. Its status reports no Pod, because only the Pods count."""
    usual = {"replicas": 3, "progressDeadlineSeconds": 600, "selector": {"matchLabels": LABELS}, "template": TEMPLATE}
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {
            "name": name,
            "namespace": "default",
            "uid": f"uid-{name}",
            "generation": 2,
            "creationTimestamp": stamp(200),
        },
        "spec": usual | spec,
        "status": {"observedGeneration": 2, "conditions": conditions or []},
    }


def ready_pod(name: str, owner: Obj, since: float = 100) -> Obj:
    ready = {"type": "Ready", "status": "True", "lastTransitionTime": stamp(since)}
    pod = make_pod(name).labels(LABELS).on("worker-1").created(stamp(since)).owned_by(owner).obj()
    return pod | {"status": {"phase": "Running", "conditions": [ready]}}


def progressing(reason: str = "ReplicaSetUpdated") -> Obj:
    return {"type": "Progressing", "status": "True", "reason": reason, "lastUpdateTime": stamp(100)}


SHORT = workload(conditions=[progressing()])
SET = Builder(workload("ReplicaSet", "web-1")).labels(LABELS).owned_by(SHORT).obj()
OLD_TEMPLATE = TEMPLATE | {"spec": make_pod().image("nginx:1.26").obj()["spec"]}
OLD_SET = Builder(workload("ReplicaSet", "web-0", template=OLD_TEMPLATE)).labels(LABELS).owned_by(SHORT).obj()
POD = make_pod("web-1-x").labels(LABELS).owned_by(SET).obj()
TWO_READY = [ready_pod(f"web-1-{letter}", SET) for letter in "ab"]
THREE_OLD = [OLD_SET, *(ready_pod(f"web-0-{letter}", OLD_SET) for letter in "abc")]
ROLLOUTS: dict[str, tuple[list[Obj], dict[str, Any], tuple[str, ...]]] = {
    "a pod is Pending": (
        [SHORT, SET, POD, *TWO_READY],
        {},
        (
            (
                "Why are only 2 of 3 Pods ready? [waits] web-1-x is Pending. [waits] The scheduler has not "
                "chosen a node for web-1-x yet"
            ),
            "→ In 8 min 20 s: unless the rollout progresses, the Deployment reports ProgressDeadlineExceeded.",
        ),
    ),
    "none is made yet": (
        [workload(), SET],
        {},
        ("Why are 0 of 3 Pods ready? [waits] Its Pods are being created.",),
    ),
    "late": (
        [workload(conditions=[progressing("ProgressDeadlineExceeded")])],
        {},
        ("→ The Deployment has exceeded its progress deadline; Kubernetes does not roll it back automatically.",),
    ),
    "refused": (
        [
            workload(conditions=[{"type": "ReplicaFailure", "status": "True", "message": "exceeded quota"}]),
            SET,
        ],
        {"journal": [past(Reconciled("controller-manager", "replicaset", "default/web-1", retry_after=10), age=4)]},
        ("The API server rejects its Pods: exceeded quota.", "→ In 6 s: the replicaset controller retries."),
    ),
    "of the old template": (
        [workload(), SET, POD, *THREE_OLD],
        {},
        ("Why is the rollout not complete? [waits] web-1-x is Pending.",),
    ),
    "unseen": (
        [workload() | {"status": {"observedGeneration": 1}}],
        {},
        ("Its controller has not observed the new desired state yet.",),
    ),
    "paused": (
        [workload(paused=True), *THREE_OLD],
        {},
        ("Its rollout is paused. → The rollout continues once you resume it.",),
    ),
    "unminded": (
        [SHORT],
        NO_MANAGER,
        ("It is not being reconciled: the controller manager has been stopped for 1 min.",),
    ),
}


@pytest.mark.parametrize(("objects", "around", "says"), ROLLOUTS.values(), ids=ROLLOUTS)
def test_workload_says_what_it_lacks(objects: list[Obj], around: dict[str, Any], says: tuple[str, ...]) -> None:
    text, _ = asked(scene(*objects, **around), WEB)
    assert [part for part in says if part not in text] == [], text


def test_next_pods_are_made_when_those_there_are_ready() -> None:
    text, _ = asked(scene(SHORT, SET, *TWO_READY), WEB)
    assert "The existing Pods are ready, and the next ones are being created." in text


NODE = make_node("worker-1").obj()
NODE["metadata"]["creationTimestamp"] = stamp(0)


@pytest.mark.parametrize(
    ("resource", "kind"),
    [("daemonsets.apps", "DaemonSet"), ("statefulsets.apps", "StatefulSet"), ("deployments.apps", "Deployment")],
)
def test_rollout_waits_for_min_ready_seconds(resource: str, kind: str) -> None:
    obj = workload(kind, minReadySeconds=10)
    owned = [SET] if kind == "Deployment" else []
    pods = (ready_pod(name, [obj, *owned][-1], since) for name, since in (("web-0", 100), ("web-1", 4)))
    text, _ = asked(scene(NODE, obj, *owned, *pods), f"object/{resource}/default/web")
    assert "web-1 is ready, but counts as available only after 10 s (minReadySeconds)." in text
    assert "→ In 6 s: web-1 becomes available if it stays ready." in text


def outdated_daemon(daemons: Obj) -> Obj:
    pod = ready_pod("old", daemons)
    pod["metadata"]["labels"] = LABELS | {"controller-revision-hash": "old"}
    return pod


def revision_of(owner: Obj) -> Obj:
    meta = {"name": "web-new", "namespace": "default", "labels": {"controller-revision-hash": "new"}}
    revision = {"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": meta, "revision": 1}
    return Builder(revision | {"data": revision_data(owner)}).owned_by(owner).obj()


def test_on_delete_waits_for_the_user() -> None:
    daemons = workload("DaemonSet", updateStrategy={"type": "OnDelete"})
    view = scene(NODE, daemons, revision_of(daemons), outdated_daemon(daemons))
    text, _ = asked(view, "object/daemonsets.apps/default/web")
    assert "Its update strategy is OnDelete" in text
    assert "each Pod gets the new template once you delete it" in text.replace("Each", "each")


def test_daemon_set_waits_for_a_terminating_pod() -> None:
    daemons = workload("DaemonSet")
    pod = outdated_daemon(daemons)
    pod["metadata"] |= {"deletionTimestamp": stamp(-20), "deletionGracePeriodSeconds": 30}
    text, _ = asked(scene(NODE, daemons, pod), "object/daemonsets.apps/default/web")
    assert "old has not been deleted yet" in text


def test_workload_that_has_what_it_wants_raises_no_question() -> None:
    daemons = workload("DaemonSet", "d")
    daemon = ready_pod("d-x", daemons)
    daemon["metadata"]["labels"] = LABELS | {"controller-revision-hash": "new"}
    moment = scene(NODE, workload(replicas=2), SET, *TWO_READY, daemons, revision_of(daemons), daemon)
    assert [asked(moment, each) for each in (WEB, "object/daemonsets.apps/default/d")] == [("", "")] * 2


def test_a_partition_keeps_old_pods_without_a_question() -> None:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}
    stateful = workload("StatefulSet", replicas=1, updateStrategy=strategy)
    view = scene(NODE, stateful, revision_of(stateful), ready_pod("web-0", stateful))
    assert asked(view, "object/statefulsets.apps/default/web") == ("", "")


def job(status: Obj | None = None, conditions: list[Obj] | None = None, **spec: Any) -> Obj:
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {"name": "sum", "namespace": "default", "uid": "uid-sum", "creationTimestamp": stamp(100)},
        "spec": {
            "completions": 1,
            "parallelism": 1,
            "backoffLimit": 2,
            "template": {"spec": {"restartPolicy": "Never"}},
        }
        | spec,
        "status": {"conditions": conditions or []} | (status or {}),
    }


def failed(name: str) -> Obj:
    pod = make_pod(name).on("worker-1").owned_by(job()).created(stamp(30)).phase("Failed").obj()
    ended = {"terminated": {"exitCode": 1, "reason": "Error", "finishedAt": stamp(4)}}
    pod["status"]["containerStatuses"] = [{"name": "app", "state": ended, "restartCount": 0}]
    return pod


GIVEN_UP = [{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded", "lastTransitionTime": stamp(10)}]
JOBS: dict[str, tuple[list[Obj], dict[str, Any], tuple[str, ...]]] = {
    "suspended": (
        [job(suspend=True)],
        {},
        ("Why has it not started? [waits] It is suspended. → Its Pods are created once you resume it.",),
    ),
    "unminded": (
        [job()],
        NO_MANAGER,
        ("Why has it not finished? [fails] It is not being reconciled: the controller manager",),
    ),
    "resting after a failure": (
        [job({"failed": 1}), failed("sum-1")],
        {},
        (
            "[fails] 1 of its Pods has failed; the Job fails when that number exceeds its backoffLimit of 2.",
            "Container app exited 4 s ago with code 1.",
            "→ In 6 s: the Job controller creates the next Pod.",
        ),
    ),
    "its pod is Pending": ([job(), make_pod("sum-1").owned_by(job()).obj()], {}, ("[waits] sum-1 is Pending.",)),
    "late": (
        [job({"startTime": stamp(20)}, activeDeadlineSeconds=60)],
        {},
        (
            "[waits] The Job controller is creating its next Pod.",
            "→ In 40 s: the Job reaches activeDeadlineSeconds, and its Pods are terminated.",
        ),
    ),
    "given up": (
        [job({"failed": 3}, GIVEN_UP, ttlSecondsAfterFinished=70), failed("sum-1")],
        {},
        (
            "Why did it fail? [fails] 3 of its Pods failed, and its backoffLimit is 2.",
            "→ In 1 min: the Job and its Pods are deleted.",
        ),
    ),
}


@pytest.mark.parametrize(("objects", "around", "says"), JOBS.values(), ids=JOBS)
def test_job_says_why_it_does_not_end(objects: list[Obj], around: dict[str, Any], says: tuple[str, ...]) -> None:
    text, _ = asked(scene(make_node("worker-1").obj(), *objects, **around), "object/jobs.batch/default/sum")
    assert [part for part in says if part not in text] == [], text


@pytest.mark.parametrize(
    ("spec", "reason"),
    [
        ({"parallelism": 0}, "Its parallelism is 0, so the Job controller creates no Pods."),
        ({"managedBy": "example.com/queue"}, "The Job controller ignores it, because example.com/queue manages it."),
    ],
)
def test_job_that_gets_no_pod_promises_none(spec: Obj, reason: str) -> None:
    text, _ = asked(scene(job(**spec)), "object/jobs.batch/default/sum")
    assert reason in text
    assert "next Pod" not in text


def test_job_that_works_says_that_its_pods_do() -> None:
    pod = make_pod("sum-1").owned_by(job()).obj() | {
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    }
    assert "1 of its Pods is still running." in asked(scene(job(), pod), "object/jobs.batch/default/sum")[0]
    other = make_pod("sum-2").owned_by(job()).obj() | {"status": pod["status"]}
    assert "2 of its Pods are still running." in asked(scene(job(), pod, other), "object/jobs.batch/default/sum")[0]
    done = job(conditions=[{"type": "Complete", "status": "True"}])
    assert asked(scene(done), "object/jobs.batch/default/sum") == ("", "")


def test_a_shared_view_explains_a_job() -> None:
    template = {"metadata": {}, "spec": make_pod("sum").obj()["spec"]}
    view = replace(scene(job(suspend=True, template=template)), is_shared=True)
    assert "suspend" in asked(view, "object/jobs.batch/default/sum")[0]


def scaler(*conditions: tuple[str, str, str, str], is_measured: bool = True) -> Obj:
    hpa = make_hpa(most=5) | {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler"}
    names = "type", "status", "reason", "message"
    measured = [{"type": "Resource"}] if is_measured else []
    return hpa | {
        "status": {"currentMetrics": measured, "conditions": [dict(zip(names, row, strict=True)) for row in conditions]}
    }


def idle(message: str) -> Obj:
    return scaler(("ScalingActive", "False", "FailedGetResourceMetric", message))


SCALERS: dict[str, tuple[Obj, dict[str, Any], str]] = {
    "unminded": (
        scaler(),
        NO_MANAGER,
        "The desired number of replicas is not being calculated: the controller manager",
    ),
    "of young pods": (
        idle("did not receive metrics for targeted pods"),
        {},
        "Its Pods have no metrics yet: they have just started",
    ),
    "of nothing": (
        scaler(("AbleToScale", "False", "FailedGetScale", 'deployments.apps "web" not found')),
        {},
        "Its scale target, Deployment web, does not exist.",
    ),
    "for another reason": (idle("scaling is disabled."), {}, "Why is it not scaling? [fails] Scaling is disabled."),
    "new": (
        scaler(is_measured=False),
        {},
        "It has not collected any metrics yet. → In 15 s: the autoscaler checks the metrics again.",
    ),
    "at its end": (
        scaler(("ScalingLimited", "True", "TooManyReplicas", "")),
        {},
        "The metrics call for more Pods than maxReplicas (5) allows.",
    ),
    "on its way down": (
        scaler(("AbleToScale", "True", "ScaleDownStabilized", "")),
        {},
        (
            "The metrics call for fewer Pods, but the stabilization window keeps the highest recommendation of the "
            "last 5 min."
        ),
    ),
    "on its way up": (
        scaler(("AbleToScale", "True", "ScaleUpStabilized", "")),
        {},
        "The metrics call for more Pods, but the stabilization window keeps the lowest recent recommendation.",
    ),
    "at rest": (scaler(), {}, ""),
}


@pytest.mark.parametrize(("hpa", "around", "says"), SCALERS.values(), ids=SCALERS)
def test_autoscaler_says_what_keeps_it(hpa: Obj, around: dict[str, Any], says: str) -> None:
    text, _ = asked(scene(hpa, **around), "autoscaler/default/web")
    assert says in text
    assert bool(says) == bool(text)


def test_unfinished_rollout_is_named_as_a_cause() -> None:
    view = scene(workload(), SET, POD, *THREE_OLD)
    assert answer_of(view, subject_at(view, WEB)).symptom.statement_about("web") == "web has not finished rolling out"


@pytest.mark.usefixtures("lenient_guard")
def test_a_workload_that_cannot_be_read_has_no_explanation() -> None:
    odd = workload(replicas="many")
    view = scene(odd)
    answer = answer_of(view, subject_at(view, "object/deployments.apps/default/web"))
    assert answer.symptom.question == "Why is there no explanation?"
