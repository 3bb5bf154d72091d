"""Plays a lab's solution up to a step, takes a detour there, and reports what the terminal and the lesson show.

    python -m tests.support.teaching.labs.detour_feedback DETOURS.yaml [NAME...]

The file has a list of `Detour`s. `lab` is a built-in lab or a folder, and `step` is an id, a title or a number.
"""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

import django
import yaml
from django.core.management import call_command

from cluster_viz.standalone import temporary_data

LOOKS = (5, 30)  # virtual seconds after the last command


class Detour(NamedTuple):
    """`do` has commands as in a solution. A list has one in each item, with its input on the further lines."""

    lab: str
    step: str | int
    do: str | list[str]
    name: str = ""
    hints: int = 0  # that the learner has revealed
    shows: str = ""  # for a test: a part of the feedback
    hides: str = ""  # and a text that it must not have

    @property
    def script(self) -> str:
        if isinstance(self.do, str):
            return self.do
        return "\n".join("> " + each.rstrip("\n").replace("\n", "\n| ") for each in self.do)


def read_detours(path: Path) -> list[Detour]:
    return [Detour(**each) for each in yaml.safe_load(path.read_text())]


@contextmanager
def taken(detour: Detour) -> Iterator:
    """Provide a `DetourPlayer` that has run the detour's commands."""
    from tests.support.teaching.labs.detour_player import player_at  # it needs Django

    with player_at(detour.lab, str(detour.step)) as player:
        for _ in range(detour.hints):
            player.session.hint()
        player.type(detour.script)
        yield player


def report(detour: Detour) -> Iterator[str]:
    with taken(detour) as player:
        yield player.transcript
        waited, earlier = 0, ""
        for seconds in LOOKS:
            player.cluster.run(seconds - waited)
            footer = player.footer()
            yield f"--- after {seconds} s: {'the same' if footer == earlier else footer}"
            waited, earlier = seconds, footer


def main(path: str, *names: str) -> None:
    from tests.support.teaching.labs.detour_player import ScriptFailed

    for number, detour in enumerate(read_detours(Path(path)), 1):
        if not names or {detour.name, detour.lab, str(number)} & set(names):
            print(f"\n===== {number}. {detour.lab}, {detour.step}: {detour.name}", flush=True)
            try:
                print("\n".join(report(detour)), flush=True)
            except ScriptFailed as error:
                print(f"The detour cannot be played: {error}")


if __name__ == "__main__":
    with temporary_data():
        os.environ["DJANGO_SETTINGS_MODULE"] = "cluster_viz.settings"
        django.setup()
        call_command("migrate", verbosity=0)
        main(*sys.argv[1:])
