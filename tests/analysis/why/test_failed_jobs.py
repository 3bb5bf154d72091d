"""A Job that has failed keeps the reason of the Pods that its controller has deleted."""

import pytest

from core.analysis.incidents.explanations import explain
from core.analysis.incidents.fixes.client import find_fix_for_inline
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.lookups import cluster, create, staged
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

JOB = "object/jobs.batch/default/count"


def job(container: dict, pod: dict | None = None, **spec: int) -> str:
    containers = [{"name": "main", "image": "busybox"} | container]
    template = {"spec": {"restartPolicy": "OnFailure", "containers": containers, **(pod or {})}}
    return create("batch/v1", "Job", "count", spec={"template": template, **spec})


@played_once
def without_shell() -> World:
    return staged(cluster(), job({"command": ["echo one; echo two"]}, backoffLimit=2), seconds=90)


def test_a_job_counts_restarts_and_keeps_the_advice_for_its_deleted_pod() -> None:
    world = without_shell()
    assert not [pod for pod in world.all("pods", "default") if pod["metadata"]["name"].startswith("count")]
    text, _ = asked(view_of(world), JOB)
    assert "Its containers were restarted 2 times, and its backoffLimit is 2." in text
    assert "was deleted. Its last status was" in text
    assert "Container main could not be started" in text
    assert "spec.template.spec.containers[0].command in Job count" in text
    assert explain(view_of(world), JOB).advice == "Only a shell can run this line. Pass it to sh -c."


def test_the_correction_of_a_deleted_pod_goes_to_its_job() -> None:
    (edit,) = find_fix_for_inline(view_of(without_shell()), JOB).fix.edits
    assert edit.after["spec"]["template"]["spec"]["containers"][0]["command"] == ["sh", "-c", "echo one; echo two"]


def test_visitors_get_the_reason_and_a_recording_gets_it_without_the_command() -> None:
    view = view_of(without_shell())
    assert "Container main could not be started" in asked(read_only_view(view), JOB)[0]
    text, _ = asked(redacted_view(ClusterView.at(view.cluster, view.now)), JOB)
    assert "Container main could not be started" in text
    assert "echo one" not in text


@pytest.mark.parametrize(
    ("container", "pod", "reason"),
    [
        ({"image": "busybox:nope-x"}, {}, "spec.template.spec.containers[0].image in Job count"),
        ({}, {"nodeSelector": {"disk": "ssd"}}, "didn't match Pod's node affinity/selector"),
    ],
    ids=["image", "node"],
)
def test_a_pod_that_never_started_needs_no_longer_deadline(container: dict, pod: dict, reason: str) -> None:
    view = view_of(staged(cluster(), job(container, pod, activeDeadlineSeconds=20), seconds=30))
    assert reason in asked(view, JOB)[0]
    assert "longer deadline" not in explain(view, JOB).advice


def test_a_job_whose_pod_is_still_terminating_announces_no_next_pod() -> None:
    view = view_of(staged(cluster(), job({"command": ["sleep", "1d"]}, activeDeadlineSeconds=10), seconds=15))
    assert "next Pod" not in asked(view, JOB)[0]
    assert "longer deadline" in explain(view, JOB).advice


def test_the_incident_of_a_failed_job_has_the_reason_of_its_deleted_pod() -> None:
    view = view_of(without_shell())
    story = story_of(view, incidents(view)[0])
    assert [each.advice for each in story.mismatches] == ["Only a shell can run this line. Pass it to sh -c."]
