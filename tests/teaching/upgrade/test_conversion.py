"""An exercise of an earlier release means the same after its conversion."""

from textwrap import indent

import pytest

from core.teaching.authoring.solutions.proofs import prove
from core.teaching.catalog import CATALOG
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.comparison import has_words
from core.teaching.upgrade.conversion import convert_exercise
from core.teaching.upgrade.script_conversion import convert_script
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps
from tests.support.teaching.labs.solved_lab import CARD, write_lab

STEP = "---\nkind: explain\ntitle: Read\n{}---\nText.\n"
SETTINGS = "objects.configmaps.exists(c, c.metadata.name == 'settings')"
POOLS = """autoscale: "1:4"
---
apiVersion: cloud.cluster-viz.dev/v1
kind: NodePool
metadata: {name: worker, annotations: {cloud.cluster-viz.dev/first-machines: worker-5}}
"""


def files_in(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def converted(folder):
    for name, content in convert_exercise(folder.name, files_in(folder)).items():
        (folder / name).write_bytes(content)
    return folder


def problems(folder):
    return [note.text for note in prove(folder) if note.is_problem]


def with_setup(folder, lines):
    return write_lab(folder, "", STEP.format(f"setup: |\n{indent(lines, '  ')}\n"))


def with_solution(folder, lines):
    return write_lab(folder, lines, STEP.format(""))


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("write", "lines"),
    [
        (with_setup, "> A=1\n> echo [$A]\n[]"),
        (with_setup, "> mkdir a && cd a # below\n> touch b\n> ls ~/b"),
        (with_setup, '> echo LEADER "the LEADER is"\nLEADER the LEADER is'),
        (with_setup, "> echo fine; ls none\nfine"),
        (with_setup, "> cat; ls none # fails\n| fine\nfine"),
        (with_setup, "> echo unfinished\nfinish"),
        (with_setup, "> echo one; echo two\nne tw"),
        (with_setup, "> kubectl get nodes --watch\nworker-1"),
        (with_solution, "> $ A=1\n| B=2\n> $ echo $A$B\n12"),
        (with_solution, "> $ cat <<EOF; ls none\n| fine\n| EOF\nfine"),
        (with_solution, "> $ A=1; echo fine; ls none # fails\nfine\n> $ echo a$A\na1"),
    ],
)
def test_script_passes_only_after_its_conversion(tmp_path, write, lines):
    assert problems(write(tmp_path, lines)) != []
    assert problems(converted(tmp_path)) == []


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("lines", ["> ls none", "> echo fine\nwrong", "> echo fine\n! fine"])
def test_script_that_failed_still_fails_at_its_line(tmp_path, lines):
    (problem,) = problems(converted(with_setup(tmp_path, f"> true\n{lines}")))
    assert problem.startswith("lesson.md:6: ")


def test_sections_and_commands_without_output_stay_as_they_are():
    text = (
        "# Why\n== setup\n> file a.yaml\n| a: 1\n|\n> kill etcd-1\n\n== shortcut: a\n> kubectl get pods\n> fails no\n"
    )
    assert convert_script(text) == text


@pytest.mark.parametrize(
    ("symptom", "before", "after"),
    [
        ("0/1", "web 0/1", "web 10/10"),
        ("closed", "closed", "disclosed"),
        ("no", "no", "Warning: resource 'nodes' is not namespace scoped\nyes"),
        ("Error", "Error", "CreateContainerConfigError"),
        ("BackOff", "ImagePullBackOff", "Running"),
        ("error: 50", "error: 502", "error: 404"),
    ],
)
def test_symptom_does_not_match_the_output_after_a_repair(symptom, before, after):
    expected = convert_script(f"== symptom\n> kubectl get pods\n{symptom}").splitlines()[-1]
    assert (has_words(before, expected), has_words(after, expected)) == (True, False)


def test_scripts_of_a_drills_goals_are_converted_with_their_variables():
    lesson = """---
kind: repair
wants:
  - say: {{app}} fehlt für Grüße
    script: |
      > cat {{app}}
      <random>
    and:
      - {say: No, script: "> cd {{app}}"}
---
"""
    files = convert_exercise("own", {"lab.yaml": b"domain: storage\n", "lesson.md": lesson.encode()})
    expected = lesson.replace("cat {{app}}", "cat {{app}} || true").replace("<random>", "...<random>...")
    assert files["lesson.md"].decode() == expected.replace("cd {{app}}", "( cd {{app}} )")


def test_setup_in_quotes_is_converted(tmp_path):
    lab = read_lab(converted(write_lab(tmp_path, "", STEP.format('setup: "> cd /tmp"\nhide_setup: true\n'))))
    assert (lab.steps[0].setup.commands, lab.steps[0].setup.is_hidden) == ("( cd /tmp )", True)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("release", "status"), [("0.4.0", "passed"), ("0.5.0", "open")])
def test_goal_keeps_its_namespaces(tmp_path, release, status):
    with played(converted(write_steps(tmp_path, task(SETTINGS), release=release))) as player:
        assert shown(player, "kubectl create configmap settings -n kube-public").startswith(status)


def test_earlier_defaults_are_written_only_where_they_have_an_effect(tmp_path):
    question = {"kind": "predict", "ask": "Which?", "choices": {"a": "One", "b": "Both of them"}, "truth": "'a'"}
    steps = task("objects.nodes.size() > 9"), task(SETTINGS, focus=["object/configmaps/*/settings"]), question
    nodes, settings, choice = read_lab(converted(write_steps(tmp_path, *steps, release="0.4.0"))).steps
    assert (nodes.broken_references, settings.broken_references, choice.question.shuffle) == (False, True, False)


@pytest.mark.parametrize("targets", [" [kubelet/worker-1, scheduler]", "\n- kubelet/worker-1\n- scheduler"])
def test_diagnosis_loses_a_target_that_the_cluster_lacks(tmp_path, targets):
    write_lab(tmp_path, "", f"---\nkind: diagnose\ntargets:{targets}\ntitle: Find\nverb: kill\n---\n")
    (tmp_path / "lab.yaml").write_text(f"release: 0.5.0\n{CARD}{POOLS}")
    assert read_lab(converted(tmp_path)).steps[0].targets == ("scheduler",)


@pytest.mark.parametrize("encoding", ["utf-16", "utf-32"])
def test_text_files_become_utf8_and_pictures_stay(encoding):
    card, picture = f"{CARD}release: 0.6.0\n# Grüße\n", b"\xff\xfe\x00\x01"
    files = {"Lab.yaml": card.encode(encoding), "a.png": picture, "guessed-leniencies.txt": b"{}"}
    assert convert_exercise("own", files) == {"Lab.yaml": card.encode(), "a.png": picture}


def test_script_of_a_built_in_drill_stays_unless_it_is_a_copy_with_another_name():
    files = files_in(CATALOG / "drills/37-service-unreachable")
    assert convert_exercise("37-service-unreachable", files) == files
    assert b"Failed to connect..." in convert_exercise("own", files)["scripts.txt"]


def test_field_and_expression_that_only_an_earlier_release_accepted(tmp_path):
    write_steps(tmp_path, task("(roles).filter(name, true).size() == 1"), sentences=["One", "Two"], workers=2)
    with pytest.raises(BadLab, match=r"(?s)unknown field 'sentences'.*roles"):
        read_lab(tmp_path)
    lab = read_lab(converted(tmp_path))
    assert (lab.beginning.workers, lab.steps[0].wants[0].that.text) == (2, "dyn(roles).filter(name, true).size() == 1")


def test_map_in_parentheses_is_converted_in_a_script_too():
    files = {"lab.yaml": b"release: 0.6.0", "solution.txt": b"> let names = ( objects ) .map(name, name)"}
    assert convert_exercise("own", files)["solution.txt"] == b"> let names = dyn(objects) .map(name, name)"


@pytest.mark.quick
def test_lesson_without_steps_cannot_be_converted():
    with pytest.raises(ValueError, match=r"lesson\.md:1"):
        convert_exercise("own", {"lab.yaml": CARD.encode(), "lesson.md": b"Only text"})
