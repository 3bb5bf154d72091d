"""The built-in kubectl has the same output, standard error and exit status as the real one. See `recording.py`."""

from difflib import unified_diff
from pathlib import Path

import pytest

from tests.support.scenarios import transcript
from tests.support.terminal.kubectl.cli.recording import TRANSCRIPTS, executor
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import working_world

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("path", TRANSCRIPTS, ids=lambda path: path.stem)
def test_built_in_kubectl_prints_what_the_real_one_printed(path: Path) -> None:
    world = working_world("lab")

    def run(args: list[str], stdin: bytes) -> tuple[str, str, int | None]:
        result = run_kubectl(world, args, stdin=stdin)
        return result.stdout, result.stderr, result.status

    execute, differences = executor(run), []
    for exchange in transcript.parse(path.read_text()):
        if exchange.command:
            actual = execute(exchange.command.split(), "\n".join(exchange.given)).splitlines()
            if actual != exchange.expected:
                lines = unified_diff(exchange.expected, actual, "kubectl", "built in", n=1, lineterm="")
                differences.append("\n".join([f"{path.name}:{exchange.line}: > {exchange.command}", *lines]))
    assert not differences, "\n\n".join(differences)
