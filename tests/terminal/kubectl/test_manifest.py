"""Manifests applied, tried, edited, in a whole cluster."""

import json

import pytest

from core.lib.kube.errors import NotFound
from core.lib.kube.requests import PatchType
from core.lib.kube.wellknown import LAST_APPLIED
from core.terminal.kubectl.examples import examples
from core.terminal.kubectl.manifest import editing
from core.terminal.kubectl.manifest.applying import apply
from core.terminal.kubectl.object_actions import change, place, scale
from core.terminal.kubectl.target import Target
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.hand import client_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

WEB = Target.at("deployments.apps/default/web")
REPLICA_SET = """\
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web
spec:
  replicas: {}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: a
          image: nginx
"""
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a: {value}\n"


@pytest.mark.parametrize("example", examples(), ids=lambda example: example.slug)
def test_example_can_be_applied_as_it_is_and_again(example) -> None:
    client = client_of(World(workers=1))
    assert {outcome.verdict for outcome in apply(client, example.text, is_try=True)} == {"created"}
    assert {outcome.verdict for outcome in apply(client, example.text)} == {"created"}
    apply(client, example.text)  # a Job takes over its template's labels when it is first changed, as on a real server
    assert {outcome.verdict for outcome in apply(client, example.text)} == {"unchanged"}


def test_dry_run_says_what_would_change_and_stores_nothing() -> None:
    world = World(workers=0)
    client = client_of(world)
    apply(client, MAP.format(value="one"))
    (tried,) = apply(client, MAP.format(value="two"), is_try=True)
    assert (tried.verdict, tried.is_new) == ("configured", False)
    assert [line.text for line in tried.lines if line.sign == "-"] == ["  a: one"]
    assert [line.text for line in tried.lines if line.sign == "+"] == ["  a: two"]
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "one"}


def test_apply_removes_what_a_client_side_apply_set_and_the_manifest_lacks() -> None:
    world = World(workers=0)
    client = client_of(world)
    first = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"a": "x", "b": "x"}}
    body = first | {"metadata": {"name": "settings", "annotations": {LAST_APPLIED: json.dumps(first)}}}
    client.ask("create", "configmaps", "default", body=body, options={"fieldManager": "kubectl-client-side-apply"})
    change(client, Target.at("configmaps/default/settings"), {"data": {"c": "x"}}, "kubectl-patch")
    (tried,) = apply(client, MAP.format(value="x"), is_try=True)
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "x", "b": "x", "c": "x"}

    (outcome,) = apply(client, MAP.format(value="x"))
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "x", "c": "x"}
    assert (outcome.verdict, outcome.warnings) == ("configured", ())
    assert [line for line in outcome.lines if line.sign in "+-"] == [("-", "  b: x")]
    assert tried == outcome
    (again,) = apply(client, MAP.format(value="x"), is_try=True)
    assert (again.verdict, again.warnings) == ("unchanged", ())


def test_refusal_stands_on_its_line_and_keeps_no_other_document_out() -> None:
    client = client_of(World(workers=0))
    bad = "apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports:\n    - port: 99999\n"
    refused, created = apply(client, f"{bad}---\n{MAP.format(value='x')}")
    assert (refused.verdict, created.verdict) == ("refused", "created")
    assert {fault.line for fault in refused.faults} == {7}
    assert "must be between 1 and 65535" in refused.faults[0].message


def test_conflict_names_the_owner_until_it_is_taken_over() -> None:
    world = World(workers=0)
    client = client_of(world)
    apply(client, REPLICA_SET.format(2))
    scale(client, Target.at("replicasets.apps/default/web"), "5")
    (refused,) = apply(client, REPLICA_SET.format(3))
    assert [(one.line, one.field, one.manager) for one in refused.conflicts] == [
        (6, "spec.replicas", "kubectl (scale)")
    ]
    (taken,) = apply(client, REPLICA_SET.format(3), force=True)
    assert taken.verdict == "configured"
    assert world.get("replicasets.apps", "default", "web")["spec"]["replicas"] == 3


def test_dry_run_finds_the_namespace_of_an_earlier_document() -> None:
    text = f"apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n---\n{MAP.format(value='x')}"
    client = client_of(World(workers=0))
    _, tried = apply(client, text.replace("  name: settings", "  name: settings\n  namespace: shop"), is_try=True)
    assert (tried.verdict, tried.warnings) == ("created", ())


def test_edited_object_is_saved_though_its_status_changed_meanwhile() -> None:
    world = working_world("lab")
    client = client_of(world)
    text = editing.text_of(WEB, client.ask("get", *place(WEB)))
    assert "status:" not in text
    seen = {"status": {"collisionCount": 1}}
    world.api("patch", WEB.row.name, *WEB[1:], seen, subresource="status", patch_type=PatchType.MERGE)
    saved = editing.save(client, WEB, text.replace("replicas: 4", "replicas: 2"), text)
    assert saved.is_done
    assert [line.text for line in saved.lines if line.sign == "+"] == ["  replicas: 2"]


def test_conflicting_edit_loses_nothing() -> None:
    world = working_world("lab")
    client = client_of(world)
    text = editing.text_of(WEB, client.ask("get", *place(WEB)))
    scale(client_of(world, "alice"), WEB, "7")
    seen = {"status": {"collisionCount": 1}}
    world.api(
        "patch", WEB.row.name, *WEB[1:], seen, subresource="status", patch_type=PatchType.MERGE
    )  # by another, and not meant
    mine = text.replace("nginx:1.27", "nginx:1.28")
    refused = editing.save(client, WEB, mine, text).meanwhile
    assert refused is not None
    assert refused.author == "alice"
    assert [(one.path, one.before, one.after) for one in refused.changes] == [("spec.replicas", 4, 7)]
    assert editing.save(client, WEB, refused.text, refused.original).is_done
    spec = world.get("deployments.apps", "default", "web")["spec"]
    assert (spec["replicas"], spec["template"]["spec"]["containers"][0]["image"]) == (7, "nginx:1.28")


def test_what_cannot_be_saved_says_where() -> None:
    client = client_of(working_world("lab"))
    text = editing.text_of(WEB, client.ask("get", *place(WEB)))
    (line,) = (number for number, line in enumerate(text.splitlines(), 1) if "replicas: 4" in line)
    assert editing.save(client, WEB, text.replace("replicas: 4", "replicas: -4"), text).faults[0].line == line
    assert (
        "the kind, namespace and name"
        in editing.save(client, WEB, text.replace("name: web\n", "name: other\n"), text).faults[0].message
    )
    client.ask("delete", *place(WEB))
    with pytest.raises(NotFound):
        editing.save(client, WEB, text, text)
