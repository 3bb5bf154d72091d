"""The debrief of a live drill, from the instructor's console to the room view and the download."""

import csv
import io
import json
import re
from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils.html import escape

from core.lib.language import speaking
from core.models import ArchivedRun, Enrollment, LabRun, LiveDrill, OwnPoll, Team, WatchedCommand
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.faults.choices import FaultChoice
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.console import views as console_views
from core.teaching.classes.live_drills.debrief import chain, diagnosis, navigation
from core.teaching.classes.live_drills.debrief.chain import stored_chain
from core.teaching.classes.live_drills.faults.scheduling import add_fault
from core.teaching.classes.room import content
from core.teaching.classes.room.own_polls import POLLS_MAX
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.results import result_of
from core.teaching.drills.session import DrillSession
from core.teaching.drills.starting import drill_named
from core.teaching.parsing.text import displayed_text, inline_html
from core.teaching.scripts import checks
from core.terminal.workstation.watched_log import KEPT_SECONDS
from tests.support.teaching.classroom.live import OUTAGE
from tests.support.teaching.classroom.live_debrief import debriefing

__all__ = ["debriefing"]

pytestmark = pytest.mark.django_db(transaction=True)


def opened_debriefs():
    runs = LabRun.objects.select_related("cluster__team").order_by("cluster__team__number")
    return [run.cluster.team.number for run in runs if result_of(run).has_debrief]


def counts_in(page):
    return [int(count) for count in re.findall(r"</svg>\s*<b>(\d+)</b>", page)]


def rows_of(room):
    return {row["team"]: row for row in csv.DictReader(io.StringIO(room.download("csv").lstrip("\ufeff")))}


def test_the_room_votes_before_it_sees_the_cause(debriefing):
    room = debriefing()
    assert room.teacher.get(f"{room.url}.html").status_code == 404
    assert room.teacher.post(f"{room.url}/step", {"step": "cause", "shown": "board"}).status_code == 404
    room.end()
    cause = escape(displayed_text(room.drill.cause.cause))
    assert cause not in room.room_view()
    assert "Next: Poll: the diagnosis" in room.console()

    assert cause in room.go("open")
    correct = room.live.poll.correct
    assert "Your vote is saved" in room.vote(1, correct)
    room.vote(2, (correct + 1) % 4)
    assert counts_in(room.room_view()) == []
    responses = room.go("responses")
    assert sorted(counts_in(responses)) == [0, 0, 1, 1]
    assert "correct answer" not in responses + room.ballot(1)
    assert "Close the poll" not in room.console()
    assert re.search(rf"{re.escape(cause)}\s*<strong>✓", room.go("answer"))

    assert room.drill.cause.objects[0] in room.go("cause")
    assert "<form" not in room.ballot(1)
    assert "kubectl" in room.go("repair")
    assert counts_in(room.go("answer")) == counts_in(responses)
    assert (room.live.is_solution_shown, opened_debriefs()) == (False, [])
    room.go("end")
    assert (room.live.is_solution_shown, opened_debriefs()) == (True, [1, 2])

    lifecycle.finish(room.live)
    assert counts_in(room.download()) == counts_in(responses)
    assert not OwnPoll.objects.exists()
    assert not ArchivedRun.objects.exists()
    assert f"{room.url}.csv" in room.console()


def test_a_repeated_stale_or_interrupted_request_skips_no_step(debriefing, monkeypatch):
    room = debriefing()
    room.end()
    room.go("open", shown="board")
    room.go("open", shown="board")
    assert OwnPoll.objects.count() == 1
    room.go("cause", shown="answer")
    assert "has moved to another step" in room.console()
    room.go("team-9")
    assert "no such step" in room.console()
    assert room.live.debrief == {"step": "open"}

    monkeypatch.setattr(DrillSession, "open_debrief", lambda _: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        navigation.go_to(room.live, "end", "open")
    room.live.refresh_from_db()
    assert (room.live.debrief, room.live.poll.phase) == ({"step": "open"}, "open")


@pytest.mark.parametrize(
    ("path", "module", "name"), [("live/", console_views, "lineups_of"), ("room/", content, "projected_terminal")]
)
def test_a_refresh_survives_a_finish_that_deletes_the_poll(debriefing, monkeypatch, path, module, name):
    room = debriefing()
    room.end()
    room.go("responses")
    function = getattr(module, name)

    def finish_first(argument):
        lifecycle.finish(room.live)
        return function(argument)

    monkeypatch.setattr(module, name, finish_first)
    assert room.teacher.get(f"{room.room.base}{path}").status_code == 200


def test_an_interrupted_finish_keeps_the_poll_and_the_solution_as_they_were(debriefing, monkeypatch):
    room = debriefing()
    room.end()
    room.go("open")
    room.vote(1, 0)
    monkeypatch.setattr(lifecycle, "_save", lambda *_, **__: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        lifecycle.finish(room.live)
    room.live.refresh_from_db()
    assert (room.live.is_solution_shown, opened_debriefs()) == (False, [])
    assert room.live.poll.votes.count() == 1


def test_the_poll_works_in_a_class_with_all_its_questions_and_an_open_one(debriefing):
    room = debriefing()
    course = room.room.course
    OwnPoll.objects.bulk_create(OwnPoll(course=course, question="Q", choices=["a", "b"]) for _ in range(POLLS_MAX - 1))
    own = course.own_polls.create(question="Coffee?", choices=["a", "b"], phase="open")
    own.votes.create(enrollment=room.room.enrollment(1), choice=0)
    room.end()
    assert "Another poll covers the debrief" in room.console()
    assert "Coffee?" not in room.go("open")
    with speaking("de"):
        german = displayed_text(room.drill.lab.translations.say(room.drill.cause.cause))
    assert german not in room.live.poll.choices
    assert escape(german) in room.ballot(2, **{"Accept-Language": "de"})

    room.live.poll.delete()
    assert "What caused" in room.go("responses")
    lifecycle.finish(room.live)
    assert (course.own_polls.count(), own.votes.count()) == (POLLS_MAX, 1)
    assert opened_debriefs() == [1, 2]


@pytest.mark.parametrize("seed", range(1, 7))
def test_the_poll_has_the_cause_of_the_seed_among_at_most_six_short_choices(seed):
    live = lifecycle.prepare(courses.create(), "pod-stays-pending", 1, seed)
    lab = drill_named(live.exercise, seed)
    ticket, cause, *rest = lab.steps
    many = replace(cause, others=(*cause.others, *(f"{index} {'word ' * 80}" for index in range(6))))
    bars = diagnosis.poll_chart(live, DrillLab(replace(lab, steps=(ticket, many, *rest))), "answer").bars
    assert [bar.label[3:] for bar in bars if bar.is_correct] == [displayed_text(cause.cause)]
    assert len(bars) == 6
    assert max(len(bar.label) for bar in bars) < 170


def test_commands_stay_text_name_no_student_and_go_with_their_author(debriefing):
    room = debriefing(teams=3)
    room.clusters.run_to(10)
    room.kubectl(1, "create secret generic db --from-literal=password=hunter2-xyz")
    room.clusters.run_to(25)
    room.kubectl(1, "create configmap student-2 --from-literal=a='<b>hunter2-xyz</b>'")
    room.kubectl(2, "create configmap second")
    room.log(3, "systemctl restart kubelet")
    room.end()
    for page in (room.go("team-1"), room.download()):
        assert "kubectl create configmap ••• --from-literal=a=&#x27;&lt;b&gt;•••&lt;/b&gt;" in page
        assert f"Created Secret {room.clusters.namespace}/db" in page
        assert not re.search(r"(?i)hunter2|student.\d", page)
    idle = room.go("team-3")
    assert "changed no Kubernetes object" in idle
    assert "systemctl restart kubelet" in idle
    assert "Doing nothing" not in idle + room.go("overview-1")
    assert not re.search("kubectl|hunter2|student", json.dumps([team.result for team in Team.objects.all()]))
    assert [row["seconds_to_first_change"] for row in rows_of(room).values()] == ["10", "25", ""]

    lifecycle.finish(room.live)
    room.teacher.post(f"{room.room.base}do/remove", {"student": room.room.enrollment(2).pk})
    without_student = room.download()
    assert "kubectl create configmap second" not in without_student
    assert "/second" in without_student
    WatchedCommand.objects.update(wall=room.live.ended - KEPT_SECONDS - 1)
    expired = room.download()
    assert "--from-literal" not in expired
    assert f"Created ConfigMap {room.clusters.namespace}/•••" in expired


@pytest.mark.parametrize("is_finished", [False, True])
def test_the_debrief_names_no_removed_or_renamed_student(debriefing, is_finished):
    room = debriefing(teams=3)
    removed, renamed = room.room.enrollment(2), room.room.enrollment(3)
    roster.rename(removed, "Zelda", "")
    roster.rename(renamed, "Yorick", "")
    room.clusters.run_to(10)
    room.kubectl(1, "create configmap zelda --from-literal=friend=yorick")
    if is_finished:
        room.end()
        lifecycle.finish(room.live)
    roster.forget(removed)
    roster.rename(renamed, "Student 3", "")
    if not is_finished:
        room.end()
        assert not re.search("(?i)zelda|yorick", room.go("team-1"))
        lifecycle.finish(room.live)

    page = room.download()
    assert "kubectl create configmap ••• --from-literal=friend=•••" in page
    assert "matched to the changes by time" in page
    assert not re.search("(?i)zelda|yorick", page)
    assert LiveDrill.objects.get().former_names == []


def test_the_kind_of_a_custom_resource_names_no_student(debriefing):
    room = debriefing(teams=1)
    Enrollment.objects.update(name="Zelda")
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": "example.com", "scope": "Namespaced", "versions": [version]}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "zelda.example.com"},
        "spec": spec | {"names": {"plural": "zelda", "kind": "Zelda"}},
    }
    resource = {"apiVersion": "example.com/v1", "kind": "Zelda", "metadata": {"name": "first"}}
    for seconds, obj in ((10, definition), (20, resource)):
        room.clusters.run_to(seconds)
        room.clusters.kubectl(1, f"create -f - <<EOF\n{json.dumps(obj)}\nEOF")
    room.end()
    page = room.download()
    assert f"{room.clusters.namespace}/first" in page
    assert "zelda" not in page.lower()


def test_the_results_count_the_same_requests_for_all_teams_and_no_more_failures(debriefing):
    room = debriefing(OUTAGE)
    room.clusters.run_to(20)
    room.kubectl(1, "delete services --all")
    room.clusters.run_to(75)
    room.end()
    rows = rows_of(room).values()
    (requests,) = {int(row["requests"]) for row in rows}
    assert requests % room.clusters.board().doing_nothing.unit == 0
    assert max(int(row["failed_requests"]) for row in rows) <= requests


@pytest.mark.soak
def test_an_outage_has_its_chain_and_each_team_beside_doing_nothing(debriefing):
    room = debriefing(OUTAGE)
    room.clusters.run_to(20)
    room.clusters.repair(1, 1)
    room.clusters.run_to(140)
    add_fault(room.live, FaultChoice("kill", "node/worker-1"), 60, is_hidden=True)
    room.clusters.run_to(150)
    room.pass_check(1)
    room.end()
    assert "worker-1" not in room.room_view()
    first, second, *_ = (inline_html(link.say) for link in room.drill.debrief.chain)
    waiting = room.go("link-1")
    assert (first in waiting, second in waiting, "<progress" in waiting) == (True, False, True)
    room.wait_for_chain()
    assert f'src="{room.url}/chain#2"' in room.go("link-2")
    assert room.teacher.get(f"{room.url}/chain").status_code == 200
    assert re.search(rf"<b>−0:\d\d</b> <span>{re.escape(first)}", room.go("chain"))

    for page in (room.go("overview-1"), room.go("team-1"), room.download()):
        assert [text for text in ("Hidden fault", "worker-1", "Doing nothing", "2:30") if text not in page] == []
    assert "srcdoc=" in room.download()
    repaired, idle, untouched = rows_of(room).values()
    assert (repaired["seconds_to_first_change"], repaired["seconds_to_repair"]) == ("20", "150")
    assert 20 < int(repaired["seconds_to_restore"]) <= 110
    assert idle["api_writes"] == "0", "the outage's own drain is no change of the team"
    assert idle["seconds_to_restore"] == idle["seconds_to_repair"] == ""
    assert int(repaired["failed_requests"]) < int(untouched["failed_requests"]) <= int(untouched["requests"])

    room.go("end")
    own = LabRun.objects.get(cluster__team__number=1).steps["debrief"]["comparison"]
    assert own["links"] == stored_chain(room.live)["links"]
    assert own["own"][-1] < own["untouched"][-1]
    team_page = room.room.students[1].get(reverse("lab", args=[room.room.cluster(1).name])).text
    assert f"Your run: {own['own'][-1]}" in team_page
    assert "Running a copy" not in team_page


@pytest.mark.soak
def test_teams_whose_debriefs_open_before_the_chain_share_its_job(debriefing, monkeypatch):
    room = debriefing(OUTAGE)
    room.clusters.run_to(20)
    room.end()
    jobs = {}
    monkeypatch.setattr(checks, "submit", lambda name, job, **_: jobs.setdefault(name, job))
    lifecycle.finish(room.live)

    def step_of(team):
        return room.room.students[team].get(reverse("lab-step", args=[room.room.cluster(team).name])).text

    assert all("Running a copy" in step_of(team) for team in (1, 2))
    (job,) = jobs.values()

    def results(*_):
        yield {"percent": 40}
        assert result_of_team(2)["percent"] == 40
        yield {"times": {}, "links": {}}

    def result_of_team(team):
        return LabRun.objects.get(cluster__team__number=team).steps["debrief"]["comparison"]

    monkeypatch.setattr(JobClient, "results", results)
    job()
    assert f"Your run: {result_of_team(1)['own'][-1]}" in step_of(1)

    run = LabRun.objects.get(cluster__team__number=2)
    run.steps["debrief"]["comparison"] = {}  # as if the server had been killed before this team's turn
    run.save()
    jobs.clear()
    step_of(2)
    assert "Running a copy" not in step_of(2)
    assert jobs == {}


def test_a_download_waits_for_the_chain_of_another_process(debriefing, monkeypatch):
    room = debriefing(OUTAGE, teams=1)
    room.end()
    monkeypatch.setattr(chain.checks, "submit", lambda *_, **__: None)
    monkeypatch.setattr(chain.checks, "position", lambda _: None if stored_chain(room.live) else 0)
    monkeypatch.setattr(chain.background, "sleep", lambda _: chain._store(room.live, room.drill, chain.NO_LINKS))
    assert chain.wait_for_chain(room.live, room.drill) == chain.NO_LINKS


def test_a_stalled_chain_is_tried_again_and_a_failed_one_has_only_its_text(debriefing, monkeypatch):
    room = debriefing(OUTAGE, teams=1)
    room.end()
    errors = [JobFailed("crashed"), JobStalled("no progress")]

    def fail(*_):
        raise errors.pop()

    monkeypatch.setattr(JobClient, "results", fail)
    room.go("link-1")
    room.wait_for_chain()
    assert "<progress" in room.room_view()
    room.wait_for_chain()
    assert "There is no diagram" in room.room_view()
    assert room.teacher.get(f"{room.url}/chain").status_code == 404
    assert inline_html(room.drill.debrief.chain[-1].say) in room.download()
