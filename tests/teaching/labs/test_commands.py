"""Whatever a lesson has a student type works in the page, also where the server has no kubectl of its own."""

import re
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.model.step import Step
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.line import read
from core.terminal.kubectl.cli.main import LOCAL
from core.terminal.kubectl.cli.verbs.table import perform
from tests.support.soak import sweep
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import CATALOGUE, shared_lab
from tests.support.web.dashboard.hand import client_of, kubectl
from tests.support.world import World

BLOCK = re.compile(r"^```\w*\n(.*?)^```$", re.MULTILINE | re.DOTALL)
LINE = re.compile(r"""^kubectl (.*<<'?(\w+)'?\n(?:.*\n)*?\2|.* "\n[^"]*"|.* '\n[^']*'|.*)$""", re.MULTILINE)
INLINE = re.compile(r"`kubectl ([^`]+)`")
OPERATOR = re.compile(r" (?:\||>|&&?)(?: |$)(?=[^']*(?:'[^']*'[^']*)*$)")  # outside quotes
ON_PURPOSE = "unable to drain|failed to create configmap: .* no endpoints available"  # the lessons announce these
FAILURE = re.compile(f"^error: (?!{ON_PURPOSE})|built-in kubectl", re.MULTILINE)
ELSEWHERE = "On a real cluster"
"""How a hint or a paragraph begins when it is not about the page's terminal."""


def typed(step: Step) -> list[str]:
    """The commands that stand in blocks, to be typed as they are."""
    blocks = (block.replace("\\\n", " ") for block in BLOCK.findall(step.text))
    commands = (found for block in blocks for found in LINE.finditer(block))
    return [found[1] if found[2] else found[1].replace("\n", "\r") for found in commands]  # YAML also breaks at CR


def named(step: Step) -> list[str]:
    """Those within sentences, where one may be only begun: `kubectl delete pod`."""
    texts = (*BLOCK.sub("", step.text).split("\n\n"), *step.hints)
    return [command for text in texts if not text.startswith(ELSEWHERE) for command in INLINE.findall(text)]


def invocations(command: str) -> list[str]:
    """Split a shell line that starts with kubectl's arguments into the arguments of each kubectl in it."""
    first, *rest = [command] if "\n" in command else OPERATOR.split(command)
    return [first, *(part.removeprefix("kubectl ") for part in rest if part.startswith("kubectl "))]


def test_commands_are_found_with_the_text_that_belongs_to_them() -> None:
    steps = {step.title: step for step in read_lab(CATALOGUE / "08-where-does-it-run").steps}
    assert typed(steps["Read the decision"]) == ["top nodes", "describe node worker-1"]
    assert named(steps["Read the decision"]) == ["describe pod huge"]
    text = "```\nkubectl apply -f - <<EOF\napiVersion: v1\nkind: Pod\nEOF\nkubectl describe pod fast\n```"
    apply, describe = typed(replace(steps["Use a node selector"], text=text))
    assert describe == "describe pod fast"
    assert apply.startswith("apply -f - <<EOF\napiVersion: v1\n")
    assert apply.endswith("\nEOF")


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_built_in_kubectl_has_every_verb_and_flag_of_the_lessons() -> None:
    client = client_of(World(workers=0))
    assert invocations("get pods -o yaml | grep x | kubectl apply -f - > out") == ["get pods -o yaml", "apply -f -"]
    for step in (step for folder in builtin_folders() for step in shared_lab(folder).steps):
        for arguments in (each for command in (*named(step), *typed(step)) for each in invocations(command)):
            command = parse_command(*read(arguments))
            if command.verb.partition(" ")[0] not in LOCAL:  # those work on files, so the solutions run them
                perform(client, command)  # raises Refused


def solved_manifest(step: Step) -> str:
    """The whole manifest of the last hint, or else that of the editor."""
    texts = [*BLOCK.findall("".join(step.hints[-1:])), step.manifest] if step.kind == "make" else []
    return next((text for text in texts if text.startswith("apiVersion:") and "metadata:" in text), "")


def needs_shell(folder: Path) -> bool:
    uses_files = folder.name in ("04-nobody-overwrites-me", "admin-kustomize", "admin-rbac", "apps-blue-green")
    return uses_files or "\nssh " in (folder / "lesson.md").read_text()


# The commands of the basic labs, and of those that need a shell, depend on the student's files and edits. Their solutions
# run them in a shell.
WITHOUT_SHELL = [one for one in builtin_folders() if not (one.name.startswith("basics-") or needs_shell(one))]
CHECKED = [CATALOGUE / "05-the-gatekeepers"]


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("folder", sweep(WITHOUT_SHELL, CHECKED), ids=lambda folder: folder.name)
def test_every_command_of_a_lesson_is_built_in(folder: Path) -> None:
    with closing(words.Desk(folder)) as desk:
        words.begin(desk, [], "")
        for step in desk.lab.steps:
            if manifest := solved_manifest(step):  # later commands name its objects
                desk.player.editor.apply(manifest)
                desk.on.run(5)
            for line in typed(step):
                for command in invocations(line):
                    printed = kubectl(desk.on, command)
                    assert not FAILURE.search(printed), f"kubectl {command}\n{printed}"
                desk.on.run(5)
            desk.at.go_on()  # runs the next set-up
