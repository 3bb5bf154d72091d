"""An open goal says what the cluster did, and a command that changed nothing gets a reason."""

from pathlib import Path
from unittest.mock import patch

import pytest

from core.teaching.expressions.last_command import last_command
from core.teaching.goals.advice.meanings import meaning_of_change
from core.teaching.goals.advice.near_misses import is_stated
from core.teaching.goals.advice.routes import ingress_rules
from core.teaching.goals.advice.schedules import meaning_of
from core.teaching.labs import step_state
from core.teaching.labs.feedback import without_answers
from tests.support.soak import sweep
from tests.support.teaching.labs.detour_feedback import read_detours, report
from tests.support.teaching.labs.small_lessons import general_feedback, played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

DETOURS = read_detours(Path(__file__).with_name("detours.yaml"))
CHECKED_NAMES = ("no password", "policy opens service port", "wrong component", "docker", "not applied", "one link")
"""`make check` plays three detours whose feedback must hide something, and one each about a command, a file and etcd."""
CHECKED = [detour for detour in DETOURS if detour.name in CHECKED_NAMES]
READY = "objects.pods.exists(p, p.metadata.name == 'web' && p.status.containerStatuses[0].ready)"
BAD_IMAGE = "kubectl run web --image=nginx:1.72", "run 10s"


@pytest.mark.parametrize("detour", sweep(DETOURS, CHECKED), ids=lambda each: f"{each.lab}: {each.name}")
def test_detour_gets_a_reason(detour):
    with general_feedback() as withheld:
        feedback = "\n".join(report(detour))
    assert detour.shows in feedback
    assert "still open" not in feedback
    assert not detour.hides or detour.hides not in "\n".join((feedback, *withheld))


def test_explanation_is_only_for_the_student_of_an_ungraded_step_that_hides_nothing(tmp_path):
    with played(write_steps(tmp_path, task(READY), task(READY, hide_cause=True))) as player:
        assert "nginx:1.72 does not exist" in shown(player, *BAD_IMAGE)
        assert "1.72" not in without_answers(step_state.judge(player.session).verdict).findings[0].reason
        player.session.is_read_only = True
        assert "1.72" not in shown(player)
        player.session.is_read_only = False
        assert "does not exist" not in shown(player, "open Step 2", "kubectl delete pod web", *BAD_IMAGE)


def test_last_change_has_no_default_and_no_empty_map(tmp_path):
    probe = (
        """{"spec":{"template":{"spec":{"containers":[{"name":"nginx","livenessProbe":{"httpGet":{"port":80}}}]}}}}"""
    )
    with played(write_steps(tmp_path, task("objects.deployments.size() == 9", hide_cause=True))) as player:
        reason = shown(player, "kubectl create deployment web --image=nginx", f"kubectl patch deploy web -p '{probe}'")
    assert "“containers[nginx].livenessProbe.httpGet.port: 80”" in reason


@pytest.mark.parametrize(
    ("schedule", "meaning"),
    [
        ("* * * * *", "every minute"),
        ("*/15 * * * *", "every 15 minutes"),
        ("*/45 * * * *", "hourly, at minute 0, 45"),
        ("2 30 * * *", None),
        ("30 2 * * *", "daily at 02:30, in the time zone UTC"),
        ("* 1 * * *", "60 times a day, first at 01:00 and last at 01:59"),
        ("* * * * 1", "not due every day"),
        ("0 0 1-31 * 1", "daily at 00:00"),
    ],
)
def test_schedule_in_words(schedule, meaning):
    sentence = meaning_of({"spec": {"schedule": schedule}})
    assert meaning in sentence if meaning else not sentence


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("kubectl -n shop get pods | grep web", "earlier"),
        ("cd web && sudo nano a.yaml; ls", "nano a.yaml"),
        ("kubectl logs web 2>&1 > log", "kubectl logs web"),
        ("kubectl exec web -- apt-get version", "kubectl exec web -- apt-get version"),
        ("echo 'open", "earlier"),
        ("cat >", "earlier"),
        ("cat web.yaml", "earlier"),
        ("kubectl exec web -- printenv MODE", "earlier"),
    ],
)
def test_last_command_skips_those_that_only_read(line, expected):
    history = f"#1000000000\nearlier\n#1000000001\n{line}\n"
    assert last_command(history, 0).text == expected
    assert last_command(history, 1000000002) is None


def test_starting_deployment_is_not_blamed_for_its_replicas(tmp_path):
    with played(write_steps(tmp_path, task("objects.deployments.exists(d, d.status.readyReplicas > 0)"))) as player:
        assert "replicas set to" not in shown(player, "kubectl create deployment web --image=nginx:1.72", "run 5s")


def test_graded_run_keeps_the_status_beside_a_withheld_explanation(tmp_path):
    with played(write_steps(tmp_path, task(READY))) as player:
        shown(player, *BAD_IMAGE)
        assert "web has the status" in without_answers(step_state.judge(player.session).verdict).findings[0].reason


def test_failing_explanation_leaves_the_other_goals_their_reasons(tmp_path):
    goals = READY, "objects.configmaps.exists(c, c.metadata.name == 'web')"
    with played(write_steps(tmp_path, task(*goals))) as player:
        shown(player, *BAD_IMAGE, "kubectl create configmap web -n kube-system")
        with (
            patch("core.teaching.goals.advice.advisor.reported_status", side_effect=KeyError),
            patch("core.teaching.goals.advice.advisor.unreadable.report") as report_error,
        ):
            assert "is in the namespace kube-system" in shown(player)
    assert report_error.call_count == 1


def test_change_without_helm_is_named_to_a_goal_that_needs_a_revision(tmp_path):
    revision = "history.exists(h, h.resource == 'secrets' && h.name.startsWith('sh.helm.release.v1.web.'))"
    owned = "kubectl create deployment web --image=nginx", "kubectl annotate deploy web meta.helm.sh/release-name=web"
    with played(write_steps(tmp_path, task(revision))) as player:
        assert "without Helm" in shown(player, *owned, "kubectl scale deployment web --replicas=2")
        assert "without Helm" not in shown(player, "kubectl create secret generic sh.helm.release.v1.other.v1")


def test_goal_that_counts_pods_blames_the_replicas(tmp_path):
    goal = "objects.deployments.exists(d, d.metadata.name == 'web' && d.status.replicas == 1)"
    with played(write_steps(tmp_path, task(goal))) as player:
        assert "replicas set to “3”" in shown(player, "kubectl create deploy web --image=nginx --replicas=3", "run 5s")


def test_setting_is_explained_only_if_it_is_new_and_not_requested():
    pod = {"kind": "Pod", "spec": {"containers": [{"livenessProbe": {"periodSeconds": 2}}]}}
    assert "only restarts" in meaning_of_change(None, pod, "readinessProbe", "")
    assert not meaning_of_change(None, pod, "livenessProbe", "")
    assert not meaning_of_change(pod, pod, "readinessProbe", "")
    assert not meaning_of_change(None, pod, None, "")


def test_ingress_rule_in_words():
    path = {"path": "/api", "pathType": "Prefix", "backend": {"service": {"name": "api", "port": {"number": 80}}}}
    ingress = {"kind": "Ingress", "metadata": {"name": "web"}, "spec": {"rules": [{"http": {"paths": [path]}}]}}
    assert ingress_rules(ingress) == ["A rule of the Ingress web sends requests for “*/api…” to “api:80”."]


def test_version_number_does_not_state_an_expected_count():
    assert not is_stated("1", "Upgrade to nginx:1.28.")
    assert not is_stated("28", "Upgrade to nginx:1.28.")
    assert is_stated("1.28", "Upgrade to nginx:1.28.")
