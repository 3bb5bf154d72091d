"""The tables in Django's admin: every one opens, whatever is in it, and nothing can be written."""

from io import StringIO
from typing import Any

import pytest
from django.apps import apps
from django.contrib import admin
from django.contrib.auth.models import User
from django.core.management import call_command
from django.db import connection
from django.db.models import Model
from django.test import Client
from django.test.utils import CaptureQueriesContext

from core.admin import COUNTED, PER_PAGE
from core.apps import CoreConfig
from core.models import (
    ApiToken,
    ArchivedRun,
    Assignment,
    AssignmentWork,
    AttemptedValue,
    AuditBatch,
    ChallengeRun,
    ChaosExperiment,
    Cluster,
    ClusterObject,
    Component,
    Container,
    Course,
    DemoRun,
    DrillEvent,
    Edition,
    Enrollment,
    EtcdMember,
    Exam,
    ExamTask,
    ExerciseDraft,
    ExerciseProof,
    ExperimentRun,
    Failure,
    Fault,
    FormerVersion,
    FrozenSubmission,
    GradeChange,
    Home,
    HomeFile,
    Identity,
    IdentityProvider,
    Image,
    ImageRecord,
    JournalEntry,
    KernelTable,
    LabRun,
    LiveDrill,
    LogChunk,
    OtherCluster,
    OutgoingScore,
    OwnPoll,
    Prediction,
    Projection,
    ResilienceRun,
    ResourceLink,
    Review,
    Revision,
    RoleState,
    Sandbox,
    SavedCheckpoint,
    ServerLoad,
    StoredKit,
    StudentCommand,
    StudentHome,
    Team,
    TeamMember,
    TimedFault,
    TotalChange,
    UpgradeStep,
    Upload,
    UserCommand,
    VerifiedLogin,
    ViewLink,
    VolumeContent,
    Vote,
    WaitingStudent,
    WatchedCommand,
    WebhookCall,
    Week,
)
from tests.support.soak import in_soak, sweep

pytestmark = pytest.mark.django_db

HUGE = 2**62
HTML = "<script>alert('x')</script>"

ROWS: dict[type[Model], dict[str, Any]] = {
    # model → a row with everything odd that it can hold, besides its cluster
    ViewLink: {"door": HTML[:16]},
    VolumeContent: {"key": HTML, "node": "", "data": {"files": {HTML: None}}},
    ApiToken: {"digest": "0" * 64, "username": HTML, "groups": [HTML, ""], "expires": float("inf")},
    ClusterObject: {
        "key": f"/registry/{HTML}",
        "resource": "nothings.example.com",
        "name": HTML,
        "uid": "",
        "revision": HUGE,
        "create_revision": -1,
        "version": 0,
        "value": "{not json",
    },
    Component: {"target": HTML, "kind": "", "state": "unknown", "starts": 0, "since": 1e300},
    Container: {"node": HTML, "container_id": "", "sandbox_id": "", "name": "", "data": {HTML: [None, 1e308]}},
    EtcdMember: {
        "name": HTML,
        "node_id": 0,
        "state": "",
        "term": HUGE,
        "runs": [[1, 1, HUGE]],
        "memory": {"role": HTML},
    },
    Failure: {"component": "", "error": HTML, "since": 1e300, "tries": 0, "next_try": -1.0},
    Fault: {"kind": HTML, "target": "", "since": -1e18},
    LabRun: {"lab": HTML, "step": 0, "steps": {HTML: None}},
    Image: {"node": "", "reference": HTML, "data": []},
    ImageRecord: {"kind": "", "name": HTML, "content": HTML},
    JournalEntry: {"seq": HUGE, "time": 0.0, "revision": 0, "kind": HTML, "data": {"a": {"b": [HTML] * 100}}},
    LogChunk: {"node": "", "key": HTML, "container_id": "", "data": [HTML]},
    KernelTable: {"node": "", "name": HTML, "data": "text"},
    Prediction: {"verb": HTML, "target": "", "time": 1e300, "guess": [], "bill": {HTML: HTML}},
    ChaosExperiment: {"title": HTML, "text": HTML, "began": -1e18, "agenda": [[HTML]], "hides": HTML},
    TimedFault: {"key": HTML, "verb": HTML, "target": "", "starts": 1e300, "state": HTML, "undo": HTML},
    Revision: {"term": 0, "index": HUGE, "value": None, "key": "", "time": 1e18},
    SavedCheckpoint: {"time": 0.0, "revision": HUGE, "seq": 0, "why": "", "about": HTML, "size": 0, "packed": b"\0"},
    ChallengeRun: {"challenge": HTML, "seed": 1, "began": 1e300, "experiment": HTML},
    DemoRun: {"script": HTML, "act": 9, "problem": HTML, "acts": {HTML: None}, "known": [HTML]},
    RoleState: {"owner": "no:pid", "due_at": None, "driven_at": 0.0},
    AuditBatch: {"lines": "{", "from_client": True},
    WebhookCall: {"time": 1e18, "post": b"\0", "outcome": None},
    Sandbox: {"node": HTML, "sandbox_id": "", "pod_uid": "", "data": None or {}},
}
MODELS = [
    Cluster,
    Course,
    Assignment,
    Enrollment,
    OwnPoll,
    AssignmentWork,
    DrillEvent,
    Exam,
    ExamTask,
    ExperimentRun,
    *ROWS,
]
MODELS += [LiveDrill, ServerLoad, Team, WaitingStudent]
CAMPUS = {
    Identity,
    IdentityProvider,
    OutgoingScore,
    ResourceLink,
    VerifiedLogin,
}  # credentials; `campus list` and the Campus page show the rest
SEARCHES = ["", "?q=odd", f"?q={HTML}", "?q=%00", "?p=2", "?p=99999", "?o=1.-2"]
FILTERS = ["?cluster__id__exact=1", "?kind=raft.vote", "?resource=pods", "?nonsense=1"]


@pytest.fixture
def staff(client: Client) -> Client:
    client.force_login(User.objects.create_superuser("teacher"))
    return client


@pytest.fixture
def rows() -> dict[type[Model], Model]:
    cluster = Cluster.objects.create(name="odd", clock_base=0, clock_anchor=0, speed=1e300, signing_key="PRIVATE KEY")
    made: dict[type[Model], Model] = {
        model: model._default_manager.create(cluster=cluster, **values) for model, values in ROWS.items()
    }
    made[DrillEvent] = DrillEvent.objects.create(run=made[LabRun], kind=HTML[:16], time=1e300, revision=HUGE, text=HTML)
    made[Exam] = Exam.objects.create(name=HTML[:20], seed=HUGE, started=1e300, deadline=-1e18)
    made[ExamTask] = ExamTask.objects.create(exam=made[Exam], number=0, drill=HTML, seed=0, state=b"\0")
    made[ExperimentRun] = ExperimentRun.objects.create(run=made[LabRun], number=1, began=1e300, checkpoint=HUGE)
    course = Course.objects.create(code=HTML[:8], name=HTML, opened=1e300)
    classroom = Assignment.objects.create(course=course, lab=HTML, template=cluster)
    enrollment = Enrollment.objects.create(course=course, name=HTML, word="PRIVATE KEY")
    student = AssignmentWork.objects.create(classroom=classroom, enrollment=enrollment, cluster=cluster, joined=-1e18)
    made[WaitingStudent] = WaitingStudent.objects.create(student=student, polled=1e300)
    made[ServerLoad] = ServerLoad.objects.create(strained_at=1e300, page_wait=-1e18)
    made[LiveDrill] = course.live_drills.create(exercise=HTML, seed=1, team_size=1, created=1e300)
    made[Team] = made[LiveDrill].teams.create(number=1)
    made[OwnPoll] = OwnPoll.objects.create(course=course, question=HTML, choices=[HTML])
    return {
        Cluster: cluster,
        Course: course,
        Assignment: classroom,
        Enrollment: enrollment,
        AssignmentWork: student,
        **made,
    }


def path(model: type[Model], rest: str = "") -> str:
    return f"/admin/core/{model._meta.model_name}/{rest}"


@pytest.mark.quick
def test_every_model_is_there_but_those_of_private_files_and_votes() -> None:
    ours = {model for model in admin.site._registry if model._meta.app_label == CoreConfig.name}
    assert (
        ours
        == set(MODELS)
        == set(apps.get_app_config(CoreConfig.name).get_models())
        - CAMPUS
        - {Projection, Review, TeamMember, TotalChange, WatchedCommand}  # personal data without a page
        - {AttemptedValue}  # only the filter reads them
        - {ExerciseProof, FormerVersion}  # only an upgrade adds rows
        - {ExerciseDraft}  # private to its owner
        - {UpgradeStep}  # a running instance has none
        - {OtherCluster}  # a join table
        - {ArchivedRun, FrozenSubmission, GradeChange, Week}  # the pages of a class show them, and nobody may edit them
        - {Edition, Home, HomeFile, ResilienceRun, StoredKit, StudentCommand, StudentHome, Upload, UserCommand, Vote}
    )


@pytest.mark.parametrize(
    "queries", [pytest.param(SEARCHES[:2], id="list and search"), in_soak(SEARCHES[2:] + FILTERS, id="others")]
)
@pytest.mark.parametrize("model", sweep(MODELS, checked=[Cluster, Course, Revision]), ids=lambda model: model.__name__)
def test_list_search_and_filters_open(
    staff: Client, rows: dict[type[Model], Model], model: type[Model], queries: list[str]
) -> None:
    for query in queries:
        answer = staff.get(path(model, query), follow=True)
        assert answer.status_code == 200, query
        assert HTML not in answer.content.decode()


@pytest.mark.parametrize("model", MODELS, ids=lambda model: model.__name__)
def test_an_odd_row_opens(staff: Client, rows: dict[type[Model], Model], model: type[Model]) -> None:
    page = staff.get(path(model, f"{rows[model].pk}/change/"))
    assert page.status_code == 200
    assert HTML not in page.content.decode()
    assert "PRIVATE KEY" not in page.content.decode()
    assert 'name="_save"' not in page.content.decode()


@pytest.mark.parametrize("model", MODELS, ids=lambda model: model.__name__)
def test_nothing_can_be_written(staff: Client, rows: dict[type[Model], Model], model: type[Model]) -> None:
    before, pk = list(model._default_manager.values()), rows[model].pk
    for door in ("add/", f"{pk}/change/", f"{pk}/delete/"):
        assert staff.post(path(model, door), {"post": "yes"}).status_code == 403, door
    action = {"action": "delete_selected", "_selected_action": str(pk), "post": "yes"}
    assert staff.post(path(model), action, follow=True).status_code in (200, 403)
    assert list(model._default_manager.values()) == before


@pytest.mark.parametrize(
    ("query", "bounds"),
    [
        pytest.param("", (f"LIMIT {COUNTED}", f"LIMIT {PER_PAGE}"), id="list"),
        pytest.param("?q=nothing-like-it", ("MAX(", '"core_revision"."id" >'), id="search"),
        pytest.param("?resource=pods", ("MAX(", '"core_revision"."id" >'), id="filter"),
        pytest.param("?o=5.-2&_facets=1", (f"LIMIT {COUNTED}", f"LIMIT {PER_PAGE}"), id="another order"),
    ],
)
def test_what_a_list_asks_does_not_grow_with_its_table(
    staff: Client, rows: dict[type[Model], Model], query: str, bounds: tuple[str, ...]
) -> None:
    Revision.objects.bulk_create(
        Revision(cluster_id=rows[Cluster].pk, term=1, index=number, time=0) for number in range(PER_PAGE + 1)
    )
    with CaptureQueriesContext(connection) as asked:
        staff.get(path(Revision, query))
    ours = [entry["sql"] for entry in asked.captured_queries if 'FROM "core_revision"' in entry["sql"]]
    assert ours
    assert not [sql for sql in ours if '"core_revision"."value"' in sql]
    assert not [sql for sql in ours if not any(bound in sql for bound in bounds)]
    assert not [sql for sql in ours if "ORDER BY" in sql and 'ORDER BY "core_revision"."id" DESC' not in sql]


def test_link_is_for_staff_alone(client: Client) -> None:
    assert "/admin/" not in client.get("/").content.decode()
    client.force_login(User.objects.create_user("student"))
    assert "/admin/" not in client.get("/").content.decode()
    client.force_login(User.objects.create_superuser("teacher"))
    assert 'href="/admin/"' in client.get("/").content.decode()


def test_somebody_who_is_not_staff_sees_no_table(client: Client) -> None:
    client.force_login(User.objects.create_user("student"))
    assert client.get(path(Cluster)).status_code == 403


def test_createsuperuser_makes_somebody_who_sees_the_tables(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DJANGO_SUPERUSER_PASSWORD", "a long pass phrase")
    call_command("createsuperuser", "--noinput", username="teacher", email="t@example.com", stdout=StringIO())
    form = {"username": "teacher", "password": "a long pass phrase", "next": path(Cluster)}
    answer = client.post("/admin/login/", form, follow=True)
    assert answer.redirect_chain == [(path(Cluster), 302)]
