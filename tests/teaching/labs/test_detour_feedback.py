"""An open goal says what the cluster did, and a command that changed nothing gets a reason."""

from pathlib import Path

import pytest

from core.teaching.labs.advice.schedules import meaning_of
from core.teaching.labs.last_command import last_command
from core.teaching.labs.pages import step_state
from core.teaching.labs.pages.feedback import without_answers
from tests.support.teaching.labs.detour_feedback import read_detours, report
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

DETOURS = read_detours(Path(__file__).with_name("detours.yaml"))
READY = "objects.pods.exists(p, p.metadata.name == 'web' && p.status.containerStatuses[0].ready)"
BAD_IMAGE = "kubectl run web --image=nginx:1.72", "run 10s"


@pytest.mark.parametrize("detour", DETOURS, ids=lambda each: f"{each.lab}: {each.name}")
def test_detour_gets_a_reason(detour):
    feedback = "\n".join(report(detour))
    assert detour.shows in feedback
    assert "still open" not in feedback
    assert not detour.hides or detour.hides not in feedback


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
    ],
)
def test_last_command_skips_those_that_only_read(line, expected):
    history = f"#1000000000\nearlier\n#1000000001\n{line}\n"
    assert last_command(history, 0).text == expected
    assert last_command(history, 1000000002) is None


def test_starting_deployment_is_not_blamed_for_its_replicas(tmp_path):
    with played(write_steps(tmp_path, task("objects.deployments.exists(d, d.status.readyReplicas > 0)"))) as player:
        assert "replicas set to" not in shown(player, "kubectl create deployment web --image=nginx:1.72", "run 5s")
