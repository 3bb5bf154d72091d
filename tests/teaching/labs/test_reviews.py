"""After a later topic, Continue offers one review of a mistake. The runs have no clusters, and use released lessons."""

import time

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from core.models import ArchivedRun, Assignment, Enrollment, Exam, LabRun, Review
from core.teaching.classes.assigning import assignments
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.student_work import runs
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.learning_path import continue_views
from core.teaching.learning_path.mistakes import Mistake
from core.teaching.topics.topics import topic_named
from tests.support.teaching.classroom.assignments import Assigned

pytestmark = pytest.mark.django_db(transaction=True)
CONTINUE, EDITION = "/learn/continue/", "4cfee4b9"
SUPPLIED = {"was_supplied": True, "is_supplied": True, "passed": None}
RETRIED = {"first": 1.0, "given": 2.0, "tries": 2}


@pytest.fixture(autouse=True)
def _start_nothing(monkeypatch):
    monkeypatch.setattr(continue_views, "_start", lambda item: f"/{item.name}/")


def store(name, records=None, **learner):
    now = time.time()
    passed = {"passed": 1.0, "began": {"time": now, "revision": 0, "seq": 0}, "truth": None}
    steps = {step.id: passed | (records or {}).get(step.id, {}) for step in lab_named(name, edition=EDITION).steps}
    ArchivedRun.objects.create(lab=name, edition=EDITION, steps=steps, ended=now, **learner)


def finish(topic, records=None, **learner):
    for name in topic_named(topic).core:
        store(name, records, **learner)


def mispredicted(step_id="predict-delete"):
    (step,) = (each for each in lab_named("basics-pods", edition=EDITION).steps if each.id == step_id)
    (correct,) = step.question.answer.choices.keys() - step.question.misled.keys()
    return {step_id: {"given": min(step.question.misled), "truth": {"value": correct}}}


def offer_of(client):
    return client.get(CONTINUE, follow=True).context.get("offer")


@pytest.mark.parametrize("has_login", [False, True])
def test_a_wrong_prediction_comes_back_after_a_later_topic(client, settings, has_login):
    settings.IS_SHARED, owner = has_login, User.objects.create_user("ada") if has_login else None
    if owner:
        client.force_login(owner)
    finish("pods", mispredicted(), owner=owner)
    store("basics-deployments", owner=owner)
    assert offer_of(client) is None
    finish("deployments", owner=owner)
    page = client.post(CONTINUE, {"after": "basics-services"}, follow=True)
    assert "had a surprising result" in page.text
    assert "wrong answer" not in page.text
    assert "delete the Pod web" in page.text
    form = {"review": page.context["offer"].key, **page.context["position"]}
    assert client.post(CONTINUE, form | {"check": "", "answer": "?"}).context["fact"] is None
    answer = page.context["offer"].question.correct if has_login else mispredicted()["predict-delete"]["given"]
    result = client.post(CONTINUE, form | {"check": "", "answer": answer}).text
    assert ("Correct." in result, "The correct answer is" in result) == (has_login, not has_login)
    assert client.post(CONTINUE, form).url == "/publish-a-web-server/"
    assert Review.objects.get().owner == owner


def test_each_topic_has_one_offer_and_a_declined_subject_stays_away(client):
    finish("pods", mispredicted() | mispredicted("predict-exit") | {"delete": SUPPLIED})
    for topic, step in (("deployments", "predict-exit"), ("services", "predict-delete")):
        finish(topic)
        assert client.post(CONTINUE, {"review": "stale"}).context["offer"].mistake.step.id == step
        client.post(CONTINUE, {"review": offer_of(client).key})
        assert offer_of(client) is None
    finish("configuration")
    assert offer_of(client) is None


@pytest.mark.parametrize(
    ("records", "name"),
    [
        ({"usage": RETRIED}, "report-usage-and-errors"),
        ({"crash": SUPPLIED}, "container-has-no-log"),
        ({"manifest": SUPPLIED}, "basics-pods"),
    ],
)
def test_an_exercise_is_on_the_subject_of_the_mistake(client, records, name):
    finish("pods", records)
    finish("deployments")
    offer = offer_of(client)
    assert client.post(CONTINUE, {"review": offer.key, "item": offer.item.key}).url == f"/{name}/"
    assert offer_of(client) is None


@pytest.mark.parametrize("records", [{"usage": RETRIED | {"first": 2.0}}, {"port-forward": RETRIED}])
def test_nothing_is_offered_without_a_mistake_or_a_matching_exercise(client, records):
    finish("pods", records)
    finish("deployments")
    assert offer_of(client) is None


def test_a_mistake_from_after_the_topic_waits_for_the_next_one(client):
    finish("deployments")
    store("basics-pods", mispredicted())
    assert offer_of(client) is None


def test_nothing_is_offered_during_an_exam(client):
    finish("pods", mispredicted())
    finish("deployments")
    Exam.objects.create(seed=1, started=time.time(), deadline=time.time() + 3600)
    assert offer_of(client) is None


def test_a_student_gets_a_question_once_the_assignment_allows_it():
    work = Assigned("lab/basics-pods")
    ada = Enrollment.objects.get()
    assignments.add(ada.course, "lab", "basics-deployments", assignments.Schedule())
    Assignment.objects.update(edition=EDITION, due=time.time() + 3600)
    for assignment, records in zip(
        Assignment.objects.order_by("pk"), (mispredicted() | {"run": {"passed": None}}, {}), strict=True
    ):
        store(assignment.lab, records, student=runs.work_in(assignment, ada))
    assert offer_of(work.browser) is None
    Assignment.objects.update(due=1, closes=1, holds_debriefs=True)
    assert offer_of(work.browser) is None
    Assignment.objects.update(holds_debriefs=False)
    page = work.browser.post(reverse("next-assignment"), {"assignment": work.number}, follow=True)
    form = {"review": page.context["offer"].key, **page.context["position"]}
    assert work.browser.post(CONTINUE, form, follow=True).redirect_chain[-1][0] == "/me/labs/"
    assert personal_data.export(ada)["reviews"] == [{"topic": "deployments", "subjects": ["basics-pods/delete"]}]
    roster.forget(ada)
    assert not Review.objects.exists()


@pytest.mark.parametrize(
    ("name", "step_id", "subjects"),
    [("basics-configuration", "decode", ["secrets"]), ("operations-image-builds", "cache", [])],
)
def test_an_observation_has_the_subject_of_its_task_only_if_it_names_it(name, step_id, subjects):
    lab = lab_named(name, edition=EDITION)
    (step,) = (each for each in lab.steps if each.id == step_id)
    assert [each.name for each in Mistake(LabRun(), lab, step, was_supplied=False).subjects] == subjects


def test_a_question_of_a_current_lab_has_all_its_choices(client):
    step = next(each for each in lab_named("basics-pods").steps if each.kind == "predict")
    wrong, correct, *_ = choices = step.question.answer.choices
    ArchivedRun.objects.create(lab="basics-pods", steps={step.id: {"given": wrong, "truth": {"value": correct}}})
    finish("deployments")
    assert client.get(CONTINUE).text.count('name="answer"') == len(choices)


@pytest.mark.parametrize("accepts", [True, False])
def test_a_review_of_a_supplied_step_opens_that_step(client, accepts):
    url = client.post("/labs/basics-pods/").url
    client.get(url)
    (record,) = LabRun.objects.get().steps.values()
    ids = [step.id for step in lab_named("basics-pods", edition=EDITION).steps]
    steps = dict.fromkeys(ids, record) | {"manifest": record | SUPPLIED}
    LabRun.objects.update(edition=EDITION, steps=steps, step=len(ids) - 1)
    finish("deployments")
    offer = offer_of(client)
    client.post(CONTINUE, {"review": offer.key} | ({"item": offer.item.key} if accepts else {}))
    assert client.get(url).context["step"].id == ("manifest" if accepts else ids[-1])
