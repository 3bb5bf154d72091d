"""A role in the text view, with links and forms alone."""

import re

import pytest
from django.test import Client

from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.manual_roles import roles_of
from tests.support.markup import compact
from tests.support.web.dashboard.by_hand import BASE, BIND, node_of_tea, values_of, world_with
from tests.support.web.dashboard.views.htmx import HTMX

pytestmark = pytest.mark.django_db(transaction=True)

PAGE = f"{BASE}by-hand/"


def submit(client: Client, page: str, label: str):
    """Press the first button with this label, as a browser without JavaScript does."""
    for attributes, content in re.findall(r"<form([^>]*)>(.*?)</form>", compact(page), re.DOTALL):
        if button := re.search(rf"<button([^>]*)>\s*{label}\s*</button>", content):
            inputs = [*re.findall(r"<input([^>]*)>", content), button[1]]
            fields = {values_of("name", each)[0]: values_of("value", each)[0] for each in inputs}
            method = client.post if values_of("method", attributes) == ["post"] else client.get
            return method(values_of("action", attributes)[0].partition("#")[0], fields, follow=True)
    raise AssertionError(f"no form has the button {label}")


def test_you_take_over_see_a_request_send_it_and_hand_back() -> None:
    client, world = Client(enforce_csrf_checks=True), world_with(ManualRole.SCHEDULER, waiting=1)
    text = client.get(f"{BASE}text/").text
    assert "You are the scheduler" in text
    request = submit(client, text, "worker-2").text
    assert "POST /api/v1/namespaces/default/pods/tea-0/binding" in request
    assert not node_of_tea(world)
    sent = submit(client, request, "Send").text
    assert node_of_tea(world) == "worker-2"
    assert re.search(r'role="status"[^>]*>[^<]*worker-2', sent)
    assert "Nothing to do." in sent
    both = submit(client, sent, "Take over").text
    assert roles_of(world) == (ManualRole.REPLICA_SET, ManualRole.SCHEDULER)
    submit(client, submit(client, both, "Hand it back").text, "Take over")
    submit(client, client.get(PAGE).text, "Hand back all")
    assert roles_of(world) == ()


def test_advice_leads_to_the_request_before_it_is_sent(client: Client) -> None:
    world = world_with(ManualRole.SCHEDULER, waiting=1)
    advice = client.get(PAGE, {"role": "scheduler", "advice": ""}).text
    request = submit(client, advice, "Do this").text
    assert not node_of_tea(world)
    submit(client, request, "Send")
    assert node_of_tea(world)


def test_refusal_is_an_alert_on_the_same_page(client: Client) -> None:
    world_with(ManualRole.SCHEDULER, waiting=2)
    client.post(PAGE, {"action": BIND})
    conflict = client.post(PAGE, {"action": BIND})
    assert conflict.status_code == 409
    assert re.search(r'role="alert"[^>]*>[^<]*already assigned', conflict.text)
    assert "bind default/tea-1 worker-1" in conflict.text
    for fields in ({"action": "<i>x"}, {"take-over": "<i>x"}, {"hand-back": "<i>x"}, {}):
        response = client.post(PAGE, fields)
        assert (response.status_code, "<i>x" in response.text) == (400, False)


def test_pages_reach_every_item_of_a_long_list(client: Client) -> None:
    world_with(ManualRole.SCHEDULER, waiting=14)

    def pods_on(page: str) -> set[str]:
        return set(re.findall(r"bind default/(\S+)", client.get(PAGE, {"role": "scheduler", "page": page}).text))

    assert (len(pods_on("1")), len(pods_on("1") | pods_on("2"))) == (12, 14)
    assert pods_on("9" * 5000) == pods_on("2")
    assert pods_on("0") == pods_on("²") == pods_on("1")


def test_refreshed_tables_have_the_work_and_the_past_has_no_choices(client: Client) -> None:
    world = world_with(ManualRole.SCHEDULER, waiting=1)
    assert BIND in client.get(f"{BASE}text/", headers=HTMX).text
    past = client.get(f"{BASE}text/", {"at": world.now - world.cluster.started - 0.5}).text
    assert ("Scheduler by hand" in past, BIND in past, PAGE in past) == (True, False, False)
