"""A live drill from its preparation to its deletion, with a server that can be killed at any step."""

import re
from unittest.mock import Mock

import pytest

from core.models import ArchivedRun, Cluster, ClusterObject, Course, LiveDrill
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.loop import control
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console import actions
from core.teaching.classes.expiry import orphans, retention
from core.teaching.classes.live_drills import lifecycle, starting, upkeep
from core.teaching.classes.live_drills.lookup import clusters_of
from core.teaching.drills import jobs
from core.teaching.runs.class_images import class_configmaps
from core.web.common.errors import BadRequest
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.live_set_ups import set_ups  # noqa: F401

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("wall_clock")]


class Killed(BaseException):
    """No handler of the product catches it, as none runs in a killed process."""


def objects_in(cluster):
    return sorted(ClusterObject.objects.filter(cluster=cluster).values_list("key", "value"))


def seconds_in(room):
    """Return each cluster's time since the start."""
    room.live.refresh_from_db()
    return [round(WallClock().now(cluster) - room.live.began, 3) for cluster in clusters_of(room.live)]


def paused_in(room):
    return {cluster.paused for cluster in clusters_of(room.live)}


def kill(monkeypatch, action, module, name, *, at_call):
    """Run an action until it calls a function for the given time."""
    function, calls = getattr(module, name), []

    def dying(*arguments, **options):
        calls.append(arguments)
        if len(calls) == at_call:
            raise Killed
        return function(*arguments, **options)

    with monkeypatch.context() as patch:
        patch.setattr(module, name, dying)
        with pytest.raises(Killed):
            action()


def drive(cluster, wall_clock, seconds):
    """Let time pass while only this cluster has a worker."""
    driver = Driver(Host(cluster.pk, WallClock(), "worker"))
    driver.drive()
    for _ in range(0, seconds, 5):
        wall_clock.advance(5)
        driver.drive()


def test_all_teams_start_from_one_state(set_ups):  # noqa: F811
    room = LiveRoom(students=3, team_size=2, is_started=False)
    Course.objects.update(has_known_images_only=True)
    lifecycle.start(room.live)
    lifecycle.start(room.live)
    doing_nothing, first, second = clusters = list(clusters_of(room.live))
    assert objects_in(first)
    assert objects_in(first) == objects_in(second) == objects_in(doing_nothing)
    assert {(each.paused, each.speed, each.seed) for each in clusters} == {(False, 1, 1)}
    assert all(re.fullmatch("live-[0-9a-f]{12}", each.name) for each in clusters)
    (drill,) = set_ups
    assert drill.lab.beginning.objects[0] == class_configmaps(room.live.course, is_exercise=True)[0]


def test_a_failed_set_up_can_be_repeated(monkeypatch):
    room = LiveRoom(is_started=False)
    with monkeypatch.context() as patch:
        patch.setattr(jobs, "set_up", Mock(side_effect=jobs.JobFailed("the route is invalid")))
        with pytest.raises(BadRequest, match="cannot set up the drill"):
            lifecycle.start(room.live)
    assert LiveDrill.objects.get().state == "waiting"
    lifecycle.start(room.live)
    assert paused_in(room) == {False}


@pytest.mark.parametrize(("module", "name"), [(starting, "_assign"), (starting.forks, "activate"), (control, "resume")])
def test_an_interrupted_start_is_completed(monkeypatch, wall_clock, module, name):
    room = LiveRoom(is_started=False)
    kill(monkeypatch, lambda: lifecycle.start(room.live), module, name, at_call=2)
    wall_clock.advance(3)
    upkeep.sync_all()
    assert len(set(seconds_in(room))) == 1
    assert (room.live.state, paused_in(room), Cluster.objects.count()) == ("running", {False}, 3)


def test_an_interrupted_pause_resume_or_end_is_completed_at_one_cluster_time(monkeypatch, wall_clock):
    room = LiveRoom()
    kill(monkeypatch, lambda: lifecycle.pause(room.live), control, "pause", at_call=2)
    wall_clock.advance(1)
    upkeep.sync_all()
    wall_clock.advance(60)
    assert (seconds_in(room), paused_in(room)) == ([1, 1, 1], {True})

    kill(monkeypatch, lambda: lifecycle.resume(room.live), control, "resume", at_call=2)
    wall_clock.advance(1)
    upkeep.sync_all()
    assert (seconds_in(room), paused_in(room)) == ([2, 2, 2], {False})

    kill(monkeypatch, lambda: lifecycle.end(room.live), control, "pause", at_call=3)
    with pytest.raises(BadRequest):
        lifecycle.resume(room.live)
    wall_clock.advance(1)
    kill(monkeypatch, upkeep.sync_all, lifecycle, "store_results", at_call=1)
    upkeep.sync_all()
    assert (seconds_in(room), paused_in(room)) == ([3, 3, 3], {True})
    assert (room.live.state, room.live.seconds) == ("debrief", 3)
    team = room.live.teams.get(number=1)
    assert team.result
    assert team.series["clock"] == pytest.approx(3)


def test_a_cluster_whose_worker_has_stalled_catches_up_with_the_others(wall_clock):
    room = LiveRoom(students=1)
    drive(room.cluster(0), wall_clock, 25)
    ahead, behind = seconds_in(room)
    assert behind <= 15 < ahead == 25
    driver = Driver(Host(room.cluster(1).pk, WallClock(), "worker"))
    for _ in range(2):
        driver.drive()
        upkeep.sync_all()
    assert seconds_in(room) == [25, 25]


def test_a_cluster_that_is_far_behind_runs_on_to_the_time_of_the_pause(wall_clock):
    room = LiveRoom(students=1)
    drive(room.cluster(0), wall_clock, 25)
    lifecycle.pause(room.live)
    drive(room.cluster(1), wall_clock, 30)
    assert (seconds_in(room), paused_in(room)) == ([25, 25], {True})
    lifecycle.resume(room.live)
    wall_clock.advance(1)
    assert seconds_in(room) == [26, 26]


def test_the_clusters_stay_awake_until_an_unattended_live_drill_pauses_itself(wall_clock):
    room = LiveRoom(students=1)
    for _ in range(3):
        wall_clock.advance(suspension.GUESTS_SLEEP / 2)
        upkeep.sync_all()
        suspension.suspend_idle()
    assert not Cluster.objects.exclude(asleep=None)

    wall_clock.advance(lifecycle.UNATTENDED_SECONDS)
    upkeep.sync_all()
    assert "paused itself" in Course.objects.get().said
    wall_clock.advance(2 * suspension.GUESTS_SLEEP)
    upkeep.sync_all()
    suspension.suspend_idle()
    assert not Cluster.objects.filter(asleep=None)

    lifecycle.resume(room.live)
    upkeep.sync_all()
    assert not any(cluster.stands for cluster in clusters_of(room.live))


def test_the_periodic_job_skips_a_live_drill_that_waits_or_whose_paused_clusters_are_suspended(monkeypatch):
    def synced():
        with monkeypatch.context() as patch:
            patch.setattr(lifecycle, "sync", sync := Mock())
            upkeep.sync_all()
        return sync.call_count

    room = LiveRoom(students=1, is_started=False)
    assert synced() == 0
    lifecycle.start(room.live)
    lifecycle.pause(room.live)
    assert synced() == 1
    for cluster in clusters_of(room.live):
        suspension.suspend(cluster)
    assert synced() == 0
    courses.close(room.course)
    upkeep.sync_all()
    assert LiveDrill.objects.get().state == "debrief"


def test_ending_the_class_ends_the_live_drill():
    room = LiveRoom(students=1)
    room.teacher.post(f"{room.base}do/close")
    assert (LiveDrill.objects.get().state, paused_in(room)) == ("debrief", {True})


def test_ending_the_class_cancels_a_live_drill_that_has_not_started():
    room = LiveRoom(is_started=False)
    courses.close(room.course)
    upkeep.sync_all()
    assert not LiveDrill.objects.exists()


def test_the_class_can_end_while_the_periodic_job_cancels_its_live_drill(monkeypatch):
    room = LiveRoom(students=0, is_started=False)

    def lose_to_the_job(course):
        upkeep.sync_all()
        return room.live

    monkeypatch.setattr(actions, "current_live_drill", lose_to_the_job)
    assert room.teacher.post(f"{room.base}do/close").status_code == 302
    assert not LiveDrill.objects.exists()


def expire(room):
    Course.objects.update(opened=0, acted=0, edited=0, used=0)
    room.course.enrollments.update(seen=0)
    retention.forget_the_old()


def delete_in_admin(room):
    room.course.delete()
    orphans.delete_orphans()


def finish_and_delete(room):
    for action in ("end", "finish", "delete"):
        room.teacher.post(f"{room.base}live/do/{action}", {"live": room.live.pk})


@pytest.mark.parametrize("delete", [expire, delete_in_admin, finish_and_delete])
def test_the_clusters_are_deleted_with_the_live_drill_or_its_class(delete):
    room = LiveRoom(students=1)
    orphans.delete_orphans()
    assert Cluster.objects.count() == 2
    delete(room)
    assert (LiveDrill.objects.count(), Cluster.objects.count(), ArchivedRun.objects.count()) == (0, 0, 0)


def test_no_live_drill_replaces_the_console_of_a_running_exam(wall_clock):
    course = courses.create("Cloud")
    student = course.enrollments.create(name="Student 1")
    work = course.assignments.create(kind="exam", lab="cka").students.create(enrollment=student)
    work.exams.create(name="cka", seed=1, started=wall_clock.time, deadline=wall_clock.time + 60)
    with pytest.raises(BadRequest, match="are taking an exam"):
        lifecycle.prepare(course, OUTAGE, 2)
    wall_clock.advance(61)
    assert lifecycle.prepare(course, OUTAGE, 2).exercise == OUTAGE
