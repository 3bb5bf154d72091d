"""The instructor's pages of a live drill."""

import re
import shutil
from dataclasses import replace

import pytest
from django.template.loader import render_to_string

from core.models import Assignment, Cluster, Course, LiveDrill, WatchedCommand
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.console import exercises
from core.teaching.exercise_format.loading.registry import DRILLS, lab_named, outage_names
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters
from tests.support.teaching.classroom.live_set_ups import set_ups
from tests.support.teaching.classroom.staff import login, shared, upload

__all__ = ["set_ups", "shared"]

pytestmark = pytest.mark.django_db(transaction=True)

HTMX = {"HX-Request": "true"}
NEW = "/live-drills/new"
FORM = {"exercise": OUTAGE, "team_size": "2", "request_key": "key"}


def do(room, action, **fields):
    return room.teacher.post(f"{room.base}live/do/{action}", fields, follow=True).text


def console(room, browser=None):
    return (browser or room.teacher).get(room.base, follow=True).text


def offered_to(browser):
    pages = browser.get("/class/").text + browser.get(NEW, headers=HTMX).text
    return re.findall(r'name="exercise"\s+value="([^"]+)"', pages)


def uploaded_drill():
    folder = DRILLS / "01-release-never-arrives"
    return {f"own-drill/{path.name}": path.read_bytes() for path in folder.iterdir() if path.is_file()}


def test_one_form_on_teach_leads_to_the_live_console_also_if_it_is_sent_twice():
    teacher = login("teacher")
    assert f'action="{NEW}"' in teacher.get("/class/").text
    for _ in range(2):
        page = teacher.post(NEW, FORM, follow=True).text
    live = LiveDrill.objects.get()
    assert (live.course, live.exercise, live.team_size) == (Course.objects.get(), OUTAGE, 2)
    assert live.course.code in page
    assert page.count('id="start"') == 1
    assert not Assignment.objects.exists()
    assert live.course.acts == 1


def test_the_list_has_the_outages_first_and_only_drills_that_the_instructor_can_run():
    owner, other = login("owner"), login("other")
    assert upload(owner, uploaded_drill()).status_code == 302
    names = offered_to(owner)
    assert names[: len(outage_names())] == outage_names()
    assert len(names) == len(set(names))
    challenges = [each.name for each in exercises.offered_challenges()]
    assert names[len(outage_names()) :][: len(challenges)] == challenges
    assert not any(lab_named(name).drill.is_task for name in names if name not in challenges)
    with_users = [each.has_users for each in exercises.further_exercises(set())]
    assert with_users == sorted(with_users, reverse=True)
    assert with_users.count(True) >= 10
    assert set(names) - set(offered_to(other)) == {"own-drill"}
    assert other.post(NEW, FORM | {"exercise": "own-drill"}).status_code == 400


@pytest.mark.parametrize(
    "fields",
    [{"exercise": "why-three"}, {"exercise": ""}, {"team_size": "5"}, {"team_size": ""}, {"course": "NONE2"}],
    ids=str,
)
def test_a_bad_form_creates_nothing(fields):
    assert login("teacher").post(NEW, FORM | fields).status_code == 400
    assert not Course.objects.exists()


def test_a_class_takes_one_live_drill_at_a_time_and_only_from_its_instructors():
    room = LiveRoom(is_started=False)
    form = FORM | {"course": room.course.code, "team_size": "3"}
    assert "already has a live drill" in room.teacher.post(NEW, form).text
    do(room, "cancel")
    assistant = login("assistant")
    room.course.assistants.add(assistant.session["_auth_user_id"])
    assert assistant.post(NEW, form).status_code == login("outsider").post(NEW, form).status_code == 400
    room.teacher.post(NEW, form)
    assert "has changed" in do(room, "cancel", live=room.live.pk)
    assert LiveDrill.objects.get().team_size == 3


def test_the_form_offers_the_team_size_that_keeps_the_teams_of_the_class():
    room = LiveRoom(is_started=False)
    LiveDrill.objects.update(state=LiveDrill.State.FINISHED, team_size=4)
    address = f"{NEW}?course={room.course.code}"
    assert "<option selected>4<" in room.teacher.get(address).text
    assert "<option selected>1<" in room.teacher.get(f"{address}&team_size=1").text
    assert "<option selected>3<" in room.teacher.get(NEW).text
    assert "<option selected>3<" in login("outsider").get(address).text


def test_a_deleted_upload_does_not_affect_a_prepared_live_drill(wall_clock, settings):
    assert upload(login("owner"), uploaded_drill()).status_code == 302
    room = LiveRoom("own-drill", students=1, is_started=False)
    shutil.rmtree(settings.DATA_DIR / "labs" / "mine")
    wall_clock.advance(30 * 86_400)
    pinning.delete_unused()
    lifecycle.start(room.live)
    assert room.cluster(1).run.edition == room.live.edition
    assert lab_named("release-never-arrives").title in console(room)


@pytest.mark.parametrize(
    "graded",
    [
        {"kind": "drill", "lab": OUTAGE},
        {"kind": "exam", "lab": "cka-short", "exam_tasks": [OUTAGE]},
        {"kind": "exam", "lab": "cka-short", "drawn_tasks": [[OUTAGE, "troubleshooting", 4, False]]},
    ],
    ids=["assignment", "chosen task", "drawn task"],
)
def test_the_console_warns_if_the_exercise_is_graded_work(graded):
    room = LiveRoom(students=0, is_started=False)
    assignments.add(room.course, "lab", "why-three", assignments.Schedule())
    assert "graded-warning" not in console(room)
    room.course.assignments.create(title="Homework 3", **graded)
    assert "also graded work in this class: Homework 3." in console(room)


def test_one_action_starts_the_same_variant_for_everybody_and_the_console_leads_to_the_finish():
    room = LiveRoom(is_started=False)
    assert not Cluster.objects.exists()
    for action, state in [("start", "running"), ("pause", "paused"), ("resume", "running"), ("end", "debrief")]:
        do(room, action)
        assert LiveDrill.objects.get().state == state
        assert list(Cluster.objects.values_list("paused", "seed")) == [(state != "running", 1)] * 3
    page = do(room, "finish")
    assert "Earlier live drills (1)" in page
    assert "New live drill" in page


def test_an_action_from_a_stale_page_changes_nothing_and_is_not_logged():
    room = LiveRoom(students=1)
    do(room, "pause", seen=0)
    assert "your action was not applied, because the class has changed: teacher paused" in do(room, "end", seen=0)
    for action in ("start", "cancel", "finish", "delete"):
        assert 'class="problem"' in do(room, action)
    assert (LiveDrill.objects.get().state, Course.objects.get().said) == ("paused", "teacher paused the live drill")


def test_a_refresh_reloads_the_page_only_when_its_controls_change():
    room = LiveRoom(is_started=False)
    LiveDrill.objects.update(state="running")
    address = re.search(r'id="live-status"\s+hx-get="([^"]+)"', console(room))[1]
    LiveDrill.objects.update(state="paused")
    status = room.teacher.get(address, headers=HTMX)
    assert 'id="resume"' in status.text
    assert not re.search(r'<select|<textarea|<input (?!type="hidden")', status.text)
    assert room.teacher.get(room.base, headers=HTMX)["HX-Refresh"]
    LiveDrill.objects.update(state="finished")
    assert room.teacher.get(address, headers=HTMX)["HX-Refresh"]


def test_a_row_shows_a_passed_check_while_requests_fail():
    room = LiveRoom(students=1)
    clusters = LiveClusters(room)
    clusters.run_to(30)
    clusters.close()
    response = room.teacher.get(f"{room.base}live/")
    assert "Check passed" not in response.text
    (row,) = response.context["rows"]
    passed = replace(row, on_board=replace(row.on_board, repaired=20.0))
    rows = render_to_string("classroom/live/console/rows.html", {"rows": [passed], "course": room.course})
    assert "fail</strong>" in rows
    assert "Check passed" in rows


def test_a_row_shows_who_is_stuck_and_an_assistant_gets_no_controls_or_secrets():
    room = LiveRoom(students=1)
    clusters = LiveClusters(room)
    clusters.run_to(30)
    clusters.close()
    room.live.members.update(help_requested=1)
    text = "kubectl create secret generic <b> --from-literal=key=hunter2"
    WatchedCommand.objects.create(
        enrollment=room.enrollment(1), cluster=room.cluster(1), wall=WallClock().wall(), time=0, text=text, status=1
    )
    response = room.teacher.get(f"{room.base}live/")
    (row,) = response.context["rows"]
    assert row.incident
    for expected in ("fail</strong>", "asks for help", "&lt;b&gt; --from-literal=key=hunter2", "/follow/", row.cluster):
        assert expected in response.text

    assistant = login("assistant")
    room.course.assistants.add(assistant.session["_auth_user_id"])
    page = console(room, assistant)
    assert "kubectl create secret" in page
    assert "hunter2" not in page
    assert "/live/do/" not in page
    assert assistant.post(f"{room.base}live/do/pause").status_code == 403
