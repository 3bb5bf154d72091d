"""The home page shows one cluster live."""

import re

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.models import Cluster
from core.web.dashboard.views import live_cluster
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def shown(client: Client) -> list[str]:
    return re.findall(r'src="/clusters/([\w-]+)/\?beside"', client.get("/").text)


def test_without_a_cluster_one_click_starts_one(client: Client) -> None:
    page = client.get("/").text
    assert "<iframe" not in page
    assert client.get(re.findall(r'<img src="(\S+)"', page)[0]).status_code == 200
    (start,) = re.findall(r'value="(\w+)">\s*Start a cluster', page)
    client.post("/", {"start": start})
    assert shown(client) == [start]


def test_the_demo_is_shown_or_else_the_newest_small_cluster(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live_cluster, "NODES_MAX", 1)
    for name, workers in (("demo", 0), ("alpha", 0), ("newer", 1), ("large", 2)):
        World(name, members=1, workers=workers)
    assert shown(client) == ["demo"]
    client.post("/clusters/demo/delete")
    assert shown(client) == ["newer"]


def test_an_instructor_is_not_invited_to_break_a_lab_or_another_users_cluster(client: Client) -> None:
    World("hers", members=1, workers=0)
    Cluster.objects.update(owner=User.objects.create_user("ada"))
    client.force_login(User.objects.create_superuser("grace"))
    client.post("/labs/why-three/")
    assert Cluster.objects.count() == 2
    assert shown(client) == []


def test_the_home_page_may_have_a_frame_but_not_be_in_one(client: Client) -> None:
    policy = client.get("/").headers["Content-Security-Policy"]
    assert "frame-src 'self'" in policy
    assert "frame-ancestors 'none'" in policy
