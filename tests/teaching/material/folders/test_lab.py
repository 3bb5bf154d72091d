"""Editing a lab keeps its solution, its set-up and its references consistent with its steps."""

import pytest
from django.core.management import call_command

from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.folder import CARD_KEY, CannotEdit, UnknownPart
from core.teaching.material.folders.on_disk import written
from core.teaching.material.folders.opening import new_files, open_folder
from tests.support.teaching.folders import built_in, loaded

CARD = """\
# My first lab
title: Scaling  # short
about: Scale it.
minutes: 5
concepts: []
misconceptions:
  # from last term
  - belief: Pods come back.
    step: Stop it
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
"""
LESSON = """\
---
kind: explain
title: Welcome
---
Hello.

---
kind: act
title: Stop it
wants:
  - that: objects.pods.size() == 0  # all of them
    say: No Pod runs.
---
Stop.

---
kind: act
id: start
title: Start it
after: Stop it
wants: [{that: objects.pods.size() > 0, say: A Pod runs.}]
---
Start.
"""
SOLUTION = """\
# Stops and starts.

> begin
Welcome
> next
Stop it
# quickly
> kubectl delete pods --all
> next
Start it
> kubectl run web --image=nginx
pod/web created
> next
the end
"""
START = Capture(1, 2, "classroom", setup=["stop scheduler"])


def lab(solution=SOLUTION, lesson=LESSON):
    texts = {"lab.yaml": CARD, "lesson.md": lesson, "solution.txt": solution}
    return open_folder("lab", {name: text.encode() for name, text in texts.items() if text})


def commands(folder):
    return [line[2:] for line in folder.file_text("solution.txt").splitlines() if line.startswith("> ")]


@pytest.mark.quick
def test_a_step_has_its_share_of_the_solution():
    assert [(part.key, part.kind, part.text, part.script) for part in lab().parts] == [
        ("Welcome", "explain", "Hello.", ""),
        ("Stop it", "act", "Stop.", "# quickly\n> kubectl delete pods --all\n"),
        ("start", "act", "Start.", "> kubectl run web --image=nginx\npod/web created\n"),
    ]


def test_a_renamed_step_keeps_its_progress_and_its_references():
    folder = lab().with_field("Stop it", "title", "Halt")

    steps = loaded(folder).steps
    assert (steps[1].id, steps[1].title, steps[2].after) == ("Stop it", "Halt", "Stop it")
    assert folder.file_text("lab.yaml") == CARD
    assert folder.file_text("solution.txt") == SOLUTION.replace("Stop it", "Halt")


def test_a_reference_by_title_becomes_one_by_id_when_the_title_changes():
    folder = lab(lesson=LESSON.replace("title: Stop it", "id: stop\ntitle: Stop it"))

    folder = folder.with_field("stop", "title", "Halt")

    assert folder.part("start").fields["after"] == "stop"
    assert folder.file_text("lab.yaml") == CARD.replace("step: Stop it", "step: stop")


@pytest.mark.parametrize("title", ["> next", "# one", "| a", "", "Scale {app} ...", "a\nb"])
def test_the_solution_does_not_expect_a_title_that_it_would_misread(title):
    folder = lab().with_field("start", "title", title)

    assert folder.file_text("solution.txt") == SOLUTION.replace("Start it\n", "")


def test_removing_a_step_removes_its_commands_and_the_references_to_it():
    folder = lab().without("Stop it")

    assert (loaded(folder).misconceptions, loaded(folder).steps[1].after) == ((), "")
    assert commands(folder) == ["begin", "next", "kubectl run web --image=nginx", "next"]


def test_a_moved_step_takes_its_commands_along():
    folder = lab().moved("Stop it", -1)

    assert folder.file_text("solution.txt").startswith(
        "# Stops and starts.\n\n> begin\nStop it\n# quickly\n> kubectl delete pods --all\n> next\nWelcome\n> next\n"
    )
    assert folder.moved("Stop it", 1).files == lab().files


def test_a_step_cannot_move_before_the_step_that_it_builds_on():
    with pytest.raises(CannotEdit, match="“Start it” builds on an earlier step"):
        lab().moved("start", -1)


def test_a_solution_that_skips_steps_still_skips_them():
    skipping = lab("> begin\n> open Start it\n> kubectl run web --image=nginx\n")

    assert commands(skipping.with_field("start", "title", "Go"))[1] == "open start"
    assert commands(skipping.with_new_part("explain", "Welcome")[0])[1:3] == ["open explanation", "next"]
    assert commands(skipping.with_script("Stop it", "> ls"))[1:4] == ["open Stop it", "ls", "next"]


def test_the_first_script_creates_the_solution():
    folder = lab(solution="").with_new_part("explain", None)[0].with_field("start", "title", "Go")
    assert "solution.txt" not in folder.files

    assert commands(folder.with_script("start", "> ls")) == ["begin", "next", "next", "ls", "next", "next"]


@pytest.mark.parametrize(
    ("typed", "stored"), [("ls", "ls\n"), ("> ls \\", "> ls \\\n"), ("> next\n> open x", "> $ next\n> $ open x\n")]
)
@pytest.mark.parametrize("solution", [SOLUTION, "> next\n> next\n"])
def test_a_script_stays_in_its_step(solution, typed, stored):
    folder = lab(solution).with_script("Stop it", typed)

    assert [part.script for part in folder.parts] == ["", stored, lab(solution).parts[2].script]


def test_the_solution_gives_the_answer_of_a_prediction():
    folder, key = lab().with_new_part("predict", "Welcome")
    assert commands(folder)[:4] == ["begin", "next", "answer a", "next"]

    assert folder.with_field(key, "answer", "b").part(key).script == "> answer b\n"


def test_the_solution_no_longer_expects_the_facts_of_a_removed_prediction():
    folder = built_in("basics-services").without("predict-label")

    assert "> facts\n> next\n" in folder.file_text("solution.txt")


def test_a_new_lab_loads_and_its_set_up_stays_at_the_start():
    folder = open_folder("lab", new_files("lab", "mine", "Mine: {{one}}", START))
    folder, key = folder.with_new_part("explain", None)

    for edited in (folder, folder.moved(key, -1), folder.without("introduction")):
        first, *others = loaded(edited).steps
        assert (first.setup.commands, [step.setup for step in others if step.setup]) == ("stop scheduler", [])
    assert (loaded(folder).title, loaded(folder).beginning.workers) == ("Mine: {{one}}", 2)


@pytest.mark.parametrize(
    ("file", "line", "key"),
    [
        *(("lesson.md", line, key) for line, key in [(6, "Welcome"), (7, "Stop it"), (99, "start")]),
        *(("solution.txt", line, key) for line, key in [(1, None), (5, "Welcome"), (9, "Stop it"), (11, "start")]),
        ("lab.yaml", 2, None),
    ],
)
def test_a_line_belongs_to_a_step(file, line, key):
    assert lab().key_at(file, line) == key


def test_an_edited_text_has_an_outdated_translation():
    folder = built_in("basics-services").with_text("call", "New.").with_field("dns", "choices", {"a": "Other"})

    assert folder.outdated_translations == {"call", "dns"}
    assert CARD_KEY in folder.with_card_field("title", "Mine").outdated_translations
    assert not lab().outdated_translations


def test_a_step_with_invalid_yaml_does_not_stop_the_others():
    folder = lab(lesson=LESSON.replace("title: Welcome", "title: [Welcome"))

    assert folder.with_text("explain", "Hi.").with_field("start", "points", 2).part("start").fields["points"] == 2
    with pytest.raises(CannotEdit, match="invalid"):
        folder.with_field("explain", "title", "Welcome")


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (lambda: lab(lesson="No steps.").with_new_part("act", None), "cannot find the steps"),
        (lambda: lab().with_new_part("ticket", None), "kind of step"),
        (lambda: lab().without("start").without("Stop it").without("Welcome"), "at least one step"),
        (lambda: lab().with_text("start", "a" * 300_000), "larger than 256 KiB"),
    ],
)
def test_an_impossible_edit_is_refused(edit, message):
    with pytest.raises(CannotEdit, match=message):
        edit()


def test_an_unknown_key_is_refused():
    with pytest.raises(UnknownPart):
        lab().with_text("gone", "Text")


def test_files_are_only_written_inside_their_folder():
    with pytest.raises(ValueError, match="not a path inside"), written("mine", {"../other": b""}):
        pass


@pytest.mark.django_db(transaction=True)
def test_the_solution_of_a_lab_that_only_the_editor_wrote_plays():
    folder = open_folder("lab", new_files("lab", "mine", "Mine", Capture(1, 1, "classroom")))
    folder, task = folder.with_new_part("act")
    folder, prediction = folder.with_new_part("predict")
    folder = folder.with_field(prediction, "ask", "Does it work?").with_field(prediction, "answer", "no")
    folder = folder.with_field(prediction, "choices", {"yes": "Yes", "no": "No"}).moved(prediction, -1)
    folder = folder.with_field(task, "title", "Create: a ConfigMap").with_script(task, "> kubectl create configmap a")
    folder = folder.with_field(task, "wants", [{"exists": "configmap/a"}])

    with written("mine", folder.files) as path:
        call_command("lab", "check", str(path))


@pytest.mark.parametrize(("key", "offset"), [("Stop it", -1), ("Welcome", 1)])
def test_no_move_makes_the_set_up_of_a_later_step_a_part_of_the_start(key, offset):
    folder = lab().with_field("Stop it", "setup", "> kubectl run old --image=nginx\n")

    with pytest.raises(CannotEdit, match="“Stop it” has its own set-up"):
        folder.moved(key, offset)
