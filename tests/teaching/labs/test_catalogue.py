"""Every lab that ships: its solution gets through, and each wrong way is stopped by the clause it breaks.

`make check` compares every solution with its transcript. For two labs, it also checks the pictures, predictions,
incidents and grade, and for one lab it plays the mistakes. `make soak` does both for the other labs.
"""

import io
import re
from contextlib import closing
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import partial
from pathlib import Path

import pytest
from _pytest.mark import ParameterSet

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.notices.table import notices_of
from core.journal.traffic import counted_between
from core.teaching.authoring.solutions.incident_log import IncidentLog
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.runs.grading import grade
from core.web.dashboard.application.objects import BOXES
from tests.support.scenarios import transcript
from tests.support.soak import in_soak
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import ALL_SCRIPTS, SERVER_SCRIPTS, shared_lab, sweep_of_labs
from tests.support.teaching.labs.onlooker import Onlooker
from tests.support.teaching.labs.pictures import Pictures
from tests.support.web.dashboard.cluster_picture import CLUSTER_LEVELS, picture_of, problems_of
from tests.support.web.dashboard.demo import moment_of

SCRIPTS = [path for path in ALL_SCRIPTS if path not in SERVER_SCRIPTS]
LAB_WITH_CHECKED_MISTAKES = "03-elections-and-terms"
FULLY_CHECKED_LABS = (LAB_WITH_CHECKED_MISTAKES, "basics-pods")
OTHER_SOLUTIONS = [path for path in SCRIPTS if path.stem == "solution" and path.parent.name not in FULLY_CHECKED_LABS]
RESOURCES = {
    "pod": "pods",
    "scheduler": "pods",
    "node": "nodes",
    "service": "services",
    "claim": "persistentvolumeclaims",
    "workload": "deployments.apps",
}
FACT = re.compile(r"^(\w+): (?:right|wrong): said .*; was (.*)$", re.MULTILINE)
INTENDED_NOTICES: dict[str, set[tuple[str, str]]] = {}
"""The kind and subject of each notice that a lab's solution raises on purpose, by lab."""


def case_of(path: Path) -> ParameterSet:
    if path.stem == "solution":
        marks = [pytest.mark.system]  # Node.js lays out the pictures
        if path in OTHER_SOLUTIONS:
            marks.append(pytest.mark.soak)
        return pytest.param(path, marks=marks)
    if path.parent.name == LAB_WITH_CHECKED_MISTAKES:
        return pytest.param(path)
    return in_soak(path)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("path", OTHER_SOLUTIONS, ids=lambda path: path.parent.name)
def test_solution_matches_its_transcript(path: Path, rewrite: bool) -> None:
    with closing(words.Desk(path.parent)) as desk:
        transcript.run(path, partial(words.execute, desk), rewrite=rewrite)
    outputs = [exchange.expected for exchange in transcript.parse(path.read_text()) if exchange.command]
    assert outputs[-1] == ["the end"], "a solution goes the whole way"


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    "path", [case_of(path) for path in SCRIPTS], ids=lambda path: f"{path.parent.name}-{path.stem}"
)
def test_script(path: Path, rewrite: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    desk = words.Desk(path.parent)
    onlooker = Onlooker(desk, monkeypatch)
    pictures = Pictures(path.parent.name)
    cluster_pictures = []
    notices: set[tuple[str, str]] = set()
    incident_logs: list[IncidentLog] = []

    def add_picture(moment: str) -> None:
        view = view_of(desk)
        pictures.add(desk.at.step, view, moment)
        notices.update((each.kind, each.subject) for each in notices_of(replace(view, hidden={})))
        if desk.at.step.presentation.level in CLUSTER_LEVELS:
            cluster_pictures.append(picture_of(desk.on, desk.at.step))

    def execute(command: list[str], given: str) -> str:
        if path.stem == "solution" and command[0] == "next":
            assert_subjects_have_existed(desk)
            add_picture("end")
        output = onlooker.execute(command, given)
        if path.stem == "solution" and command[0] == "begin":
            incident_logs.append(IncidentLog(desk.player))
        for log in incident_logs:
            log.sample()
        if path.stem == "solution" and command[0] in ("begin", "next") and output != "the end":
            assert_nothing_is_ticked(desk)
            add_picture("begin")
        return output

    with closing(desk):
        transcript.run(path, execute, rewrite=rewrite)
    truths = dict(FACT.findall(path.with_stem("solution").read_text()))
    assert onlooker.truths == {name: {truths[name]} for name in onlooker.truths}, "whenever one looks, on any way"
    outputs = [exchange.expected for exchange in transcript.parse(path.read_text()) if exchange.command]
    if path.stem == "solution":
        assert outputs[-1] == ["the end"], "a solution goes the whole way"
        assert notices == INTENDED_NOTICES.get(path.parent.name, set())
        assert onlooker.problems() == []
        assert [warning for log in incident_logs for warning in log.warnings()] == []
        assert_graded_alike(desk)
        assert pictures.problems() == []
        if cluster_pictures:
            assert problems_of(cluster_pictures) == []
    elif path.stem.startswith("recover-"):
        assert any(output[:1] == ["not yet"] for output in outputs), "the mistake leaves the step open"
        assert outputs[-1][0] == "passed", "the student can pass without starting over"
    else:
        assert any(line.startswith("  wrong: ") for output in outputs for line in output), "a wrong way is named as one"


def assert_subjects_have_existed(desk: words.Desk) -> None:
    """By the end of a step, the cluster has had each object that the step highlights or opens."""
    step = desk.at.step
    for subject in (*step.presentation.highlight, *step.presentation.parts):
        kind, _, name = subject.partition("#")[0].removeprefix("object/").partition("/")
        resource = kind if subject.startswith("object/") else RESOURCES.get(kind)
        if resource and name:
            keys = desk.on.cluster.revisions.filter(resource=resource).values_list("key", flat=True)
            assert any(fnmatchcase(key, f"*/{name}") for key in keys), f"{step.id}: {subject}"


def view_of(desk: words.Desk) -> ClusterView:
    return replace(moment_of(desk.on), traffic=partial(counted_between, desk.on.cluster.pk, until=desk.on.now))


@pytest.mark.parametrize("folder", builtin_folders(), ids=lambda folder: folder.name)
def test_no_step_uses_the_earlier_name_of_the_application_view(folder: Path) -> None:
    assert "objects" not in {step.presentation.level for step in shared_lab(folder).steps}


@pytest.mark.parametrize("folder", builtin_folders(), ids=lambda folder: folder.name)
def test_no_lab_expects_everything_of_a_kind_to_fail(folder: Path) -> None:
    """Only the members of etcd need a wildcard, because any of them can be the leader."""
    lab = shared_lab(folder)
    declared = [*lab.expected_failures, *(each for step in lab.steps for each in step.expected_failures)]
    assert {each for each in declared if each.endswith("/*") or each in BOXES} <= {"member/*"}


def assert_nothing_is_ticked(desk: words.Desk) -> None:
    """The student has just opened the step."""
    step, verdict = desk.at.step, desk.at.judge()
    assert [finding.say for finding in verdict.findings if finding.standing == "passed"] == [], step.title
    assert verdict.standing == ("passed" if step.kind == "explain" else "open"), step.title


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("folder", sweep_of_labs("basics-pods", "06-five-wanted"), ids=lambda folder: folder.name)
def test_skipping_steps_ticks_no_goal(folder: Path) -> None:
    with closing(words.Desk(folder)) as desk:
        words.begin(desk, [], "")
        while desk.at.go_on():
            assert_nothing_is_ticked(desk)


def assert_graded_alike(desk: words.Desk) -> None:
    """The file of a run tells by its history what the page told."""
    told = grade(io.BytesIO(words.handed_in(desk)))
    assert told.notes == ()
    assert all(row.passed for row in told.rows)
    assert [row.right for row in told.rows if row.right is not None] == [fact.is_met for fact in desk.at.facts()]


@pytest.mark.quick
@pytest.mark.parametrize("folder", builtin_folders(), ids=lambda folder: folder.name)
def test_lab_has_a_solution_and_wrong_ways(folder: Path) -> None:
    names = {path.stem for path in folder.glob("*.txt")}
    assert "solution" in names
    assert len(names) >= 4
