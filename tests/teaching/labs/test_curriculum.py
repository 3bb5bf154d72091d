"""The order and the numbers of the labs."""

import re
from dataclasses import replace

import pytest
from django.utils import translation

from core.teaching.exercise_format.loading.curriculum import APPENDED, INTERNALS, ORDER, PARTS, lab_parts
from core.teaching.exercise_format.loading.registry import lab_catalog, lab_named
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.labs.lab_references import lesson_text
from core.teaching.parsing.text import html
from core.teaching.topics.topics import INTRODUCTION
from tests.support.teaching.labs.catalog import REFERENCE
from tests.support.teaching.labs.custom_lab import LESSON, write_lab

pytestmark = pytest.mark.quick


def test_labs_are_listed_by_part_and_added_ones_come_last():
    parts = lab_parts([*lab_catalog().labs, "mine"])
    assert parts[0].labs[:4] == [INTRODUCTION, "basics-pods", "basics-namespaces", "basics-deployments"]
    assert sorted(name for part in parts[:-1] for name in part.labs) == sorted(ORDER)
    parts[0].labs.remove("basics-namespaces")
    parts[3].labs.append("basics-namespaces")
    assert [tuple(name for name in part.labs if name not in APPENDED) for part in parts] == [*PARTS.values(), ("mine",)]


def test_labs_keep_the_numbers_that_lessons_refer_to():
    assert [ORDER.index(labs[0]) + 1 for labs in PARTS.values()] == [1, 7, 19, 27, 36]
    assert ORDER[42:] == tuple(APPENDED)


def test_no_built_in_lab_takes_the_name_that_a_teacher_would_choose(tmp_path, settings):
    """A built-in lab hides an added one of the same name, so a new one needs a prefix."""
    settings.LABS = [tmp_path]
    write_lab(tmp_path, LESSON).rename(tmp_path / "ingress")
    assert lab_named("ingress").steps[-1].text.strip() in LESSON
    prefixes = {name.partition("-")[0] for name in ORDER if name not in INTERNALS}
    assert prefixes == {"basics", "operations", "apps", "admin", "intro"}


def test_an_introduction_requires_only_earlier_labs():
    for number, lab in enumerate(lab_catalog().labs.values(), 1):
        required = [int(each) for found in REFERENCE.findall(lab.steps[0].text) for each in re.findall(r"\d+", found)]
        assert lab.name in (INTRODUCTION, "basics-pods") or 0 < max(required, default=0) < number, lab.name


def markdown_of(lab):
    return {text for step in lab.steps for text in (step.text, *step.hints, step.result)}


@pytest.mark.parametrize("language", ["en", "de"])
def test_no_built_in_lesson_shows_a_catalog_number(language):
    with translation.override(language):
        texts = [lesson_text(lab, text) for lab in lab_catalog().labs.values() for text in markdown_of(lab)]
    assert re.findall(r"\b[Ll]abs?\s(?:\*[^*]+\*(?:,|\s\w+)\s)*\d+", "\n".join(texts)) == []


def test_only_the_text_of_a_step_refers_to_a_lab_by_number():
    for lab in lab_catalog().labs.values():
        others = {each.words for each in texts_of(lab)} - markdown_of(lab)
        assert re.findall(r"\b[Ll]abs?\s\d+", "\n".join(others)) == [], lab.name


def test_an_added_lab_keeps_its_own_numbers():
    added = replace(lab_named("basics-pods"), name="mine")
    assert lesson_text(added, "See labs 1 and 99.") == "See labs 1 and 99."


def test_every_built_in_step_has_a_layout_and_a_level():
    steps = [step for lab in lab_catalog().labs.values() for step in lab.steps]
    assert [step.title for step in steps if not (step.presentation.layout and step.presentation.level)] == []


def test_only_commands_can_be_run_in_the_terminal():
    blocks = ("```\nkubectl get pods\n```", "```sh\ncurl web\n```", "```\ncrictl ps\n```", "```yaml\nenv: []\n```")
    assert ["data-type=" in html(block) for block in blocks] == [True, True, False, False]


@pytest.mark.django_db
def test_the_catalog_shows_no_number_that_differs_from_its_order(client):
    page = client.get("/labs/").text
    assert set(re.findall(r'class="lab-number[^>]*>([^<]*)', page)) == {""}
    assert re.findall(r"Lab \d+", page) == []
    assert re.findall(r'<li id="lab-([^"]+)', page)[:2] == [INTRODUCTION, "basics-pods"]
