"""Labs of a teacher's own folder: read as they are written, and never in the way of a student."""

from pathlib import Path
from typing import Any

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError
from django.test import Client

from core.models import LabRun
from core.teaching.exercise_format.loading.registry import lab_catalog, lab_named
from core.teaching.exercise_format.steps import Broken
from core.teaching.parsing.presentation import Presentation
from tests.support.teaching.labs.minimal_lab import CARD, STEP

pytestmark = pytest.mark.django_db(transaction=True)

NEXT = """
---
kind: explain
title: After it
---
Here it goes on.
"""


@pytest.fixture
def lesson(tmp_path: Path, settings: Any) -> Path:
    """That of the lab `mine`, in a folder as `up --labs` names one."""
    folder = tmp_path / "01-mine"
    folder.mkdir()
    (folder / "lab.yaml").write_text(CARD + "members: 1\nworkers: 0\n")
    (folder / "lesson.md").write_text(STEP + NEXT)
    (tmp_path / "notes").mkdir()  # what is no lab is nobody's business
    settings.LABS = [tmp_path]
    return folder / "lesson.md"


def rewrite(lesson: Path, old: str, new: str) -> None:
    text = lesson.read_text()
    assert old in text
    lesson.write_text(text.replace(old, new))


def test_own_lab_stands_beside_those_that_ship_and_is_read_again(lesson: Path) -> None:
    assert list(lab_catalog().labs)[-1] == "mine"
    assert not lab_catalog().problems
    rewrite(lesson, "After it", "And then")
    assert [(step.title, step.text) for step in lab_named("mine").steps[1:]] == [("And then", "Here it goes on.")]


def test_step_that_cannot_be_read_says_where_and_is_skipped(client: Client, lesson: Path) -> None:
    rewrite(lesson, "size() == 1", "size( == 1")
    assert isinstance(lab_named("mine").steps[0], Broken)
    assert "lesson.md:5: &#x27;that&#x27;: column" in client.get("/labs/").content.decode()
    desk = client.post("/labs/mine/").headers["Location"]
    page = client.get(desk).content.decode()
    assert "This step contains an error, so skip it. Details for the author: lesson.md:5" in page
    assert "Skip" in page
    assert "Here it goes on" in client.post(f"{desk}do/on", follow=True).content.decode()


def test_expression_that_fails_at_a_desk_is_told_there(client: Client, lesson: Path, monkeypatch) -> None:
    monkeypatch.setattr("core.teaching.expressions.compiling.STEPS_MAX", 10_000)
    ten, loops = str(list(range(10))), "true"
    for name in "abcde":  # a hundred thousand passes
        loops = f"{ten}.all({name}, {loops})"
    rewrite(lesson, "objects.pods.size() == 1", f"true && {loops}")
    desk = client.post("/labs/mine/").headers["Location"]
    page = client.get(desk).content.decode()
    assert (
        "This step contains an error, so skip it. Details for the author: lesson.md:5: this expression exceeded its"
    ) in page


def test_desk_outlives_what_its_author_does_meanwhile(client: Client, lesson: Path) -> None:
    desk = client.post("/labs/mine/").headers["Location"]
    client.post(f"{desk}do/on")
    assert LabRun.objects.get().step == 1
    lesson.write_text(STEP.replace("Do it", "Do something else"))
    assert "Do something else" in client.get(desk).content.decode()
    lesson.write_text("nothing")
    page = client.get(desk)
    assert page.status_code == 404
    assert "lesson.md:1: the file must start with a step&#x27;s fields" in page.content.decode()


def test_folder_that_is_not_there_is_refused_before_anything_starts(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match=r"--labs: .* is not a folder"):
        call_command("up", labs=str(tmp_path / "none"))


def test_step_takes_what_it_omits_of_its_presentation_from_the_lab(lesson: Path) -> None:
    rewrite(lesson.with_name("lab.yaml"), "members:", "layout: terminal\nlevel: overview\nhighlight: [etcd/]\nmembers:")
    rewrite(lesson, "title: After it", "title: After it\nlevel: objects")
    assert [step.presentation for step in lab_named("mine").steps] == [
        Presentation("terminal", "overview", ("etcd/",)),
        Presentation("terminal", "objects", ("etcd/",)),
    ]
