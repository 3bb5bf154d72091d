"""The home page offers three ways in, and a short form for a new cluster."""

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from core.models import Cluster, LabRun
from core.teaching.topics.topics import INTRODUCTION
from tests.support.web.dashboard.markup import Element, parse

pytestmark = pytest.mark.django_db(transaction=True)
FORM = {
    "name": "mine",
    "workers": "1",
    "members": "3",
    "layout": "managed",
    "profile": "classroom",
    "seed": "0",
}


def links_of(element: Element) -> list[str]:
    return [link.attributes["href"] for link in element.all("a")]


def shown_fields(html: str) -> list[str]:
    fields = parse(html).by_id("new-cluster").all("input", "select")
    shown = [each for each in fields if each.attributes.get("type") != "hidden"]
    return [each.attributes["name"] for each in shown if not each.is_folded]


def test_three_ways_in_each_have_a_picture(client: Client) -> None:
    ways = parse(client.get("/").text).by_id("ways-in").all("section")
    assert [way.all("h2")[0].label for way in ways] == ["Learn", "Break", "Teach"]
    assert [len(way.by_class("thumbnail")) for way in ways] == [1, 1, 1]


def test_learn_leads_a_newcomer_to_the_introduction(client: Client) -> None:
    way = parse(client.get("/").text).by_id("way-learn")
    assert way.all("h3")[0].label == "How Kubernetes works"
    client.post(way.all("form")[0].attributes["action"])
    assert LabRun.objects.get().lab == INTRODUCTION


def test_break_leads_to_the_drills_and_the_challenge(client: Client) -> None:
    assert links_of(parse(client.get("/").text).by_id("way-break")) == ["/drills/", "/challenge/"]


def test_one_click_opens_a_cluster_to_break(client: Client) -> None:
    (button,) = parse(client.get("/").text).by_id("way-break").all("button")
    fields = {button.attributes["name"]: button.attributes["value"]}
    page = client.post(button.parent.attributes["action"], fields, follow=True).text
    assert "Try this" in page


def test_teach_offers_only_what_the_visitor_may_do(client: Client, settings) -> None:
    def offered() -> list[str]:
        return links_of(parse(client.get("/").text).by_id("way-teach"))

    assert offered() == ["/demos/", "/own-labs/", "/class/", "/join/"]
    settings.IS_SHARED = True
    client.force_login(User.objects.create_user("ada"))
    assert offered() == ["/demos/", "/join/"]
    settings.FEATURES = set(settings.FEATURES) - {"classes"}
    assert offered() == ["/demos/"]


def test_a_new_cluster_needs_a_name_and_a_size(client: Client) -> None:
    assert shown_fields(client.get("/").text) == ["name", "workers"]
    client.post("/", FORM)
    assert Cluster.objects.get().name == "mine"


@pytest.mark.parametrize("field", [{"pod_cidr": "8.8.8.0/24"}, {"autoscale": "5:1"}, {"seed": "x"}, {"members": "99"}])
def test_expert_settings_stay_open_after_an_error_in_one(client: Client, field: dict) -> None:
    response = client.post("/", FORM | field)
    assert response.status_code == 400
    assert set(field) < set(shown_fields(response.text))


@pytest.mark.parametrize("fields", [FORM | {"name": "No Name"}, {"start": "unknown"}])
def test_expert_settings_stay_closed_after_another_error(client: Client, fields: dict) -> None:
    response = client.post("/", fields)
    assert response.status_code == 400
    assert shown_fields(response.text) == ["name", "workers"]


@pytest.mark.parametrize(
    ("route", "fields", "title"),
    [
        ("home", FORM | {"name": "No Name"}, "Create a cluster"),
        ("home", {"start": "unknown"}, "Start from an example"),
        ("open-file", {}, "Open your application"),
        ("open-file", {"file": SimpleUploadedFile("a.cvz", b"text")}, "Open your application"),
    ],
)
def test_an_error_and_the_focus_are_in_the_form_that_failed(
    client: Client, route: str, fields: dict, title: str
) -> None:
    page = parse(client.post(reverse(route), fields).text)
    (problem,) = [each for each in page.by_class("problem") if "hidden" not in each.attributes]
    assert problem.parent.all("h2")[0].label == title
    focused = [each for each in page.walk() if "autofocus" in each.attributes]
    assert len(focused) == 1
    assert focused[0] in problem.parent.all("input", "select", "button")
