"""Writes a data folder with the code of 0.4.0 or later, as fixtures:

    cd RELEASE && PYTHONPATH=. python CHECKOUT/tests/e2e/upgrade/record_term.py CHECKOUT/tests/e2e/upgrade/fixtures/COMMIT

A class is in the third of four weeks, and its drawn exam is open. The demo `rollout` is in its third scene.

    Student 1   is on time, has the cluster of a solved drill, and has a manual grade for the finished exam
    Student 2   was late in week 1, has skipped week 2, and is taking the exam
    Student 3   has an extension for week 1, is excused from week 2, and has a manual grade for week 3
    Student 4   has done nothing

`COMMIT-term.json` has the exam draws, and that version's totals and exports, both in mid-term and after the term.
The data folder is a dump of its database, which includes the editions.
The files have no keys, tokens, logins or sessions.
"""

import json
import lzma
import os
import re
import sys
import tempfile
from datetime import UTC, datetime
from pathlib import Path

import django

from tests.e2e.upgrade.record import dump

START = datetime(2026, 10, 12, 10, tzinfo=UTC)
DRILL = "release-never-arrives"
EXPORTS = [f"format={name}{by}" for name in ("plain", "comma", "semicolon") for by in ("", "&by=week")]


def day(number):
    return START.timestamp() + number * 86_400


def store_results(student, week, time, shares):
    """Store results as they remain after the deletion of their clusters."""
    from core.teaching.classroom import assignments

    for assignment, share in zip(week.assignments.exclude(lab=DRILL).order_by("pk"), shares, strict=False):
        maximum = assignments.choice_of(assignment).maximum
        points = share * maximum
        submissions = [{"time": time, "points": points, "seconds": 600}]
        assignment.students.create(
            enrollment=student, joined=time - 600, scored=time, points=points, maximum=maximum, submissions=submissions
        )


def solve_drill(course, student):
    """The student has yet to check the solution."""
    from core.teaching.classroom import runs
    from core.teaching.labs.runner.virtual_cluster import VirtualCluster
    from core.teaching.labs.runs.result import lab_of

    from core.simulator.engine.loop import control

    cluster = runs.open_run(course.assignments.get(lab=DRILL), student).cluster
    control.pause(cluster)
    cluster.refresh_from_db()
    with VirtualCluster(cluster, cluster.clock_base) as driver:
        driver.play(lab_of(cluster.run).drill.scripts.repairs[0])
        driver.save()


def record_class(clock):
    from core.teaching.classroom import assignments, courses, grade_changes, roster, runs, week_changes
    from core.teaching.classroom.grade_history import Reason
    from core.teaching.classroom.topic_assignments import assign_topics
    from core.teaching.labs.course.topics import topics
    from core.teaching.labs.exams import ending

    course, reason = courses.create("Cloud", "Europe/Berlin"), Reason("")
    assign_topics(course, [topic for topic in topics() if topic.week <= 4], START.date())
    exam = assignments.add(course, "exam", "ckad-short", assignments.Schedule(opens=day(15), due=day(18)))
    first, second, third, _ = (roster.admit(course, f"Student {number}") for number in range(1, 5))
    weeks = {week.number: week for week in course.weeks.all()}

    clock.time = day(16)
    store_results(first, weeks[1], day(2), [1, 0.5, 1, 1])
    store_results(first, weeks[2], day(9), [1] * 10)
    store_results(first, weeks[3], day(15), [0.5])
    store_results(second, weeks[1], day(8), [1, 1, 0.25])
    store_results(third, weeks[1], day(10), [0.75])
    week_changes.extend(weeks[1], third, day(20), reason)
    week_changes.excuse(weeks[2], third, reason, is_excused=True)
    week_changes.override(weeks[3], third, 7.5, reason)
    solve_drill(course, first)
    finished = runs.open_run(exam, first)
    ending.end(finished.exams.get())
    finished.refresh_from_db()
    grade_changes.override(finished, finished.maximum / 2, reason)
    runs.open_run(exam, second)
    return course


def record_demo():
    from core.teaching.labs.demos.playback import Playback
    from core.teaching.labs.demos.script_registry import script_named
    from core.teaching.labs.demos.views import start_demo
    from core.teaching.labs.demos.virtual import DemoCluster

    from core.models import DemoRun
    from core.simulator.engine.loop import control

    script = script_named("rollout")
    cluster = start_demo(script)
    control.pause(cluster)
    cluster.refresh_from_db()
    with DemoCluster(cluster, cluster.clock_base) as driver:
        play = Playback(DemoRun.objects.get(), script, driver)
        for scene in range(3):
            play.go_on(scene - 1)
            while play.is_waiting or play.is_about_to_hold:
                driver.run(1)
                play.follow()
            assert (play.row.act, play.row.problem) == (scene, "")
        driver.save()


def grades_at(course, clock, time):
    from django.test import Client

    clock.time = time
    teacher, url = Client(HTTP_HOST="localhost"), f"/class/{course.code}/gradebook"
    return {
        "time": time,
        "totals": re.findall(r"<strong>([\d.]+)%", teacher.get(f"{url}/").text),
        "exports": {query: teacher.get(f"{url}.csv?{query}").text for query in EXPORTS},
    }


def main(prefix):
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": folder}
        django.setup()
        from core.models import Exam, FrozenSubmission
        from core.models.schema import update_schema
        from tests.support.wall_clock import stop_wall_clock

        update_schema()
        clock = stop_wall_clock()
        clock.time = day(0)
        course = record_class(clock)
        record_demo()
        FrozenSubmission.objects.update(signing_key="")
        script = dump(Path(folder, "cluster-viz.sqlite3"))
        script = re.sub(r"(?<=,)Inf(?=[,)])", "9e999", script)  # SQLite cannot read the infinity that it dumps
        Path(f"{prefix}.sql.xz").write_bytes(lzma.compress(script.encode(), preset=9))
        term = {
            "draws": [[task.drill for task in exam.tasks.order_by("pk")] for exam in Exam.objects.order_by("pk")],
            "grades": [grades_at(course, clock, day(number)) for number in (16, 40)],
        }
        Path(f"{prefix}-term.json").write_text(json.dumps(term, indent=2) + "\n")


if __name__ == "__main__":
    main(sys.argv[1])
