"""The room view during a live drill."""

import re

import pytest

from core.models import LabRun, TeamMember, WatchedCommand
from core.simulator.engine.clock import WallClock
from core.teaching.classes.live_drills import lifecycle, upkeep
from core.teaching.drills.steps import Repair
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters

pytestmark = pytest.mark.django_db(transaction=True)

TITLE = "More and more pages are not found"


def projected(room):
    response = room.teacher.get(f"{room.base}room/", headers={"HX-Request": "true"})
    assert response.status_code == 200
    return response.text


def text_of(html):
    return " ".join(re.sub("<[^>]*>", " ", html).split())


def test_before_the_start_it_shows_the_code_and_the_sizes_of_the_teams():
    room = LiveRoom(students=3, team_size=2, is_started=False)
    html = projected(room)
    assert "qr-code" in html
    assert f"{room.course.code} 3 students are in teams Team 1 2/2 Team 2 1/2" in text_of(html)
    assert "Student 1" not in html
    assert TITLE not in html


def test_the_board_shows_the_teams_and_reveals_no_solution():
    room = LiveRoom(students=3, team_size=2)
    clusters = LiveClusters(room)
    clusters.run_to(45)
    clusters.close()
    cluster, began = room.cluster(1), room.live.began
    WatchedCommand.objects.create(
        enrollment=room.enrollment(1), cluster=cluster, wall=WallClock().wall(), time=began + 30, text="kubectl edit"
    )
    run = LabRun.objects.get(cluster=cluster)
    run.steps[Repair.kind]["verdict"] = ["symptom", "A message of the check"]
    run.save()
    TeamMember.objects.filter(enrollment=room.enrollment(3)).update(help_requested=1.0)
    fault = {"key": "a", "verb": "kill", "target": "node/worker-3", "duration": 30}
    room.live.faults = [
        fault | {"seconds": 12, "is_hidden": False},
        fault | {"seconds": 24, "is_hidden": True},
        fault | {"seconds": 50, "is_hidden": False},
    ]
    room.live.save(update_fields=["faults"])

    html = projected(room)
    text = text_of(re.sub("<title>.*?</title>", "", html))
    assert re.search(rf"{TITLE} .* {room.course.code} 0:45", text)
    assert re.search(r"Team 1 Students 2 1,\d00 All fail Team 2 Students 1 1,\d00 All fail Doing", text)
    assert re.findall(r'class="commands" d="([^"]*)"', html) == ["M245 0V100", "", ""]
    assert "Between 0:00 and 0:45, up to 100% of the requests failed. Commands: 1. Changes: 0." in html
    assert set(re.findall(r'<line class="fault" x1="([^"]*)"', html)) == {"10.0%"}
    for secret in (
        "Student 1",
        "kubectl",
        "A message",
        "router",
        "worker-3",
        cluster.name,
        "0:24",
        "asking",
        "for help",
    ):
        assert secret not in html

    lifecycle.pause(room.live)
    assert "Paused" in projected(room)


def test_a_drill_without_users_has_no_row_for_doing_nothing():
    text = text_of(projected(LiveRoom("service-unreachable", students=1)))
    assert "Checks Now Team 1 Students 1 0 Working" in text
    assert "Doing nothing" not in text


def test_the_series_continue_while_no_page_is_open():
    room = LiveRoom(students=1)
    clusters = LiveClusters(room)
    clusters.run_to(25)
    clusters.close()
    upkeep.sync_all()
    assert [team.series["clock"] for team in room.live.teams.all()] == pytest.approx([25, 25])
