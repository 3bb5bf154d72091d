"""A class in mid-term keeps its grades, and a demo in progress continues. `record_term.py` describes them."""

import csv
import io
import json
import re
from dataclasses import replace
from pathlib import Path

import pytest
from django.test import Client

from core.models import AssignmentWork, Course, DemoRun, Enrollment, Exam, LabRun
from core.teaching.classes.grading import scores
from core.teaching.classes.student_work import runs
from core.teaching.demos.live import LivePlayback
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import parse_script, read_script
from core.teaching.demos.script_registry import script_named
from core.teaching.demos.virtual import DemoCluster
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Check
from core.teaching.runs.result import lab_of
from core.teaching.scripts.virtual_cluster import VirtualCluster, state_of
from core.teaching.upgrade.demo_conversion import convert_demo
from tests.support.soak import in_soak
from tests.support.upgrade.clusters import FIXTURES
from tests.support.wall_clock import stop_wall_clock

each_release = pytest.mark.parametrize("release", ["4cfee4b9", "209844bf", "7cd8a73a"])

UNROUNDED = {"8.86": "8.87", "10.77": "10.78", "15.96": "15.95", "28.9": "28.91", "48.65": "48.66"}
"""The percentages that a release computed from rounded points, each with its exact value."""

TODAYS_RULES = [
    [
        ["57.31", "73.08", "100", "50", "10.2", ""],
        ["27.88", "55.77", "", "", "", ""],
        ["18.29", "23.08", "excused", "", "18.29", ""],
        ["0", "", "", "", "", ""],
    ],
    [
        ["48.61", "73.08", "100", "50", "10.2", ""],
        ["13.94", "55.77", "", "", "", ""],
        ["3.76", "23.08", "excused", "", "18.29", ""],
        ["0", "", "", "", "", ""],
    ],
]
"""The short export of the class of 0.4.0 in each period. `test_course_totals.py` checks its released figures."""


@pytest.fixture
def term(release):
    return json.loads((FIXTURES / f"{release}-term.json").read_text())


@pytest.fixture(autouse=True)
def started(database, term):
    stop_wall_clock().time = term["grades"][0]["time"]


def rows_of(text, query):
    return list(csv.reader(io.StringIO(text), delimiter=";" if "semicolon" in query else ","))


def browser_of(student):
    browser = Client()
    browser.post("/join/", {"code": student.course.code, "name": student.name, "word": student.word})
    return browser


def corrected(rows, *, is_extension_running):
    """Apply the two corrections of 0.7.0: percentages are exact, and an extension reopens the first lab of Student 3."""
    headings, *students = rows
    exact = UNROUNDED | {old.replace(".", ","): new.replace(".", ",") for old, new in UNROUNDED.items()}
    reopened = {"Pods: status": "in progress", "Pods: handed in": "", "Pods: minutes spent": "0"}
    for row in students:
        for index, heading in enumerate(headings):
            if heading.endswith("(%)"):
                row[index] = exact.get(row[index], row[index])
            elif is_extension_running and row[1] == "Student 3":
                row[index] = reopened.get(heading, row[index])
    return rows


def with_todays_rules(released, figures):
    """Replace the totals and the week grades. The points in the detailed exports stay as they were released."""
    exports = dict(released["exports"])
    for query in [each for each in exports if "by=week" in each]:
        separator, mark = (";", ",") if "semicolon" in query else (",", ".")
        rows = [["", f"Student {number}", *cells] for number, cells in enumerate(figures, 1)]
        lines = [separator.join(row).replace(".", mark) for row in rows]
        exports[query] = "\n".join([exports[query].splitlines()[0], *lines])
    totals = [f"{round(float(cells[0]), 1):g}" for cells in figures]
    return released | {"exports": exports, "totals": totals}


def check_gradebook(released, *, is_extension_running):
    """An export can have more columns, but only after the released ones."""
    url = f"/class/{Course.objects.get().code}/gradebook"
    assert re.findall(r"<strong>([\d.]+)%", Client().get(f"{url}/").text) == released["totals"]
    for query, text in released["exports"].items():
        expected, exported = rows_of(text, query), rows_of(Client().get(f"{url}.csv?{query}").text, query)
        expected = corrected(expected, is_extension_running=is_extension_running)
        assert [row[: len(expected[0])] for row in exported] == expected, query


@each_release
@pytest.mark.parametrize("period", [0, 1], ids=["mid-term", "after-the-term"])
@pytest.mark.parametrize("scores_again", [False, True])
def test_the_totals_and_the_exports_keep_their_figures(release, term, period, scores_again):
    released = term["grades"][period]
    if release == "4cfee4b9":
        released = with_todays_rules(released, TODAYS_RULES[period])
    if scores_again:
        for work in AssignmentWork.objects.all():
            scores.record(work)
    stop_wall_clock().time = released["time"]
    check_gradebook(released, is_extension_running=period == 0)
    for number in (1, 3, 4):  # Student 2 is in the exam
        page = browser_of(Enrollment.objects.get(name=f"Student {number}")).get("/me/labs/").text
        assert f"Total: {released['totals'][number - 1]}%" in page


@each_release
def test_a_student_continues_the_exam_with_the_same_tasks(term):
    work = Exam.objects.get(ended=None).student
    url = runs.url_of(runs.open_run(work.classroom, work.enrollment))
    assert browser_of(work.enrollment).get(url).status_code == 200
    draws = [[task.drill for task in exam.tasks.order_by("pk")] for exam in Exam.objects.order_by("pk")]
    assert draws == term["draws"]


@each_release
def test_a_drill_that_was_solved_before_the_upgrade_passes_its_check():
    run = LabRun.objects.get(cluster__student__classroom__lab="release-never-arrives")
    with VirtualCluster.restore(state_of(run.cluster)) as copy:
        assert Check(copy, DrillSession(run, lab_of(run)).expectations()).run().problems == ()


@pytest.mark.parametrize("release", ["4cfee4b9"])
def test_the_changed_demo_offers_a_new_start():
    assert "Start the new version" in Client().get("/clusters/rollout/showing/").text


@pytest.mark.parametrize("release", ["4cfee4b9"])
def test_the_run_of_a_converted_script_offers_a_new_start(release, monkeypatch):
    text = convert_demo((FIXTURES / f"{release}-rollout.txt").read_text())
    converted = parse_script(Path("rollout.txt"), text)
    monkeypatch.setattr("core.teaching.demos.script_registry.demo_scripts", lambda: (converted,))
    assert "Start the new version" in Client().get("/clusters/rollout/showing/").text


@pytest.mark.parametrize("release", [in_soak("209844bf"), "7cd8a73a"])
def test_with_its_released_script_the_demo_goes_back_and_plays_to_its_end(release, monkeypatch):
    released = replace(read_script(FIXTURES / f"{release}-rollout.txt"), name="rollout")
    monkeypatch.setattr("core.teaching.demos.script_registry.demo_scripts", lambda: (released,))
    monkeypatch.setattr(LivePlayback, "follow", Playback.follow)  # only this thread has the stored database
    assert "second ReplicaSet" in Client().get("/clusters/rollout/showing/").text
    assert "Can this typo" in Client().post("/clusters/rollout/showing/do/back", {"act": 2}).text
    row, script = DemoRun.objects.get(), script_named("rollout")
    with DemoCluster(row.cluster, row.cluster.clock_base) as driver:
        play = Playback(row, script, driver, can_go_back=False)
        for scene in range(2, len(script.acts)):
            play.go_on(scene - 1)
            while play.is_waiting or play.is_about_to_hold:
                driver.run(1)
                play.follow()
            assert (row.act, row.problem) == (scene, "")
