"""Tickets with several causes, and what the choices of all drills give away."""

import io
import json
import re
import shutil

import pytest
from django.core.management import call_command
from django.utils import translation

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import seeds_to_prove
from core.teaching.exercise_format.loading.loader import read_lab, source_texts
from core.teaching.exercise_format.loading.registry import DRILLS, drill_catalog, lab_named
from core.teaching.parsing.problems import BadLab

SAMPLE = DRILLS / "85-pod-stays-pending"


def drills():
    return [DrillLab(lab) for lab in drill_catalog().labs.values() if not lab.drill.is_task]


def test_list_counts_the_causes():
    call_command("drill", "list", "--json", stdout=(out := io.StringIO()))
    causes = {entry["name"]: entry["causes"] for entry in json.loads(out.getvalue())}
    assert sum(count >= 3 for count in causes.values()) >= 12
    assert (causes["service-unreachable"], causes["publish-a-web-server"]) == (1, 0)


def test_causes_share_what_the_learner_sees_first_and_nothing_else(tmp_path):
    folder = shutil.copytree(SAMPLE, tmp_path / "mine")
    names = "variants: {namespace: [shop], app: [cart], port: [8080]}\n"
    (folder / "lab.yaml").write_text(names + (folder / "lab.yaml").read_text())
    variants = [DrillLab(read_lab(folder, seed=seed)) for seed in seeds_to_prove(folder, [1])]
    shared = [
        (each.lab.name, each.lab.edition, each.ticket.text, each.lab.beginning, sorted(each.cause.choices(1)))
        for each in variants
    ]
    assert shared == [shared[0]] * 3
    own = [
        (each.cause.cause, each.ticket.hints, each.debrief.text, each.scripts.setup, each.scripts.repairs)
        for each in variants
    ]
    assert [len(set(map(repr, parts))) for parts in zip(*own, strict=True)] == [3] * 5
    assert {each.debrief.prevention for each in variants} <= {text.words for text in source_texts(folder)}


def test_seed_keeps_its_cause_and_the_position_of_its_answer():
    """A stored run has only its seed, and the position that the learner selected."""
    causes = [lab_named("pod-stays-pending", seed).drill.scripts.cause for seed in (1, 3, 5)]
    assert causes == ["scheduler", "request", "cordon"]
    released = [each.cause for each in drills() if each.card.number <= 83]
    positions = "".join(str(cause.choices(0).index(cause.cause)) for cause in released)
    assert positions == "1333310331331301131211133102312233332201212001200121331113002202222101113110313"


@pytest.mark.parametrize(
    ("file", "old", "new", "error"),
    [
        ("scripts.txt", "cause: cordon", "cause: request", "only one `== cause: request`"),
        ("scripts.txt", "repair: uncordon the node", "setup", "put it before the first one"),
        ("lesson.md", "name: cordon", "name: taint", "debrief request, cause cordon"),
        ("lesson.md", "name: cordon", "name: cordon\npoints: 3", "the same text and 'points'"),
        ("lesson.md", "others:\n  -", "#", "at least 4 choices"),
        ("lesson.md", "kind: debrief\nname: cordon", "kind: debrief\nname: cordon\nodd: 1", "unknown field 'odd'"),
        ("lab.yaml", "domain:", "kind: task\ndomain:", "a task has no diagnosis"),
    ],
)
def test_mistake_in_any_cause_is_reported_for_every_seed(tmp_path, file, old, new, error):
    folder = shutil.copytree(SAMPLE, tmp_path / "mine")
    (folder / file).write_text((folder / file).read_text().replace(old, new, 1))
    with pytest.raises(BadLab, match=error):
        read_lab(folder, seed=1)


def similarity(one, other):
    first, second = (set(re.findall(r"\w+", text.lower())) for text in (one, other))
    return len(first & second) / len(first | second)


GUESSES = {
    "position": lambda choice, choices, ticket: choices.index(choice),
    "length": lambda choice, choices, ticket: len(choice),
    "like the other choices": lambda choice, choices, ticket: sum(similarity(choice, each) for each in choices),
    "like the ticket": lambda choice, choices, ticket: similarity(choice, ticket),
}


@pytest.mark.parametrize("language", ["en", "de"])
def test_no_rule_of_thumb_finds_the_correct_choice(language):
    """Chance finds a quarter. The limit is three standard deviations above that."""
    found, hits = drills(), {(name, pick): 0 for name in GUESSES for pick in (min, max)}
    for drill in found:
        with translation.override(language):
            texts = (drill.ticket.text, drill.cause.cause, *drill.cause.choices(drill.card.number))
            ticket, correct, *choices = map(drill.lab.translations.say, texts)
        for name, pick in hits:
            scores = {choice: GUESSES[name](choice, choices, ticket) for choice in choices}
            hits[name, pick] += pick(scores, key=scores.get) == correct
    limit = len(found) / 4 + 3 * (len(found) * 3 / 16) ** 0.5
    assert {guess: count for guess, count in hits.items() if count > limit} == {}


def test_every_drill_has_a_repair_without_buttons():
    assert [each.lab.name for each in drills() if each.scripts.terminal_repair is None] == []
