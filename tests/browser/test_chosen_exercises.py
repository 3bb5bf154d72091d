"""A site can leave out most of the catalog."""

import pytest

from core.teaching.labs.course.topics import topics
from core.teaching.labs.loading import registry
from core.teaching.labs.runs.progress import Progress
from core.teaching.labs.runs.result import Status

pytestmark = pytest.mark.django_db(transaction=True)

CHOSEN = ("apps-jobs", "basics-namespaces")


@pytest.fixture(autouse=True)
def small_catalog(monkeypatch, settings):
    settings.NEEDS_INSTALLATION = {"exercises": dict.fromkeys(CHOSEN, ""), "demos": {"election": ""}}
    complete = registry.list_exercises

    def chosen(*arguments):
        return [folder for folder in complete(*arguments) if folder.name.endswith(CHOSEN)]

    monkeypatch.setattr(registry, "list_exercises", chosen)
    monkeypatch.setattr("core.simulator.jobs.client.prepare", lambda kind: None)


@pytest.mark.parametrize(
    "path", ["/", "/labs/", "/drills/", "/learn/", "/learn/continue/", "/exams/cka/", "/glossary/"]
)
def test_a_page_names_no_absent_exercise(client, path):
    response = client.get(path)
    assert response.status_code == 200
    assert "basics-pods" not in response.text


def test_every_topic_opens(client):
    assert {client.get(f"/learn/topics/{topic.name}/").status_code for topic in topics()} == {200}


def test_the_course_counts_only_what_is_there():
    assert {item.name for item in Progress().course.items} == set(CHOSEN)


def test_an_exam_without_tasks_is_refused(client):
    assert client.post("/exams/cka/").status_code == 400


@pytest.mark.parametrize(("reason", "is_complete"), [("", False), ("it requires openssl", True)])
def test_a_topic_does_not_wait_for_an_exercise_that_cannot_start(settings, reason, is_complete):
    settings.NEEDS_INSTALLATION["exercises"]["apps-jobs"] = reason
    labs = [("lab", name) for name in CHOSEN]
    assert Progress(exam_results=[("basics-namespaces", Status.PASSED)]).tally(labs).is_complete is is_complete
    assert not Progress().tally(labs[:1]).is_complete
