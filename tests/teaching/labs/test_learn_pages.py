"""The pages of the learning path, and the search that they share with the list of drills."""

import shutil

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.urls import reverse

from core.lib.kube.resources import TABLE
from core.models import Exam, ExamTask, Upload
from core.simulator.engine.clock import WallClock
from core.teaching.exercise_format.loading import registry
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import CATALOGUE, DRILLS, uploads_folder
from core.teaching.topics.search import Query, exercise_terms
from core.teaching.topics.topics import INTRODUCTION, topics
from tests.support.markup import compact

pytestmark = pytest.mark.django_db(transaction=True)


def found_on_path(client: Client, query: str) -> set[str]:
    results = client.get("/learn/", {"q": query}).context["results"]
    return {row.item.name for _, rows in results for row in rows}


def found_in_list(client: Client, query: str) -> set[str]:
    return {one.lab.name for one in client.get("/drills/", {"q": query}).context["drills"]}


def start_exam() -> Exam:
    now = WallClock().wall()
    return Exam.objects.create(name="cka", seed=1, prefix="exam", started=now, deadline=now + 7200)


def test_the_navigation_has_the_path_and_the_catalogs_keep_their_addresses(client: Client):
    for address in ("/learn/", "/labs/", "/drills/", "/demos/"):
        navigation = compact(client.get(address).content).partition('class="sections"')[2].partition("</nav>")[0]
        assert 'href="/learn/" aria-current="true"' in navigation
        assert "/drills/" not in navigation
        assert f'href="{address}' in client.get("/learn/").text


def test_each_topic_shows_its_items_and_its_documentation(client: Client):
    path = client.get("/learn/").text
    for topic in topics():
        address = reverse("learn-topic", args=[topic.name])
        page = client.get(address)
        rows = page.context["core"] + page.context["further"]
        assert address in path
        assert [(row.item.kind, row.item.name) for row in rows] == [
            item for item in topic.items if item.name != INTRODUCTION
        ]
        assert topic.documentation in page.text
    assert client.get("/learn/topics/cooking/").status_code == 404


def test_a_pass_in_an_exam_shows_on_the_path(client: Client):
    exam = start_exam()
    ExamTask.objects.create(
        exam=exam, number=1, drill="service-unreachable", domain="networking", seed=1, outcome=ExamTask.Outcome.PASSED
    )
    Exam.objects.update(ended=exam.started)
    assert client.get("/learn/").text.count('data-status="passed"') == 1
    assert "Start again: " in client.get("/learn/topics/services/").text


@pytest.mark.soak
def test_both_searches_know_kinds_and_abbreviations(client: Client):
    expected = {
        "NetworkPolicy": "restrict-incoming-traffic",
        "netpol": "requests-hang-after-an-audit",
        "network policies": "restrict-outgoing-traffic",
        "RBAC": "dashboard-gets-status-403",
        "PVCs": "expand-a-volume",
        "taint": "dedicate-a-node",
        "affinity": "rollout-stalls",
        "HPA": "autoscale-a-deployment",
        "CRD": "define-a-resource",
        "PDB": "drain-never-ends",
    }
    for query, name in expected.items():
        for found in (found_in_list(client, query), found_on_path(client, query)):
            assert name in found, query
            assert len(found) < 25, query
    assert "five-wanted" in found_on_path(client, "sts")
    assert found_on_path(client, "lab 7") == {"who-talks-to-etcd"}


@pytest.mark.parametrize(("language", "query"), [("en", "Save container logs"), ("de", "Container-Logs speichern")])
def test_the_search_reads_the_lessons_of_only_its_results(client: Client, monkeypatch, settings, language, query):
    names, read = set(), registry._read
    monkeypatch.setattr(registry, "_read", lambda folder, *rest: names.add(lab_name(folder)) or read(folder, *rest))
    client.cookies[settings.LANGUAGE_COOKIE_NAME] = language
    found = found_on_path(client, query)
    assert "save-container-logs" in found
    assert names <= {*found, INTRODUCTION}


def test_every_name_that_kubectl_accepts_finds_its_kind():
    for row in TABLE:
        for name in (row.kind, row.plural, *row.short_names):
            assert Query(name).matches([f"Create a {row.kind}."]), name


@pytest.mark.parametrize(
    ("query", "text"),
    [("sts", "requests"), ("sa", "Save it"), ("pv", "PersistentVolumeClaim"), ("HA", "hangs"), ("%", "Pods")],
)
def test_an_abbreviation_does_not_match_a_part_of_a_word(query: str, text: str):
    assert not Query(query).matches([text])


def test_a_query_stays_text(client: Client):
    page = client.get("/learn/", {"q": '"><script>(' + "s" * 5000}).text
    assert "Nothing matches your search." in page
    assert '"><script>(' not in page


def test_search_terms_do_not_tell_the_drills_of_a_topic_apart():
    for topic in topics():
        assert len({tuple(exercise_terms(name)) for name in topic.drills}) <= 1


def test_no_list_shows_the_topic_of_a_drill_during_an_exam(client: Client):
    def places() -> list[bool]:
        return [
            "pending-on-idle-nodes" in client.get("/learn/topics/scheduling/").text,
            "pending-on-idle-nodes" in found_on_path(client, "idle"),
            "pending-on-idle-nodes" in found_in_list(client, "taint"),
            "/learn/topics/" in client.get("/drills/", {"q": "idle"}).text,
        ]

    exam = start_exam()
    assert not any(places())
    Exam.objects.update(ended=exam.started)
    assert all(places())


def test_a_shared_server_shows_added_exercises_only_to_those_who_may_start_them(client: Client, settings, tmp_path):
    settings.IS_SHARED, settings.DATA_DIR = True, tmp_path
    teacher = User.objects.create_user("teacher", is_staff=True)
    shutil.copytree(CATALOGUE / "basics-volumes", uploads_folder() / "public" / "warm-up")
    shutil.copytree(DRILLS / "37-service-unreachable", uploads_folder() / "private" / "final")
    Upload.objects.create(name="private", teacher=teacher, is_private=True)

    def added(query: str = "") -> set[str]:
        return {row.start_url for row in client.get("/learn/", {"q": query}).context["added"]}

    assert {client.get(address).status_code for address in ("/learn/", "/learn/topics/pods/")} == {302}
    client.force_login(User.objects.create_user("member"))
    assert added() == added("pvc") == {"/labs/warm-up/"}
    assert added("final") == set()
    client.force_login(teacher)
    assert added() == {"/labs/warm-up/", "/drills/final/"}


def test_a_topic_shows_no_catalog_numbers(client: Client):
    assert client.get("/learn/topics/pods/").text.count("<b>Lab</b>") == 2


@pytest.mark.parametrize(("language", "reference"), [("en", "lab <em>Pods</em>"), ("de", "Lab <em>Pods</em>")])
def test_a_lesson_refers_to_another_lab_by_its_title(client: Client, settings, language: str, reference: str):
    client.cookies[settings.LANGUAGE_COOKIE_NAME] = language
    assert reference in client.post("/learn/continue/", {"item": "basics-namespaces"}, follow=True).text
    assert reference in client.get(reverse("learn-step", args=["basics-namespaces", "find"])).text


def test_the_search_ignores_the_word_kubernetes():
    assert Query("k8s secrets").matches(["Secret"])
    assert Query("Kubernetes secrets").matches(["Secret"])
    assert not Query("k8s secrets").matches(["Pod"])


def test_the_name_of_an_exam_finds_its_topics(client: Client):
    cka, ckad = (
        {topic.title for topic, _ in client.get("/learn/", {"q": exam}).context["results"]} for exam in ("CKA", "ckad")
    )
    assert "etcd and backups" in cka - ckad
    assert "Services" in cka & ckad
    assert not Query("cka").matches(["ckad"])
