"""Workloads and other objects: what is wanted, there, missing, made."""

from dataclasses import replace
from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.lib.kube.objects import Obj
from core.web.dashboard.inspect.object.panel import thing
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from core.web.dashboard.inspect.workload import facts, words
from core.web.dashboard.inspect.workload.facts import Workload
from core.web.dashboard.inspect.workload.panel import workloads
from tests.support.builders import Builder, make_pod
from tests.support.kubernetes.controllers.stage import LABELS, template
from tests.support.web.dashboard.scene import scene, stamp

pytestmark = pytest.mark.quick

WEB = Workload("deployments.apps", "Deployment", "default/web", want=3, have=3, ready=3, updated=3)
JOB = replace(WEB, resource="jobs.batch", kind="Job")
NIGHTLY = Workload("cronjobs.batch", "CronJob", "default/nightly", schedule="0 3 * * *")
NO_MANAGER = Unavailability(FailurePoint.PROCESS, "the controller manager", "stopped", 60)

WELL = {
    "as wanted": (
        WEB,
        ("Why is nothing happening? The current state matches the desired state, so the controller has nothing to do."),
    ),
    "a Job that is done": (JOB, "The Job is complete."),
    "a CronJob": (NIGHTLY, "It is waiting for its next scheduled time, when it creates a Job."),
    "31 February": (
        replace(NIGHTLY, schedule="0 0 31 2 *"),
        "No date matches its schedule, so it never creates a Job.",
    ),
    "29 February": (replace(NIGHTLY, schedule="0 0 29 2 *"), "It is waiting for its next scheduled time"),
    "suspended": (
        replace(JOB, ready=0, is_suspended=True),
        "It is suspended, so no Pods are created until you resume it.",
    ),
    "as wanted, unminded": (
        replace(WEB, manager=NO_MANAGER),
        (
            "The controller manager has been stopped for 1 min, so this workload is not being reconciled. "
            "Its Pods: 3 of 3 ready."
        ),
    ),
    "a CronJob, unminded": (
        replace(NIGHTLY, manager=NO_MANAGER),
        (
            "Why is nothing changing? The controller manager has been stopped for 1 min, so this workload is not "
            "being reconciled."
        ),
    ),
}
LACKING = {
    "one is missing": replace(WEB, ready=2),
    "in the middle of a rollout": replace(WEB, updated=1),
    "too many": replace(WEB, have=5),
    "unseen": replace(WEB, is_seen=False),
    "missing, unminded": replace(WEB, ready=1, manager=NO_MANAGER),
}


@pytest.mark.parametrize(("workload", "says"), WELL.values(), ids=WELL)
def test_workload_that_lacks_nothing_says_why_nothing_happens(workload: Workload, says: str) -> None:
    assert says in words.why(workload).text
    assert not words.is_lacking(workload)


@pytest.mark.parametrize("workload", LACKING.values(), ids=LACKING)
def test_workload_that_is_not_as_wanted_lacks_something(workload: Workload) -> None:
    assert words.is_lacking(workload)


def deployment(name: str = "web", **status: Any) -> Obj:
    """One that wants three Pods. Its status says that they are ready."""
    meta = {"name": name, "namespace": "default", "uid": f"uid-{name}", "generation": 2, "creationTimestamp": stamp(50)}
    usual = {"replicas": 3, "readyReplicas": 3, "updatedReplicas": 3, "observedGeneration": 2}
    spec = {"replicas": 3, "selector": {"matchLabels": LABELS}, "template": template()}
    obj = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": spec}
    return obj | {"status": usual | status}


def replica_set(owner: Obj) -> Obj:
    made = deployment(f"{owner['metadata']['name']}-1") | {"kind": "ReplicaSet"}
    return Builder(made).labels(LABELS).owned_by(owner).obj()


def with_pods(owner: Obj, count: int) -> list[Obj]:
    """A Deployment, its ReplicaSet and `count` ready Pods."""
    made = replica_set(owner)
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    pods = (make_pod(f"{made['metadata']['name']}-{number}").labels(LABELS).owned_by(made) for number in range(count))
    return [owner, made, *(pod.obj() | {"status": status} for pod in pods)]


class TestFacts:
    def test_controller_has_seen_what_it_observed(self) -> None:
        assert facts.read(scene(), "deployments.apps", deployment()).is_seen
        assert not facts.read(scene(), "deployments.apps", deployment(observedGeneration=1)).is_seen

    def test_what_another_workload_made_is_found_in_that(self) -> None:
        web = deployment()
        assert [one.key for one in facts.every(scene(web, replica_set(web)))] == ["default/web"]


def test_list_counts_what_lacks_something() -> None:
    panel = workloads(scene(*with_pods(deployment(), 3), *with_pods(deployment("shop"), 1)), "")
    assert panel.why == ("Are all workloads in their desired state? No, 1 of 2 is not. Open it to see why.", True)
    assert panel.rows["rows"][0][1:] == ("default/shop", "Deployment", "1 of 3 ready", True)
    assert workloads(scene(*with_pods(deployment(), 3)), "").why.text.endswith("Yes, all of them are.")
    assert workloads(scene(), "").why.text.endswith("The cluster has no workloads yet.")


class TestObject:
    def test_workload_shows_what_it_made_and_who_wants_it(self) -> None:
        moment = scene(*with_pods(deployment(), 1))
        top, middle = (thing(moment, key) for key in ("deployments.apps/default/web", "replicasets.apps/default/web-1"))
        assert [(row.subject, row.words) for row in top.rows["made"]] == [
            ("object/replicasets.apps/default/web-1", "1 of 3 ready")
        ]
        assert [(row.subject, row.words) for row in middle.rows["made"]] == [("pod/default/web-1-0", "Running")]
        assert [owner.subject for owner in middle.facts.owners] == ["object/deployments.apps/default/web"]
        assert {("desired", 3), ("current", 1), ("ready", 1), ("created", "50 s ago")} <= set(top.figures)

    def test_schedule_is_shown_instead_of_numbers(self) -> None:
        meta = {"name": "nightly", "namespace": "default", "uid": "u"}
        cron = {
            "apiVersion": "batch/v1",
            "kind": "CronJob",
            "metadata": meta,
            "spec": {"schedule": "0 3 * * *"},
            "status": {"active": [{}]},
        }
        assert {("schedule", "0 3 * * *"), ("active", 1)} <= set(
            thing(scene(cron), "cronjobs.batch/default/nightly").figures
        )

    def test_thing_of_no_namespace_is_named_alone(self) -> None:
        panel = thing(
            scene({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "uid": "u"}}),
            "namespaces/shop",
        )
        assert panel.why == (
            (
                "What is it? An object of kind Namespace. Its YAML below shows everything that the cluster stores "
                "about it."
            ),
            False,
        )
        assert panel.commands[0] == "kubectl get namespaces shop -o yaml"

    def test_events_about_it_are_told_the_newest_first(self) -> None:
        about = {"kind": "Deployment", "name": "web", "namespace": "default"}
        events = [
            {
                "apiVersion": "v1",
                "kind": "Event",
                "metadata": {"name": name, "namespace": "default"},
                "involvedObject": about | {"name": subject},
                "reason": name,
                "type": "Warning" if name == "b" else "Normal",
                "lastTimestamp": stamp(age),
            }
            for name, subject, age in (("a", "web", 9), ("b", "web", 3), ("c", "shop", 1))
        ]
        found = thing(scene(deployment(), *events), "deployments.apps/default/web").facts.events
        assert [(event.reason, event.age, event.is_warning) for event in found] == [("b", 3, True), ("a", 9, False)]

    @pytest.mark.parametrize("subject", ["nonsense/a/b", "pods", "pods/default/gone", "deployments.apps/web"])
    def test_what_is_not_there_is_said(self, subject: str) -> None:
        with pytest.raises(NothingThere):
            thing(scene(deployment()), subject)


def test_surplus_pods_are_counted() -> None:
    assert words.why(replace(WEB, have=5)).text.endswith("is terminating the Pods that exceed the desired count (2).")
