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


def test_labs_are_numbered_through_the_parts_and_added_ones_come_last():
    parts = lab_parts([*lab_catalog().labs, "mine"])
    assert next(iter(parts[0].labs)) == INTRODUCTION
    assert parts[0].labs[INTRODUCTION] == 43
    appended = {name: part.labs.pop(name) for part in parts[:-1] for name in APPENDED if name in part.labs}
    assert appended == {name: number for number, name in enumerate(APPENDED, 43)}
    assert list(parts[0].labs.items())[:3] == [("basics-pods", 1), ("basics-namespaces", 35), ("basics-deployments", 2)]
    parts[3].labs["basics-namespaces"] = parts[0].labs.pop("basics-namespaces")
    assert [tuple(part.labs) for part in parts] == [*PARTS.values(), ("mine",)]
    assert [min(part.labs.values()) for part in parts[:4]] == [1, 7, 19, 27]
    assert parts[-1].labs == {"mine": len(lab_catalog().labs) + 1}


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
def test_the_catalog_states_a_number_as_a_name_and_not_as_a_position(client):
    page = client.get("/labs/").text
    assert set(re.findall(r'class="lab-number[^>]*>([^<]*)', page)) == {""}
    assert re.findall(r"Lab (\d+) ·", page)[:4] == ["43", "1", "35", "2"]
