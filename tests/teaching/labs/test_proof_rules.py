"""A task must be unmet when it opens, and met after its solution. Each result of a proof stands at its step."""

import re
import shutil

import pytest

from core.lib.language import speaking
from core.simulator.jobs.client import JobClient
from core.teaching.authoring.mistakes import NO_ANSWER, NO_GOAL
from core.teaching.authoring.proving import KIND, prove_exercise
from core.teaching.authoring.solutions import step_proofs
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.exercise_format.loading.registry import CATALOGUE
from core.teaching.scripts.proof import Proof, State, worst

pytestmark = pytest.mark.django_db(transaction=True)

CARD = "title: T\nabout: A\nminutes: 5\nconcepts: []\nmembers: 1\nworkers: 1\n"
PREDICTION = "kind: predict\nask: Which?\nchoices: {a: One, b: Two}\nanswer: a"
SLOW_POD = "> kubectl run slow --image=busybox --restart=Never -- sleep 40\n"
SLOW_POD_ENDED = "{exists: pod/slow, has: {status: {phase: Succeeded}}}"


def task(goal, script=""):
    return f"kind: act\nwants: [{goal}]", script


def creating(name):
    return task(f"{{exists: configmap/{name}}}", f"> kubectl create configmap {name}\n")


def proof_of(folder, *steps):
    """Return the state of each step, and the messages of those that have any."""
    (folder / "lab.yaml").write_text(CARD)
    blocks = (f"---\n{fields}\ntitle: Step {number}\n---\nText.\n\n" for number, (fields, _) in enumerate(steps))
    (folder / "lesson.md").write_text("".join(blocks))
    (folder / "solution.txt").write_text("".join(f"{script}> next\nAn earlier title\n" for _, script in steps))
    results = Proof.of(prove(folder)).results
    assert all(each.step is not None for each in results), results
    by_step = [[each for each in results if each.step == place] for place in range(len(steps))]
    states = [worst((each.state for each in own), State.NOT_REACHED) for own in by_step]
    return states, {each.step: list(each.messages) for each in results if each.messages}


def test_a_goal_that_an_earlier_task_has_met_fails_the_proof(tmp_path):
    folder = shutil.copytree(CATALOGUE / "basics-services", tmp_path / "copy")
    (folder / "de.po").unlink()
    before, title, rest = (folder / "lesson.md").read_text().partition("title: Open a node port\n")
    rest = re.sub(r"wants:\n( .*\n)+", "wants: [{exists: service/docs}]\n", rest, count=1)
    (folder / "lesson.md").write_text(before + title + rest)
    (note,) = (note for note in prove(folder) if note.is_problem)
    assert "“Open a node port” is already met when it opens" in note.text
    assert (folder / note.result.file).read_text().splitlines()[note.result.line - 1].startswith("wants: [{exists")


def test_a_command_goal_must_be_unmet_too(tmp_path):
    states, messages = proof_of(
        tmp_path, task("{run: kubectl get nodes}", "> kubectl create configmap a\n"), creating("b")
    )
    assert (states, messages) == (["failed", "not_reached"], {0: [step_proofs.MET_AT_START]})


@pytest.mark.parametrize(
    ("script", "messages"),
    [
        ("> kubectl get pods\n> run 50s\n", {}),
        ("> kubectl label pod slow seen=yes\n> run 50s\n", {1: [step_proofs.MET_BY_WAITING]}),
        (
            "> kubectl get pods -o name | xargs -I{} kubectl label {} a=b\n> run 50s\n",
            {1: [step_proofs.MET_BY_WAITING]},
        ),
    ],
    ids=["reads", "writes", "writes in a pipe"],
)
def test_waiting_may_pass_a_task_only_if_its_solution_only_waits(tmp_path, script, messages):
    assert proof_of(tmp_path, task("{exists: pod/slow}", SLOW_POD), task(SLOW_POD_ENDED, script))[1] == messages


def test_an_unmet_goal_is_named_with_its_reason(tmp_path):
    states, messages = proof_of(tmp_path, creating("a"), task(SLOW_POD_ENDED, SLOW_POD), creating("b"))
    assert states == ["proven", "failed", "not_reached"]
    assert messages[1][-1] == step_proofs.NEEDS_TIME
    with speaking("de"):
        assert re.match("Nach der Lösung ist dieses Ziel nicht erfüllt: .*slow", messages[1][0].translated())


def test_a_step_without_a_solution_blocks_nothing(tmp_path):
    needs_b = task("{absent: configmap/b}", "> kubectl delete configmap b\n")
    states, messages = proof_of(tmp_path, task("{exists: configmap/b}"), creating("a"), needs_b, creating("c"))
    assert states == ["not_proven", "proven", "not_proven", "not_proven"]
    assert messages[0] == [step_proofs.NO_SOLUTION]
    assert messages[2][0] == "This step is not proven, because the earlier step “Step 0” has no solution."


@pytest.mark.parametrize(
    ("name", "expected"), [("a", ["proven", "proven", "proven"]), ("b", ["failed", "proven", "not_reached"])]
)
def test_the_next_task_must_show_the_answer_of_a_prediction(tmp_path, name, expected):
    prediction = f"{PREDICTION}\nshown_by: {{run: kubectl get configmap {name}}}", ""
    assert proof_of(tmp_path, prediction, creating("a"), creating("b"))[0] == expected


def test_a_prediction_without_a_later_task_is_not_proven(tmp_path):
    assert proof_of(tmp_path, (PREDICTION, "")) == (["not_proven"], {0: [step_proofs.NEVER_SHOWN]})


@pytest.mark.parametrize(
    ("step", "message"),
    [
        (task(""), NO_GOAL),
        (("kind: act", ""), NO_GOAL),
        ((PREDICTION.replace("answer: a", "answer: c"), ""), NO_ANSWER),
        ((PREDICTION.replace("\nanswer: a", ""), ""), NO_ANSWER),
        (task("{exists: pod/b}", "> run soon\n"), "'soon' is not a duration."),
        (task("{exists: pod/b}", ">kubectl run b\n"), "Start each command with `>` and a space"),
        (("kind: [", ""), "This cannot be used as it is written: invalid or unsupported YAML"),
        (("kind: explain\nsetup: '> false'", ""), "The commands that prepare this step fail. The command `false`"),
    ],
)
def test_a_mistake_stands_at_its_step(tmp_path, step, message):
    states, messages = proof_of(tmp_path, creating("a"), step, creating("c"))
    assert states == ["proven", "failed", "not_reached"]
    assert messages[1][0].startswith(message)


@pytest.mark.soak
@pytest.mark.parametrize("folder", sorted(CATALOGUE.glob("[!_]*/")), ids=lambda folder: folder.name)
def test_each_step_of_a_built_in_lab_is_proven(folder):
    proof = prove_exercise(folder, JobClient(KIND))
    assert [note.text for note in proof.with_state(State.FAILED)] == []
    assert bool(proof.with_state(State.NOT_PROVEN)) == (folder.name == "admin-helm")
