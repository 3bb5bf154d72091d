"""The feedback on an open goal quotes the error of a refused command, and blames no setting that is right."""

import pytest

from core.teaching.expressions.inputs import CommandInput
from core.teaching.labs import step_state
from core.terminal.workstation import command_errors
from tests.support.teaching.labs.detour_feedback import Detour, taken
from tests.support.teaching.labs.small_lessons import task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

EXPORT = "kubectl run db --image=postgres:17 --dry-run=client -o yaml > db.yaml"
HAS_DB = "objects.pods.exists(p, p.metadata.name == 'db')"
BAD_POD = "kubectl run db --image=postgres:17 --labels=a_=b"
HOME_ID = 1
REJECTED = "The API server rejected your request"


def lesson_with(folder, goal):
    (folder / "solution.txt").write_text("")
    return Detour(str(write_steps(folder, task(goal))), 1, [])


def footer_after(player, *commands):
    player.type("\n".join(f"> {command}" for command in commands))
    return player.footer()


def test_feedback_follows_the_errors_of_a_manifest():
    with taken(Detour("basics-pods", "manifest", [EXPORT])) as player:
        misplace = r"sed -i 's/^  dnsPolicy/  env: []\n&/' db.yaml"
        footer = footer_after(player, misplace, "kubectl delete pod db", "kubectl apply -f db.yaml")
        assert footer.count('unknown field "spec.env"') == 1
        assert "Create it again" not in footer
        footer = footer_after(player, "echo ' a: b: c' >> db.yaml", "kubectl apply -f db.yaml")
        assert "The file ~/db.yaml has an error in line 17" in footer
        footer = footer_after(player, EXPORT, "kubectl apply -f db.yaml", "kubectl delete pod db")
        assert REJECTED not in footer
        assert "Create it again" in footer


def test_refusal_outdates_the_cached_step_and_is_only_for_the_student(tmp_path):
    with taken(lesson_with(tmp_path, HAS_DB)) as player:
        assert REJECTED not in footer_after(player, "kubectl delete pod db --ignore-not-found")
        session = player.session
        step_state.judge(session)
        position = session.here()
        player.type(f"> {BAD_POD}")
        assert session.inputs.have_changed(player.session.run.cluster, position.revision, position.seq)
        assert REJECTED in footer_after(player, "kubectl create configmap other")
        assert footer_after(player, "kubectl create configmap A_b").count(REJECTED) == 1
        assert "A_b" not in footer_after(player, "kubectl create secret generic other")
        player.session.is_read_only = True
        assert REJECTED not in player.footer()


def read_errors_of_terminal(player, monkeypatch):
    """Give the player's session the input that a student's session has."""
    session, read_history = player.session, player.session.shell_history

    def shell_history():
        content = read_history()
        session.inputs.command = CommandInput.read(HOME_ID, content, session.run.moved)
        return content

    monkeypatch.setattr(session, "shell_history", shell_history)
    monkeypatch.setattr(command_errors, "wall_time", player.cluster.now)
    monkeypatch.setattr(command_errors, "_entries", {})


def footer_after_error(player, command):
    """Run a command as a terminal does, which also keeps its error."""
    errors = command_errors.CommandErrors(HOME_ID)
    errors.read_line(command, is_continuation=False)
    before = len(player.transcript)
    player.type(f"> {command}")
    errors.see_output(player.transcript[before:])
    errors.end(1)
    return player.footer()


def test_feedback_quotes_an_error_that_never_reached_the_api_server(tmp_path, monkeypatch):
    with taken(lesson_with(tmp_path, HAS_DB)) as player:
        read_errors_of_terminal(player, monkeypatch)
        assert "Create it again" in footer_after(player, "kubectl run db --image=postgres:17", "kubectl delete pod db")
        footer = footer_after_error(player, "kubectl apply -f db.yml")
        assert footer.count('Your command failed: “error: the path "db.yml" does not exist”') == 1
        assert "Create it again" not in footer

        footer = footer_after_error(player, "kubectl run db --image=postgres:17 -n dev")
        assert (footer.count('namespaces "dev" not found'), footer.count(REJECTED)) == (1, 1)
        footer = footer_after_error(player, "kubectl run db --imag=postgres:17")
        assert ("--imag" in footer, REJECTED in footer) == (True, False)

        footer_after_error(player, "kubectl apply -f db.yml")
        player.session.is_read_only = True
        assert "db.yml" not in player.footer()


def test_goal_that_waits_for_an_eviction_blames_no_setting(tmp_path):
    evicted = "history.exists(h, h.resource == 'pods' && h.name == 'db' && has(h.object.metadata.deletionTimestamp))"
    with taken(lesson_with(tmp_path, evicted)) as player:
        assert "lacks a setting" not in footer_after(player, "kubectl run db --image=nginx", "run 8s")
