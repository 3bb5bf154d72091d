"""The console groups the students who may need help, at a cost that does not depend on their number."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.journal.actors import STUDENT
from core.models import AssignmentWork, LabRun
from core.simulator.engine.clock import WallClock
from core.simulator.faults import act
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from tests.support.teaching.classroom.shared_results import use_data_folder
from tests.support.teaching.classroom.students import seat
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["home"]

pytestmark = pytest.mark.django_db(transaction=True)

STEP = """---
kind: act
title: Stop both
wants:
  - {that: "parts.scheduler == 'stopped'", say: The scheduler is down.}
  - {that: "parts['controller-manager'] == 'stopped'", say: The controllers are down.}
---
"""


@pytest.fixture
def lab(home, settings, tmp_path_factory, wall_clock):
    use_data_folder(settings, tmp_path_factory.mktemp("data"))
    write_lab(home, STEP)
    return assignments.add(courses.create(), "lab", "mine", assignments.Schedule())


def make_stuck(wall_clock):
    AssignmentWork.objects.update(joined=1, seen=wall_clock.time)
    LabRun.objects.update(moved=wall_clock.time - 600)


def groups(client, assignment):
    response = client.get(f"/class/{assignment.code}/stuck")
    assert response.status_code == 200
    return [(*obstacle[1:], [row.name for row in rows]) for obstacle, rows in response.context["groups"]]


def test_students_are_grouped_by_their_first_unmet_goal_and_their_incident(lab, client, wall_clock):
    ada, *_ = (roster.join(lab, name) for name in ("Ada", "Bob", "Cy"))
    assert groups(client, lab) == []
    act(ada.cluster, "kill", "scheduler", by=STUDENT, now=WallClock().now)
    wall_clock.advance(6)
    make_stuck(wall_clock)
    assert groups(client, lab) == [
        ("The scheduler is down.", "", ["Bob", "Cy"]),
        ("The controllers are down.", "scheduler: stopped", ["Ada"]),
    ]
    act(ada.cluster, "kill", "controller-manager", by=STUDENT, now=WallClock().now)
    wall_clock.advance(50)
    assert groups(client, lab)[1][0] == ""
    assert not AssignmentWork.objects.filter(points__gt=0).exists()


def test_a_request_examines_only_a_few_clusters_and_keeps_the_result(lab, client, wall_clock):
    def examined():
        with CaptureQueriesContext(connection) as queries:
            return sum(len(names) for goal, _, names in groups(client, lab) if goal), len(queries)

    for number in range(4):
        roster.join(lab, f"Student {number}")
    first, _, (_, idle) = examined(), examined(), examined()
    assert first[1] > idle
    make_stuck(wall_clock)
    assert [examined()[0], examined()[0], examined()] == [3, 4, (4, idle)]


def test_a_task_groups_students_by_their_last_check(client, wall_clock):
    task = assignments.add(courses.create(), "drill", "publish-a-web-server", assignments.Schedule())
    for name, failed in (("Ada", "12"), ("Bob", "2"), ("Cy", "1")):
        seat(task, name)
        steps = {"repair": {"failures": {index: ["now"] for index in failed}}}
        LabRun.objects.filter(cluster__student__enrollment__name=name).update(steps=steps)
    make_stuck(wall_clock)
    assert [names for *_, names in groups(client, task)] == [["Ada", "Cy"], ["Bob"]]
