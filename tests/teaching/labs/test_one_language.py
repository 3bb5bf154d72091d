"""The same lines in a set-up, a solution and a demo."""

from pathlib import Path
from textwrap import indent

import pytest

from core.teaching.authoring.solutions.proofs import prove
from core.teaching.demos.script import parse_script
from core.teaching.demos.virtual import DemoFailed, VirtualDemo
from core.teaching.drills.script import read_scripts
from core.teaching.drills.worked_repair import worked_repair
from core.terminal.workstation import script_shell
from tests.support.soak import in_soak
from tests.support.teaching.labs.script_lines import FAILING, PASSING, demo_text
from tests.support.teaching.labs.solved_lab import CARD, write_lab

pytestmark = pytest.mark.django_db(transaction=True)

STEP = "---\nkind: explain\ntitle: Read\n{}---\nText.\n"
CHECKED_EVERYWHERE = ("variables and cd", "a name in input", "kubectl waits", "wrong output", "a mistyped word")


def lab_problems(folder):
    (folder / "lab.yaml").write_text(CARD)
    return "\n".join(note.text for note in prove(folder) if note.is_problem)


def in_setup(folder, lines):
    return lab_problems(write_lab(folder, "", STEP.format(f"setup: |\n{indent(lines, '  ')}\n")))


def in_solution(folder, lines):
    return lab_problems(write_lab(folder, lines, STEP.format("")))


def in_demo(folder, lines):
    with VirtualDemo(parse_script(Path("a.txt"), demo_text(lines))) as demo:
        try:
            list(demo.steps())
        except DemoFailed as error:
            return str(error)
    return ""


def everywhere(names):
    """Return a case for each name in each kind of script. `make check` runs all in a demo, and a few in the others."""
    cases = []
    for name in names:
        for problems in (in_setup, in_solution, in_demo):
            is_checked = problems is in_demo or name in CHECKED_EVERYWHERE
            case = pytest.param if is_checked else in_soak
            cases.append(case(name, problems))
    return cases


@pytest.mark.parametrize(("name", "problems"), everywhere(PASSING))
def test_line_works(tmp_path, name, problems):
    assert problems(tmp_path, PASSING[name]) == ""


@pytest.mark.parametrize(("name", "problems"), everywhere(FAILING))
def test_line_fails(tmp_path, name, problems):
    lines, message = FAILING[name]
    found = problems(tmp_path, lines)
    assert found.startswith(("lesson.md:5: ", "solution.txt:1: ", "a.txt:6: scene 1: "))
    assert message in found


def test_line_that_only_computes_ends_at_a_limit(tmp_path, monkeypatch):
    monkeypatch.setattr(script_shell, "CPU_MAX", 0.5)
    assert "the limit of 0.5 s of processor time" in in_demo(tmp_path, "> yes | wc -l")


def test_demo_refuses_what_it_cannot_keep_or_wait_for(tmp_path):
    assert "in the background" in in_demo(tmp_path, "> sleep 100 &")
    assert "at most 600 s" in in_demo(tmp_path, "> within 99999s false")


def test_worked_repair_has_only_lines_that_the_terminal_accepts():
    scripts = read_scripts("== repair: a\n> file a.yaml\n| a: 1\n> $ kubectl apply -f a.yaml\n> settle")
    *typed, wait = worked_repair(scripts).splitlines()
    assert typed == ["cat > a.yaml <<'EOF'", "a: 1", "EOF", "kubectl apply -f a.yaml"]
    assert wait.startswith("# Wait")


def test_file_can_have_many_lines(tmp_path):
    assert in_demo(tmp_path, "> file a\n" + "| it's a \\n\n" * 20_000 + "> uniq -c a\n20000 it's a \\n") == ""


def test_demo_refuses_variables_that_it_cannot_keep(tmp_path):
    assert "variables and functions" in in_demo(tmp_path, "> A=$(printf %70000s); B=$A; C=$A; D=$A")


def test_stored_files_of_all_scenes_have_a_limit(tmp_path, monkeypatch):
    monkeypatch.setattr("core.teaching.demos.scenes.RECORDS_MAX", 20_000)
    scenes = "> seq 2000 > a\n# One.\n\n> touch b\n# Two.\n\n> touch c"
    assert "of files and output" in in_demo(tmp_path, scenes)


def test_caption_can_have_a_list():
    script = parse_script(Path("a.txt"), demo_text("# Two:\n# - a\n# - b"))
    assert script.acts[0].caption.startswith("Two:\n- a\n- b ")
