"""A site can leave out most of the catalog."""

import pytest

from core.teaching.exercise_format.loading import registry
from core.teaching.labs import lab_references
from core.teaching.runs.progress import Progress
from core.teaching.runs.result import Status
from core.teaching.topics.topics import topics

pytestmark = pytest.mark.django_db(transaction=True)

CHOSEN = ("apps-jobs", "basics-namespaces")


@pytest.fixture(autouse=True)
def small_catalog(monkeypatch, settings):
    """Return the list of the chosen exercises, which a test can extend."""
    names = list(CHOSEN)
    settings.NEEDS_INSTALLATION = {"exercises": dict.fromkeys(CHOSEN, ""), "demos": {"election": ""}}
    complete = registry.list_exercises

    def chosen(*arguments):
        return [folder for folder in complete(*arguments) if folder.name.endswith(tuple(names))]

    monkeypatch.setattr(registry, "list_exercises", chosen)
    monkeypatch.setattr("core.simulator.jobs.client.prepare", lambda kind: None)
    return names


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


def test_every_step_opens_if_its_lab_refers_to_absent_labs(client, settings, small_catalog):
    settings.NEEDS_INSTALLATION["exercises"]["why-three"] = ""
    small_catalog.append("why-three")
    lab_references._lab_numbered.cache_clear()
    page = client.post("/labs/why-three/", follow=True)
    assert page.status_code == 200
    assert "<em>who-talks-to-etcd</em>" in page.text
    for _ in registry.lab_named("why-three").steps:
        assert client.post("/clusters/why-three/lab/do/on", follow=True).status_code == 200
