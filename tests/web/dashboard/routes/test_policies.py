"""Every route has a policy, and only hosts can use a route without one."""

import pytest
from django.contrib.auth.models import User
from django.core.exceptions import ImproperlyConfigured
from django.http import HttpResponse
from django.test import Client
from django.urls import get_resolver, path, resolve

from core.teaching.classes.class_settings import courses
from core.web.common.policies import ENTER, route
from core.web.dashboard import socket_guard
from core.web.dashboard.api.operations import OPERATIONS
from core.web.dashboard.routing import SOCKETS
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES, POLICIES


def view(request, **parameters):
    return HttpResponse()


def test_every_route_has_its_own_name_and_a_policy():
    assert len(POLICIES) == len(HTTP_ROUTES) + len(SOCKETS)
    assert [name for name, policy in POLICIES.items() if policy.permission is None] == []


def test_every_path_of_the_control_api_has_a_route():
    assert OPERATIONS.keys() <= POLICIES.keys()


@pytest.mark.django_db
@pytest.mark.parametrize("name", [None, "new", "glossary", "admin"])
def test_a_page_without_a_policy_is_open_only_to_hosts(name, settings, client, admin_client):
    settings.ROOT_URLCONF = (path("new/", view, name=name), *get_resolver().url_patterns)
    member, student = Client(), Client()
    member.force_login(User.objects.create_user("member"))
    student.post("/join/", {"code": courses.create().code, "name": "Student 1"})
    visitors = (admin_client, client, member, student)
    assert [each.get("/new/").status_code for each in visitors] == [200, 302, 403, 403]
    User.objects.all().delete()
    assert [each.get("/new/").status_code for each in (client, student)] == [200, 403]


@pytest.mark.django_db
def test_without_a_policy_a_code_names_a_class_only_in_the_path_of_a_class(settings, client):
    patterns = ("status/<int:code>/", "quiz/<code>/", "class/<code>/quiz/", "clusters/<name>/quiz/")
    settings.ROOT_URLCONF = (*(path(each, view) for each in patterns), *get_resolver().url_patterns)
    course = courses.create(teacher=User.objects.create_user("owner", is_staff=True))
    assistant = User.objects.create_user("assistant", is_staff=True)
    course.assistants.add(assistant)
    client.force_login(assistant)
    urls = ("/status/404/", f"/quiz/{course.code}/", f"/class/{course.code}/quiz/", "/clusters/test/quiz/")
    assert [client.get(url).status_code for url in urls] == [200, 200, 403, 200]


@pytest.mark.django_db
def test_a_socket_without_a_policy_is_open_only_to_hosts(monkeypatch, settings):
    monkeypatch.setattr(socket_guard, "SOCKETS", [*SOCKETS, path("ws/new/", view, name="feed")])
    assert socket_guard.admitted({"path": "/ws/new/", "cookies": {}})
    settings.IS_SHARED = True
    assert socket_guard.admitted({"path": "/ws/new/", "cookies": {}}) is None


def test_a_second_declaration_cannot_open_a_route():
    with pytest.raises(ImproperlyConfigured, match="'classes' already has another policy"):
        route("new/", resolve("/class/").func, "classes", ENTER)
