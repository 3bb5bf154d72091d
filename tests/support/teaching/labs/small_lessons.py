"""Writes and plays lessons of a few steps."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import yaml

from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.steps import ActStep
from core.teaching.labs import step_state
from core.teaching.scripts.scenario import Exchange

CARD = {"title": "Goals", "about": "Goals.", "minutes": 1, "concepts": ["Pod"], "members": 1, "workers": 1}


def task(*goals: str | dict[str, str], **fields: Any) -> dict[str, Any]:
    wants = [{"say": "Do it."} | ({"that": goal} if isinstance(goal, str) else goal) for goal in goals]
    return {"kind": "act", "wants": wants, **fields}


def write_steps(folder: Path, *steps: dict[str, Any], release: str = "0.5.0", **card: Any) -> Path:
    (folder / "lab.yaml").write_text(yaml.dump(CARD | card | {"release": release}))
    heads = (yaml.dump({"title": f"Step {number}", **step}) for number, step in enumerate(steps, 1))
    (folder / "lesson.md").write_text("".join(f"---\n{head}---\nText.\n\n" for head in heads))
    return folder


@contextmanager
def played(folder: Path) -> Iterator[Player]:
    lab = read_lab(folder)
    with closing(Player(lab, create_cluster(lab))) as player:
        yield player


def shown(player: Player, *commands: str) -> str:
    """Run the commands, and return the step's status and what the page adds to its goals."""
    for command in commands:
        result = player.execute(Exchange(1, command, [], []))
        assert not result.status, result.output
    verdict = step_state.judge(player.session).verdict
    parts = [text for each in verdict.findings for text in (each.say, each.reason, each.deviation)]
    texts = [text for text in parts if text not in ("", "Do it.")]
    return " | ".join([verdict.standing, *texts])


@contextmanager
def general_feedback():
    """Keep the `instead` entries of tasks from replacing the other feedback. Provide a list of the texts that hold."""
    deviation, withheld = ActStep.deviation, []

    def withhold(step, context):
        withheld.append(deviation(step, context))
        return ""

    with patch.object(ActStep, "deviation", withhold):
        yield withheld
