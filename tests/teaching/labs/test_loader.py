"""A lab that is wrong says where: an author finds the line, a student is never harmed."""

import re
from pathlib import Path

import pytest
from django.core.management import call_command
from django.core.management.base import CommandError

from core.teaching.exercise_format.answer_types import BadAnswer, Choice, Click, Number, Order
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.steps import KINDS
from core.teaching.expressions.compiling import BadExpression, Expression, NotYet
from core.teaching.parsing.fields import BadLab
from core.teaching.parsing.text import html
from tests.support.machine import ROOT
from tests.support.teaching.labs.minimal_lab import CARD, STEP


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    (tmp_path / "lab.yaml").write_text(CARD)
    (tmp_path / "lesson.md").write_text(STEP)
    return tmp_path


def test_sound_lab_is_read(folder: Path) -> None:
    lab = read_lab(folder)
    assert [(step.kind, step.title, step.text) for step in lab.steps] == [("act", "Do it", "Text.")]


WRONG = {
    "an unknown kind": (("kind: act", "kind: dance"), "lesson.md:2: unknown kind 'dance'"),
    "no title": (("title: Do it\n", ""), "lesson.md:2: 'title' is missing"),
    "a field that nobody reads": (("title: Do it", "title: Do it\ntip: x"), "lesson.md:4: unknown field 'tip'"),
    "after an unknown step": (("title: Do it", "title: Do it\nafter: Other"), "'Other', which is not an earlier step"),
    "no YAML": (("wants:", "wants: ["), "lesson.md:5: invalid or unsupported YAML"),
    "an expression": (("size() == 1", "size( == 1"), "lesson.md:5: 'that': column"),
    "a resource": (("objects.pods", "objects.pots"), "unknown resource 'pots'"),
    "a variable": (("objects.pods", "things"), "undeclared reference to 'things'"),
    "a thing that cannot be clicked": (
        ("kind: act", "kind: predict\nname: a\nask: b\ntruth: 'now'\nclick: cloud/"),
        "lesson.md:6: 'click' must be one of member/, node/",
    ),
    "text before the first step": (
        ("---\nkind", "Hello\n---\nkind"),
        "lesson.md:1: the file must start with a step's fields",
    ),
}


BUILD = """---
kind: build
title: Do it
keys: pods
code: "def reconcile(key, api): pass"
worlds:
  - name: One
    happens: [5s delete pods *]
    wants: [{that: objects.pods.size() == 1, say: One.}]
---
Text.
"""
WRONG_WORLDS = {
    "a program": ("pass", "import os", "`import` is not supported"),
    "keys": ("keys: pods", "keys: pots", "unknown resource 'pots'"),
    "a deed": ("5s delete pods *", "5s eat pods *", "each entry of 'happens' must"),
    "a deed's resource": ("5s delete pods *", "5s delete pots *", "unknown resource 'pots'"),
    "a clause about what no world has": (
        "objects.pods.size() == 1",
        "cuts.size() == 1",
        "can use only history, now, objects",
    ),
    "packets": ("objects.pods.size() == 1", "\"connect('a', 'b') == []\"", "can use only history, now, objects"),
    "an object": (
        "happens:",
        "start: [{apiVersion: v1, kind: Pod, metadata: {name: A}}]\n    happens:",
        'Pod "A" is invalid',
    ),
    "a kind": (
        "happens:",
        "start: [{apiVersion: v1, kind: Pot, metadata: {name: a}}]\n    happens:",
        "unknown kind 'Pot'",
    ),
    "a field": ("happens:", "late: soon\n    happens:", "'late' must be a number"),
}


@pytest.mark.parametrize(("before", "after", "says"), WRONG_WORLDS.values(), ids=WRONG_WORLDS)
def test_what_is_wrong_in_a_world_is_said(folder: Path, before: str, after: str, says: str) -> None:
    (folder / "lesson.md").write_text(BUILD)
    assert read_lab(folder).steps[0].kind == "build"
    (folder / "lesson.md").write_text(BUILD.replace(before, after, 1))
    with pytest.raises(BadLab) as caught:
        read_lab(folder)
    assert says in str(caught.value)


@pytest.mark.parametrize(("change", "says"), WRONG.values(), ids=WRONG)
def test_what_is_wrong_is_said_with_its_line(folder: Path, change: tuple[str, str], says: str) -> None:
    (folder / "lesson.md").write_text(STEP.replace(*change))
    with pytest.raises(BadLab) as caught:
        read_lab(folder)
    assert says in str(caught.value)


def test_impossible_cluster_is_refused(folder: Path) -> None:
    (folder / "lab.yaml").write_text(CARD + "members: 9\n")
    with pytest.raises(BadLab, match="etcd must have 1 to 7 members, not 9"):
        read_lab(folder)


def nobody(sender: str, receiver: str) -> list[str]:
    return []


def test_expression_that_would_take_long_is_ended() -> None:
    endless = Expression("journal.all(a, journal.all(b, journal.all(c, a == b || b == c || true)))")
    with pytest.raises(BadExpression, match="budget"):
        endless.of({"journal": list(range(1000))}, nobody)


def test_what_is_not_there_yet_is_no_mistake() -> None:
    with pytest.raises(NotYet):
        Expression("journal.filter(e, e.kind == 'fault')[0].at").of({"journal": []}, nobody)


def test_answers_are_read_as_people_write_them() -> None:
    assert Number("s", 1).read("1,5 s") == 1.5
    assert Number("s", 1).is_met(1.5, 2.4)
    with pytest.raises(BadAnswer, match="enter a number; the unit is “s”"):
        Number("s").read("soon")
    assert Choice({"yes": "Yes", "no": "No"}).is_met("yes", True)
    with pytest.raises(BadAnswer, match="choose one of: yes, no"):
        Choice({"yes": "Yes", "no": "No"}).read("maybe")


def test_thing_of_the_picture_is_known_by_its_name() -> None:
    assert Click("member/").read("member/etcd-0") == Click("member/").read("etcd-0") == "etcd-0"
    with pytest.raises(BadAnswer, match="click an etcd member in the diagram"):
        Click("member/").read("")


def test_order_leaves_free_what_no_pair_binds() -> None:
    order = Order({"a": "A", "b": "B", "c": "C", "d": "D"}, (("a", "c"), ("b", "c")))
    assert order.is_met(["b", "a", "c"], None)
    assert not order.is_met(["a", "c", "b"], None)
    assert not order.is_met(["a", "b", "c", "d"], None)
    assert not order.is_met(["a", "c"], None)


def test_words_that_point_at_a_field_open_no_panel() -> None:
    assert '<mark tabindex="0" data-points="pod/a/b-*#env">variable</mark>' in html("[[pod/a/b-*#env|variable]]")


def test_text_opens_things_and_lets_no_html_in() -> None:
    shown = html(
        'See [[member/etcd-0|the leader]]. <script>alert(1)</script> [x](javascript:alert(1))\n\n```\na "b"\n```'
    )
    assert '<a href="#member/etcd-0" data-points="member/etcd-0">the leader</a>' in shown
    assert "<script" not in shown
    assert 'href="javascript' not in shown
    assert 'data-copy="a &quot;b&quot;"' in shown


@pytest.mark.quick
def test_every_kind_of_step_is_explained() -> None:
    told = (ROOT / "docs/reference/labs.md").read_text().partition("| kind |")[2].partition("\n\n")[0]
    assert set(re.findall(r"^\| `(\w+)`", told, re.MULTILINE)) == KINDS.keys()


def test_command_says_what_is_wrong_and_what_is_sound(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    call_command("lab", "check", "why-three")
    assert "02-why-three: OK" in capsys.readouterr().out
    (folder / "lesson.md").write_text(STEP.replace("kind: act", "kind: dance"))
    with pytest.raises(CommandError, match="1 of 1 failed the check"):
        call_command("lab", "check", str(folder))
    assert "lesson.md:2: unknown kind 'dance'" in capsys.readouterr().out


@pytest.mark.parametrize("said", ["1 pod", "2 pods", "0.5 pods", "1234 pods"])
def test_number_is_told_as_it_was_said(said: str) -> None:
    pods = Number("pods", one="pod")
    assert pods.tell(pods.read(said)) == said


@pytest.mark.parametrize("said", ["nan", "inf", "1e999"])
def test_what_no_database_keeps_is_no_number(said: str) -> None:
    with pytest.raises(BadAnswer):
        Number().read(said)
