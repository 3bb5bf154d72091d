"""The editor's requests, as the page sends them."""

import html
import json
import re

import pytest
from django.test import Client

from core.terminal.kubectl.examples import examples
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

HTMX = {"HX-Request": "true"}
TEXT = examples()[0].text


def marks(page: str) -> list[list[object]]:
    """What the editor underlines."""
    found = re.search(r'data-marks="([^"]*)"', page)
    assert found
    return json.loads(html.unescape(found[1]))


def test_text_is_tried_and_then_applied(client: Client) -> None:
    world = World("lab", workers=0)
    tried = client.post("/clusters/lab/do/apply", {"text": TEXT, "verb": "try"}, headers=HTMX).content.decode()
    assert "would be created" in tried
    assert world.all("deployments.apps") == []
    applied = client.post("/clusters/lab/do/apply", {"text": TEXT, "verb": "apply"}, headers=HTMX).content.decode()
    assert "deployment.apps/hello created." in applied
    assert 'data-inspect="object/deployments.apps/default/hello"' in applied
    assert [obj["metadata"]["name"] for obj in world.all("deployments.apps")] == ["hello"]


def test_what_is_wrong_is_marked_on_its_line(client: Client) -> None:
    World("lab", workers=0)
    for verb, text, line in (("apply", TEXT.replace("replicas", "replica"), 7), ("try", "kind: [", 1)):
        page = client.post("/clusters/lab/do/apply", {"text": text, "verb": verb}, headers=HTMX).content.decode()
        assert [mark[0] for mark in marks(page)] == [line]
        assert f'data-line="{line}"' in page


def test_edit_comes_back_with_the_text_that_is_there_now(client: Client) -> None:
    World("lab", workers=0)
    client.post("/clusters/lab/do/apply", {"text": TEXT, "verb": "apply"}, headers=HTMX)
    subject = "deployments.apps/default/hello"
    panel = client.get(f"/clusters/lab/inspect/edit/{subject}").content.decode()
    original = html.unescape(re.findall(r"(?s)<textarea[^>]*>(.*?)</textarea>", panel)[0])
    data = {"target": subject, "original": original, "text": original.replace("replicas: 3", "replicas: 1")}
    saved = client.post("/clusters/lab/do/save", data, headers=HTMX).content.decode()
    assert "Saved." in saved
    assert "replicas: 1" in re.findall(r"(?s)<textarea hidden data-text>(.*?)</textarea>", saved)[0]
    client.post("/clusters/lab/do/deed", {"verb": "scale", "target": subject, "to": "5"}, headers=HTMX)
    again = client.post("/clusters/lab/do/save", data, headers=HTMX).content.decode()
    assert "Not saved yet: kubernetes-admin changed the object while you were editing." in again
    assert "kept your values where they conflict: spec.replicas" in again


def test_help_comes_from_the_published_schema(client: Client) -> None:
    assert ["apps/v1", "Deployment"] in client.get("/editor/schema/").json()
    schema = client.get("/editor/schema/apps/v1/Deployment").json()
    spec = schema["types"][schema["types"][schema["root"]]["spec"]["r"]]
    assert spec["replicas"]["t"] == "integer"
    assert spec["template"]["q"] is True
    assert client.get("/editor/schema/apps/v1/Nothing").status_code == 404


def test_writing_is_checked_without_a_cluster(client: Client) -> None:
    answer = client.post("/editor/check", {"text": TEXT.replace("replicas: 3", "replicas: three")})
    assert answer.json()["faults"] == [[7, "spec.replicas must be of type int32, not string"]]


def test_panels_of_the_editor_and_the_terminal_open(client: Client) -> None:
    World("lab", workers=0)
    assert "Deployment" in client.get("/clusters/lab/inspect/apply/").content.decode()
    assert "export KUBECONFIG=" in client.get("/clusters/lab/inspect/terminal/").content.decode()
    assert "is not a valid object reference" in client.get("/clusters/lab/inspect/edit/nonsense").content.decode()
    assert "Delete default?" in client.get("/clusters/lab/inspect/delete/namespaces/default").content.decode()


def test_a_change_to_an_immutable_field_says_to_delete_the_object(client: Client) -> None:
    World("lab", workers=0)
    for text in (TEXT, TEXT.replace("app: hello", "app: other")):
        page = client.post("/clusters/lab/do/apply", {"text": text, "verb": "apply"}, headers=HTMX).text
    assert "immutable. To make this change, you must delete the object first" in page
