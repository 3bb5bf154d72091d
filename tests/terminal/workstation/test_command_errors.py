"""A terminal keeps the error of a failed command, for the feedback of a lab."""

import pytest

from core.simulator.engine.clock import wall_time
from core.teaching.expressions.inputs import CommandInput
from core.terminal.workstation import command_errors, watched_output
from core.terminal.workstation.command_errors import KEPT_SECONDS, CommandErrors, error_of
from core.terminal.workstation.home import history_of
from tests.support.teaching.classroom.watching import redis
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

__all__ = ["redis"]

APPLY = "kubectl apply -f db.yml"
MISSING = 'error: the path "db.yml" does not exist'


@pytest.fixture(autouse=True)
def no_earlier_errors(monkeypatch):
    monkeypatch.setattr(command_errors, "_entries", {})


def run(line, output, status=1):
    errors = CommandErrors(1)
    errors.read_line(line, is_continuation=False)
    errors.see_output(output)
    errors.end(status)


@pytest.mark.django_db(transaction=True)
def test_an_error_lasts_until_the_same_command_runs_again():
    with learner_at(World(members=1, workers=1)) as shell:
        for line in (APPLY, "kubctl get pods", "kubectl get nodes"):
            shell.run(line)
        assert error_of(shell.home, APPLY, 0) == MISSING
        assert error_of(shell.home, "kubctl get pods", 0) == "bash: kubctl: command not found"
        assert error_of(shell.home + 1, APPLY, 0) == ""
        shell.run("kubectl create configmap db --dry-run=client -o yaml > db.yml")
        assert shell.run(APPLY).status == 0
        assert error_of(shell.home, APPLY, 0) == ""


@pytest.mark.django_db(transaction=True)
def test_an_error_is_an_input_of_a_step():
    with learner_at(World(members=1, workers=1)) as shell:
        shell.run(APPLY)
        shell.run("kubectl get pdos")
        found = CommandInput.read(shell.home, history_of(shell.home), 0)
        assert (found.error, found.has_changed()) == (MISSING, False)
        assert found._replace(error="").has_changed()


@pytest.mark.quick
@pytest.mark.parametrize(
    ("output", "status", "expected"),
    [
        ("error: unknown flag: --imag\r\nSee 'kubectl run --help' for usage.\r\n", 1, "error: unknown flag: --imag"),
        (
            'E0109 20:03:50.4   10 run.go:72] "command failed" err="flag \\"image\\" not set"\n',
            1,
            'flag "image" not set',
        ),
        ('Error from server (NotFound): pods "db" not found\npod/db created\n', 0, ""),
        ("error: lost connection to pod\n", 130, ""),
        ("command terminated with exit code 7\n", 7, ""),
    ],
)
def test_only_the_error_line_of_a_failed_command_is_kept(output, status, expected):
    run(APPLY, output, status)
    assert error_of(1, APPLY, 0) == expected


@pytest.mark.quick
def test_an_old_error_is_not_returned(wall_clock):
    run(APPLY, MISSING)
    assert error_of(1, APPLY, wall_time() + 1) == ""
    wall_clock.advance(KEPT_SECONDS + 1)
    assert error_of(1, APPLY, 0) == ""


def test_another_process_reads_the_error(redis, monkeypatch):
    monkeypatch.setattr(command_errors, "shared", watched_output.shared)
    run(APPLY, MISSING)
    command_errors._entries.clear()
    assert error_of(1, APPLY, 0) == MISSING
