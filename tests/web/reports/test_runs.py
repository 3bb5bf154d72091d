"""The life of a run in the dashboard. The tests supply the results of its jobs."""

import json
import queue
import threading
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile

from core.analysis.resilience.results import Assumption, Options, Progress
from core.models import AssignmentWork, ChaosExperiment, ResilienceRun
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import NO_RESULT, JobCanceled, JobDied, Request
from core.simulator.jobs.queue import BURST, Job, JobQueue
from core.simulator.processes.cpu_shares import SHARE
from core.teaching.classes.class_settings import courses
from core.teaching.classes.expiry import retention
from core.web.reports import forms, jobs, runs
from core.web.reports.stored_baseline import StoredBaseline
from tests.support.machine import eventually
from tests.support.teaching.classroom.people import gather
from tests.support.teaching.classroom.routes import is_refused
from tests.support.upgrade.clusters import FIXTURES
from tests.support.web.reports.samples import NODE, ONE_REPLICA, SINGLE, THREE_REPLICAS, WITH_FINDINGS
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

PAGE = "/resilience/"


class Children:
    """Stands in for the job server, with its real queue and one slot for reports."""

    def __init__(self):
        self.requests = []
        self.queue = queue.Queue()
        self.jobs = JobQueue(slots=2)
        self.lock = threading.Lock()
        self.now = 0.0

    def check_admission(self, kind, requester):
        self.jobs.check_admission(Request(kind, requester), self.now)

    def results(self, client, get_arguments):
        self.check_admission(client.kind, client.requester)
        job, used = Job(Request(client.kind, client.requester, client.since), None), 0
        with self.lock:
            self.jobs.add(job)
            self.jobs.start_next(self.now)
            client.on_position(len(self.jobs.waiting))
        eventually(lambda: job in self.jobs.running, 60, 0.01)
        try:
            self.requests.append(get_arguments())
            while client.is_wanted():
                try:
                    result, cpu_seconds = self.queue.get(timeout=0.01)
                except queue.Empty:
                    continue
                used += cpu_seconds
                try:
                    if isinstance(result, Exception):
                        raise result
                    yield result
                finally:
                    self.queue.task_done()
            raise JobCanceled
        finally:
            with self.lock:
                self.jobs.finish(job, used, self.now)
                self.jobs.start_next(self.now)

    def send(self, *results, cpu_seconds=0.0):
        """Return when the results are stored."""
        for result in results:
            self.queue.put((result, cpu_seconds))
        with self.queue.all_tasks_done:
            assert self.queue.all_tasks_done.wait_for(lambda: not self.queue.unfinished_tasks, 60)


def wait_for_jobs():
    for thread in list(jobs.threads.values()):
        thread.join(60)
    assert not jobs.threads


@pytest.fixture(autouse=True)
def children(monkeypatch, transactional_db):
    children = Children()
    monkeypatch.setattr(JobClient, "results", lambda *arguments: children.results(*arguments))
    monkeypatch.setattr(jobs, "check_admission", children.check_admission)
    yield children
    ResilienceRun.objects.all().delete()
    wait_for_jobs()


@pytest.fixture
def people(settings):
    settings.IS_SHARED = True
    return gather()


def upload(browser, page=PAGE, content=b"kind: Pod", **fields):
    return browser.post(f"{page}start", {"files": SimpleUploadedFile("web.yaml", content), **fields}, follow=True).text


def test_a_run_offers_a_cluster_only_if_it_has_kept_its_files(client, children):
    upload(client)
    children.send(ONE_REPLICA)
    assert "Open as a cluster" not in client.get(PAGE).text
    assert client.post(f"{PAGE}open", {"run": 1}).status_code == 404
    upload(client)
    children.send(b"packed", ONE_REPLICA)
    assert "Open as a cluster" in client.get(PAGE).text


def test_rows_appear_as_they_arrive(client, children):
    upload(client, paths="base/web.yaml", rate="20")
    children.send(StoredBaseline(b"x", ""), Progress(1, 9, "Draining"), NODE)
    assert children.requests[0][:2] == ({"base/web.yaml": b"kind: Pod"}, Options(rate=20))
    page = client.get(PAGE).text
    assert all(text in page for text in ("Draining", "350 s", "Cancel", "Watch it", "report-poll"))
    assert "survives" not in page
    assert client.get(f"{PAGE}report.html?run=1").status_code == 404

    children.send(ONE_REPLICA)
    page = client.get(PAGE, headers={"HX-Request": "true"}).text
    assert "survives 1 of 2" in page
    assert "report-poll" not in page
    assert 'href="/manual/reference/images/"' in page


def test_a_run_keeps_its_diagram_and_replays_the_findings_of_its_own_placement(client, children, monkeypatch):
    upload(client)
    children.send(StoredBaseline(b"x", ""), {"en": {"cards": ["</script>"]}}, WITH_FINDINGS)
    page = client.get(PAGE).text
    assert r'{"cards": ["\u003C/script\u003E"]}' in page
    assert [f"finding={index}" in page for index in range(3)] == [False, True, False]
    monkeypatch.setattr(JobClient, "results", lambda _, get_arguments: [repr(get_arguments()[1])])
    assert client.get(f"{PAGE}replay.html?run=1&finding=1").text == repr(SINGLE.experiment)
    assert client.get(f"{PAGE}replay.html?run=1&fault=drain-all").status_code == 200
    for index in ("0", "2", "9", "x"):
        assert client.get(f"{PAGE}replay.html?run=1&finding={index}").status_code == 404


@pytest.mark.parametrize("is_calculated", [False, True])
def test_the_page_says_which_failures_a_replay_omits(client, children, is_calculated):
    upload(client)
    children.send(StoredBaseline(b"x", ""), replace(WITH_FINDINGS, has_calculated_failures=is_calculated))
    assert ("A replay can show fewer" in client.get(PAGE).text) == is_calculated


def test_a_run_is_compared_with_the_previous_one_of_its_files(client, children):
    for path, report in (("web.yaml", ONE_REPLICA), ("other.yaml", THREE_REPLICAS), ("web.yaml", THREE_REPLICAS)):
        upload(client, paths=path)
        children.send(report)
    for address in ("", "report.html?run=3", "?run=2&with=1", "?run=none&row=none"):
        assert "1 field changed" in client.get(PAGE + address).text
    for address in ("?run=2", "?run=3&with=", "?run=3&with=3"):
        assert "field changed" not in client.get(PAGE + address).text


def test_a_stored_report_of_the_first_baseline_opens_and_is_compared_with_a_warning(client, children):
    for _ in range(2):
        upload(client)
        children.send(ONE_REPLICA)
    assert "different baselines" not in client.get(PAGE).text
    ResilienceRun.objects.filter(number=1).update(report=json.loads((FIXTURES / "2f1a4656-report.json").read_text()))
    assert 'max="12" value=""' in client.get(f"{PAGE}?run=1").text
    for address in ("", "report.html?run=2"):
        assert "different baselines" in client.get(PAGE + address).text


@pytest.mark.parametrize(("field", "nodes"), [("", 4), ("3", 3)])
def test_the_form_keeps_only_a_chosen_number_of_nodes(client, children, field, nodes):
    upload(client, nodes=field, zones="2")
    children.send([Assumption("bad")])
    assert children.requests[0][1].nodes == nodes
    assert f'max="12" value="{field}"' in client.get(PAGE).text


def test_a_double_click_starts_one_run(client, children):
    upload(client)
    assert "already have" not in upload(client)
    assert "already have a running report" in upload(client, paths="other.yaml")
    assert "already have a running report" in upload(client, content=b"kind: Changed")
    children.send(ONE_REPLICA)
    assert ResilienceRun.objects.count() == len(children.requests) == 1


def test_cancel_ends_the_job_and_keeps_its_rows(client, children):
    upload(client)
    children.send(NODE)
    client.post(f"{PAGE}cancel", {"run": 1})
    wait_for_jobs()
    page = client.get(PAGE).text
    assert all(text in page for text in ("was canceled", "350 s", "Run again"))


def test_a_killed_process_leaves_nothing_running(client, children):
    runs.create(runs.Scope(None, None), "local", ["web.yaml"], Options())
    assert jobs.INTERRUPTED in client.get(PAGE).text
    upload(client)
    children.send(JobDied(NO_RESULT))
    wait_for_jobs()
    assert NO_RESULT in client.get(PAGE).text


def test_runs_are_bounded_and_bad_input_deletes_none(client, children, monkeypatch):
    monkeypatch.setattr(runs, "RUNS_MAX", 2)
    for result in (*[ONE_REPLICA] * 3, *[[Assumption("<marquee>", "<marquee>.yaml", 7)]] * 3):
        upload(client, paths="<marquee>.yaml")
        children.send(result)
    stored = ResilienceRun.objects.values_list("number", "state")
    assert list(stored) == [(2, "finished"), (3, "finished"), (4, "failed")]
    page = client.get(PAGE).text
    assert "&lt;marquee&gt;.yaml:7" in page
    assert "<marquee" not in page


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"content": b"x" * (forms.UPLOAD_MAX + 1)}, "too large"),
        ({"files": []}, "at least one file"),
        ({"paths": ["a", "b"]}, "its own name"),
        ({"paths": "a" * 300}, "its own name"),
        ({"sizes": "4,4", "paths": ["a", "b"]}, "upload is incomplete"),
        ({"sizes": "-1,10", "paths": ["a", "b"]}, "upload is incomplete"),
        *(({"nodes": text}, "enter a whole number") for text in ("0", "99", "-1", "x", "9" * 5000)),
    ],
)
def test_a_bad_form_starts_nothing(client, fields, message):
    assert message in upload(client, **fields)
    assert not ResilienceRun.objects.exists()


def test_a_copy_reveals_nothing_that_an_exercise_hides(client, children):
    experiment = ChaosExperiment.objects.create(cluster=World("demo", workers=1).cluster, began=0, hides=["scheduler"])
    client.post("/clusters/demo/resilience/start", {"source": "cluster"})
    wait_for_jobs()
    assert jobs.HIDDEN in client.get("/clusters/demo/resilience/").text
    experiment.hides = []
    experiment.save()
    client.post("/clusters/demo/resilience/start", {"source": "cluster"})
    children.send(ONE_REPLICA)
    ((state, _, _),) = children.requests
    assert ChaosExperiment not in state.parts


def test_runs_wait_in_a_queue_and_are_private(people, children, monkeypatch):
    monkeypatch.setattr("core.simulator.jobs.queue.QUEUE_MAX", 1)
    ada, bob, grace = (people.browsers[name] for name in ("ada", "bob", "grace"))
    upload(ada)
    eventually(lambda: children.requests)
    upload(bob, "/clusters/his/resilience/")
    eventually(lambda: "number 1 in the queue" in bob.get("/clusters/his/resilience/").text)
    assert "simulations are waiting; try again in 10 s" in upload(grace)
    bob.post(f"{PAGE}cancel", {"run": 1})
    children.send(StoredBaseline(b"x", ""), ONE_REPLICA, THREE_REPLICAS)
    for other in (bob, grace):
        other.post(f"{PAGE}delete", {"run": 1})
        assert "350 s" not in other.get(f"{PAGE}?run=1").text
        for address in ("report.html?run=1", "replay.html?run=1&fault=node"):
            assert other.get(PAGE + address).status_code == 404
    assert is_refused(people.browsers["vic"].get(f"/shared/{people.his.cluster.link.door}/clusters/his/resilience/"))
    assert "17,469" in ada.get(PAGE).text
    bob.post("/clusters/his/resilience/delete", {"run": 1})
    User.objects.get(username="ada").delete()
    assert not ResilienceRun.objects.exists()


def test_a_student_has_a_share_and_the_runs_go_with_the_class(people, children):
    eve, page = people.browsers["eve"], f"/clusters/{AssignmentWork.objects.get().cluster.name}/resilience/"
    upload(eve, page)
    children.send(StoredBaseline(b"x", ""), ONE_REPLICA, cpu_seconds=BURST)
    wait_for_jobs()
    wait = round(BURST / SHARE)
    assert f"try again in {wait} s" in upload(eve, page)
    assert f"try again in {wait} s" in eve.get(f"{page}replay.html?run=1&fault=node").text
    children.now = wait
    assert "Cancel" in upload(eve, page)
    courses.delete(people.classroom.course)
    wait_for_jobs()
    assert not ResilienceRun.objects.exists()


def test_retention(settings, wall_clock):
    runs.create(runs.Scope(None, None), "local", [], Options())
    for seconds, count in ((settings.KEEP_IDLE - 100, 1), (200, 0)):
        wall_clock.advance(seconds)
        retention.forget_the_old()
        assert ResilienceRun.objects.count() == count
