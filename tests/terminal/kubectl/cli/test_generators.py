"""What the built-in `create KIND`, `run` and `expose` write is what the real kubectl writes."""

import os
import shlex
import subprocess
from pathlib import Path

import pytest

from tests.support.scenarios import transcript
from tests.support.soak import sweep
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.hand import kubectl

RECORDED = {
    each.command: "\n".join(each.expected)
    for each in transcript.parse(Path(__file__).with_name("kubectl-makes.txt").read_text())
    if each.command
}
SHOWN = ["--dry-run=client", "--output=yaml"]


def shown(command: str) -> list[str]:
    """Its words, with the flags that have the manifest shown, before what follows `--`."""
    words = shlex.split(command)
    end = words.index("--") if "--" in words else len(words)
    return [*words[:end], *SHOWN, *words[end:]]


@pytest.mark.django_db(transaction=True)
def test_manifests_are_those_that_kubectl_writes() -> None:
    world = working_world()
    made = {command: kubectl(world, shlex.join(shown(command))).rstrip() for command in RECORDED}
    assert made == RECORDED


CREATES = [command for command in RECORDED if command.startswith("create ")]


@pytest.mark.system
@pytest.mark.parametrize("command", sweep(CREATES, checked=["create deployment x --image=nginx"]))
def test_what_was_recorded_is_what_kubectl_writes_today(command: str, tmp_path: Path) -> None:
    kubeconfig = tmp_path / "config"
    kubeconfig.write_text("{apiVersion: v1, kind: Config}")  # no cluster is asked for these
    environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "KUBECONFIG": str(kubeconfig)}
    printed = subprocess.run(["kubectl", *shown(command)], capture_output=True, text=True, check=True, env=environment)
    assert printed.stdout.rstrip() == RECORDED[command]
