"""Custom objects in the editor, the panels and the feed."""

import pytest

from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest import applying, editing
from core.terminal.kubectl.target import Target
from core.web.dashboard.feed.custom import status_of
from core.web.dashboard.feed.snapshot import snapshot
from tests.support.kubernetes.apiserver.customresources.manifests import DEFINITION, manifest
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, definition, widget

MANIFEST = manifest(DEFINITION, widget(spec={"color": "red", "replicas": 2}))


def verdicts(world, text, **options):
    return [outcome.verdict for outcome in applying.apply(Client.of(world.cluster), text, **options)]


def test_the_editor_applies_a_definition_with_its_objects(world, client):
    assert client.post("/editor/check", {"text": MANIFEST}).json() == {"faults": []}
    assert verdicts(world, MANIFEST, is_try=True) == ["created", "created"]
    assert verdicts(world, MANIFEST) == ["created", "created"]
    base = f"/clusters/{world.cluster.name}/editor"
    assert client.post(f"{base}/check", {"text": manifest(widget())}).json() == {"faults": []}
    assert ["example.com/v1", "Widget"] in client.get(f"{base}/schema/").json()
    schema = client.get(f"{base}/schema/example.com/v1/Widget").json()
    assert schema["types"][schema["types"][schema["root"]]["spec"]["r"]]["replicas"]["d"] == "How many."


def test_the_editor_saves_a_custom_object(world):
    verdicts(world, MANIFEST)
    api = Client.of(world.cluster)
    target = Target.at(f"{WIDGETS}/default/a", api.registry)
    text = editing.text_of(target, api.ask("get", WIDGETS, "default", "a"))
    assert editing.save(api, target, text.replace("red", "blue"), text).is_done
    assert api.ask("get", WIDGETS, "default", "a")["spec"]["color"] == "blue"


def test_owners_and_dependents_are_linked(world, client):
    verdicts(world, MANIFEST)
    api = Client.of(world.cluster)
    uid = api.ask("get", WIDGETS, "default", "a")["metadata"]["uid"]
    owner = {"apiVersion": "example.com/v1", "kind": "Widget", "name": "a", "uid": uid, "controller": True}
    api.ask("create", "configmaps", "default", body={"metadata": {"name": "settings", "ownerReferences": [owner]}})
    panels = f"/clusters/{world.cluster.name}/inspect"
    assert "object/configmaps/default/settings" in client.get(f"{panels}/object/{WIDGETS}/default/a").text
    assert f"object/{WIDGETS}/default/a" in client.get(f"{panels}/object/configmaps/default/settings").text
    objects = snapshot(api.entry.server)["objects"]
    assert objects[WIDGETS] == {"key": ["default/a"], "custom_kind": ["Widget"], "word": [""], "tone": [""]}
    assert "example.com/Widget/a" in objects["configmaps"]["custom_owner"]


@pytest.mark.parametrize("kind", ["Secret", "Deployment"])
def test_a_custom_object_can_have_any_kind_and_content(world, client, kind):
    odd = widget(kind=kind, spec="text", status=[1], data=7)
    assert verdicts(world, manifest(definition(kind=kind), odd)) == ["created", "created"]
    for panel in ("object", "edit", "versions", "delete"):
        assert client.get(f"/clusters/{world.cluster.name}/inspect/{panel}/{WIDGETS}/default/a").status_code == 200


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ({"conditions": [7, {"type": "Ready", "status": "True"}], "phase": "Up"}, ("Ready", "ok")),
        ({"conditions": [{"type": "Ready", "status": "False"}]}, ("Ready=False", "wait")),
        ({"conditions": "none", "phase": "Up"}, ("Up", "")),
        ({"phase": 7}, ("", "")),
        ("text", ("", "")),
    ],
)
def test_the_status_of_a_card(status, expected):
    assert status_of(widget(status=status)) == expected


def test_the_panel_names_the_finalizers_that_delay_a_deletion(world, client):
    verdicts(world, manifest(definition(), widget(metadata={"finalizers": ["example.com/dns"]})))
    Client.of(world.cluster).ask("delete", WIDGETS, "default", "a")
    page = client.get(f"/clusters/{world.cluster.name}/inspect/object/{WIDGETS}/default/a").text
    assert "example.com/dns" in page.partition("View in etcd")[0]
