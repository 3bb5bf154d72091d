"""The assumptions panel offers a change for each assumption, stays true, and shows nothing to viewers."""

import pytest
from django.test import Client

from core.models import Cluster, TimedFault
from tests.support.teaching.classroom.people import address_of
from tests.support.web.dashboard.markup import parse
from tests.support.web.reports.samples import MANIFEST
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

WITHOUT_SECRET = MANIFEST.decode().rpartition("---")[0]
INVALID = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: <marquee>}\n"
OTHER_SECRET = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: mail}\nstringData: {password: hunter2}\n"
PAGE = "/clusters/application/"
USERS = {"target": "services/default/web"}


def panel(client):
    return parse(client.get(f"{PAGE}assumptions").text)


def row_with(client, words):
    (row,) = (each for each in panel(client).all("li") if words in each.all("p")[0].label)
    return row


def addresses(row):
    return {button.label: button.attributes.get("data-inspect") for button in row.all("button")}


@pytest.fixture
def imported(client):
    client.post("/open", {"text": WITHOUT_SECRET + INVALID + OTHER_SECRET})
    return Cluster.objects.get()


def test_each_assumption_can_be_changed(client, imported):
    page = parse(client.get(PAGE).text)
    assert "open" in page.by_id("assumptions-fold").attributes
    (invalid,) = page.by_id("import-invalid").all("li")
    assert "pasted.yaml:" in invalid.all("code")[0].label
    assert ("<marquee>" in invalid.all("p")[0].label, page.all("marquee")) == (True, [])

    secret = "secrets/default/web"
    assert addresses(row_with(client, "Secret web")) == {"Remove": f"delete/{secret}", "Change": f"edit/{secret}"}
    (replaced,) = page.by_id("import-secrets").all("li")
    assert addresses(replaced) == {"Change": "edit/secrets/default/mail"}
    opened = [each.attributes["data-inspect"] for each in panel(client).walk() if "data-inspect" in each.attributes]
    assert {address.partition("/")[0] for address in opened} == {"object", "edit", "delete", "node"}
    for address in opened:
        assert "not found" not in client.get(f"{PAGE}inspect/{address}").text, address

    client.post(f"{PAGE}do/deed", {"verb": "delete", "target": secret})
    assert "Secret web" not in client.get(f"{PAGE}assumptions").text

    changed = client.post(f"{PAGE}do/users", USERS | {"rate": ["0", "7", ""], "path": ["/", "/cart", ""]})
    assert changed.status_code == 204
    fields = row_with(client, "/cart").all("input")
    assert [field.attributes["value"] for field in fields] == [USERS["target"], "7", "/cart", "", ""]


def test_viewers_and_exercises_that_hide_a_fault_get_no_panel(client, imported, settings):
    settings.IS_SHARED = True
    viewer = Client()
    page = viewer.get(address_of(imported), follow=True)
    assert 'id="application-graph"' in page.text
    assert "assumption" not in page.text

    settings.IS_SHARED = False
    assert "pasted.yaml" in client.get(PAGE).text
    undo = [["restart", "node/worker-1", ""]]
    TimedFault.objects.create(cluster=imported, state="active", starts=0, is_hidden=True, undo=undo)
    assert "assumption" not in client.get(PAGE).text + client.get(f"{PAGE}assumptions").text


def test_another_cluster_has_no_panel_and_refuses_invalid_users(client):
    World("application", workers=1)
    assert "assumption" not in client.get(PAGE).text
    for fields in ({"rate": "5", "path": "cart"}, {"rate": "5", "path": "/; 9 /"}, {"rate": "x", "path": "/"}):
        assert "paths that start with /" in client.post(f"{PAGE}do/users", USERS | fields).text
    assert "only a Service" in client.post(f"{PAGE}do/users", {"target": "nodes/worker-1"}).text
