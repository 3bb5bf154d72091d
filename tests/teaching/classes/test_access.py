"""Who gets in when others can reach the machine."""

import runpy
import time
from hashlib import sha256
from typing import Any

import pytest
import yaml
from django.contrib.auth.models import User
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from core.kubernetes.apiserver.http.certificates import ALWAYS
from core.models import ApiToken, Cluster
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.common.access.sessions import SessionStore

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def shared(settings: Any) -> None:
    settings.IS_SHARED = True


def test_stranger_finds_the_door_of_the_classes_and_the_login(client: Client) -> None:
    assert client.get("/clusters/demo/").headers["Location"] == "/login/?next=/clusters/demo/"
    assert client.get("/api/clusters").status_code == 401
    assert client.post("/api/clusters", {"name": "mine"}, content_type="application/json").status_code == 401
    assert client.get("/join/").status_code == 200
    assert client.get("/login/").status_code == 200


def test_teacher_opens_everything(client: Client) -> None:
    client.force_login(User.objects.create_user("grace", is_staff=True))
    assert client.get("/").status_code == 200
    assert client.get("/class/").status_code == 200


def test_login_that_teaches_nobody_has_clusters_of_its_own(client: Client) -> None:
    client.force_login(User.objects.create_user("mallory"))
    assert client.get("/").status_code == 200
    assert client.get("/class/").status_code == 403
    made = client.post("/", {"name": "mine", "members": "1", "workers": "0", "profile": "instant", "seed": "1"})
    assert made.status_code == 302
    assert client.get("/clusters/mine/").status_code == 200
    client.post("/clusters/mine/do/fork")
    file = client.get("/clusters/mine/file").content
    assert client.post("/api/clusters/again/file", file, content_type="application/gzip").json()["owner"] == "mallory"
    owners = dict(Cluster.objects.values_list("name", "owner__username"))
    assert owners == dict.fromkeys(("mine", "mine-2", "again"), "mallory")


def test_forms_work_behind_a_server_with_tls(settings: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """It tells us nothing of its TLS, and the browser says that the form comes from https."""
    monkeypatch.setenv("CLUSTER_VIZ_HOSTS", "class.example")
    shared = runpy.run_path(f"{settings.BASE_DIR}/cluster_viz/settings.py")
    settings.ALLOWED_HOSTS, settings.CSRF_TRUSTED_ORIGINS = shared["ALLOWED_HOSTS"], shared["CSRF_TRUSTED_ORIGINS"]
    browser = Client(enforce_csrf_checks=True, headers={"Host": "class.example"})
    browser.get("/login/")
    form = {"username": "ada", "password": "wrong", "csrfmiddlewaretoken": browser.cookies["csrftoken"].value}
    assert browser.post("/login/", form, headers={"Origin": "https://class.example"}).status_code == 200
    assert browser.post("/login/", form, headers={"Origin": "https://evil.example"}).status_code == 403


FROM_ELSEWHERE = ("https://evil.example/", "//evil.example", "javascript:alert(1)")


@pytest.mark.parametrize("place", FROM_ELSEWHERE)
def test_login_leads_nowhere_else(client: Client, place: str) -> None:
    User.objects.create_user("ada", password="a long pass phrase")
    answer = client.post("/login/", {"username": "ada", "password": "a long pass phrase", "next": place})
    assert answer.headers["Location"] == "/"


def test_password_cannot_be_found_by_trying(client: Client) -> None:
    User.objects.create_user("victim", password="a long pass phrase")
    wrong = {"username": "Victim", "password": "guess"}
    assert [client.post("/login/", wrong, REMOTE_ADDR=f"10.0.0.{number}").status_code for number in range(11)] == [
        *[200] * 10,
        429,
    ]
    right = {"username": "victim", "password": "a long pass phrase"}
    assert client.post("/login/", right).status_code == 429


def test_who_logs_in_where_a_student_was_is_no_student(client: Client) -> None:
    code = roster.open_class(lab_named("why-three")).code
    client.post("/join/", {"code": code, "name": "Ada"})
    User.objects.create_user("grace", password="a long pass phrase", is_staff=True)
    client.post("/login/", {"username": "grace", "password": "a long pass phrase"})
    assert client.get("/class/").status_code == 200


def test_student_works_without_a_login(client: Client) -> None:
    code = roster.open_class(lab_named("why-three")).code
    desk = client.post("/join/", {"code": code, "name": "Ada"}).headers["Location"]
    assert client.get(desk).status_code == 200
    assert client.get("/").headers["Location"] == desk


@pytest.mark.parametrize(("command", "classes"), [("instructor", 200), ("member", 403)])
def test_command_makes_a_login_that_works(
    client: Client, capsys: pytest.CaptureFixture[str], command: str, classes: int
) -> None:
    call_command(command, "grace")
    assert client.login(username="grace", password=capsys.readouterr().out.split()[-1])
    assert client.get("/class/").status_code == classes
    assert client.get("/").status_code == 200


@pytest.mark.parametrize("address", ["192.0.2.7", "127.0.0.1"], ids=["from a laptop", "through a server in front"])
def test_student_takes_a_kubeconfig_to_the_own_laptop(settings: Any, address: str) -> None:
    settings.ALLOWED_HOSTS = ["*"]
    classroom, laptop = roster.open_class(lab_named("why-three")), Client(REMOTE_ADDR=address, HTTP_HOST="192.0.2.1:80")
    others = f"/clusters/{roster.join(classroom, 'Bob').cluster}/kubeconfig"
    assert laptop.get(others).status_code == 302
    desk = laptop.post("/join/", {"code": classroom.code, "name": "Ada"}).headers["Location"]
    name = desk.split("/")[2]
    assert laptop.get(others).status_code == 403
    assert f"KUBECONFIG=~/Downloads/{name}.yaml" in laptop.get(desk).content.decode()
    own = f"/clusters/{name}/kubeconfig"
    assert laptop.get(own, headers={"Sec-Fetch-Site": "cross-site"}).status_code == 403
    config = yaml.safe_load(laptop.get(own).content)
    door, token = config["clusters"][0]["cluster"], config["users"][0]["user"]["token"]
    assert door["server"] == f"https://192.0.2.1:{settings.API_PORT}/clusters/{name}"
    assert door["tls-server-name"] in ALWAYS
    kept = ApiToken.objects.get(digest=sha256(token.encode()).hexdigest())
    assert (kept.cluster.name, round((kept.expires - time.time()) / 3600)) == (name, 12)


def test_a_session_of_djangos_own_store_holds_until_it_expires_or_is_deleted() -> None:
    old = db.SessionStore()
    old["others"] = [1]
    old.create()
    SessionStore(old.session_key)["others"].append(2)
    assert SessionStore(old.session_key).load() == {"others": [1]}
    Session.objects.update(expire_date=timezone.now())
    assert SessionStore(old.session_key).load() == {}
    old.save()
    assert SessionStore(old.session_key).load() == {"others": [1]}
    old.delete()
    assert SessionStore(old.session_key).load() == {}
