"""An object through time: who wrote which line, and what changed between two versions."""

import json
from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.history import Version
from core.lib.kube.requests import PatchType, User
from core.models import Cluster
from core.web.dashboard.inspect.versions.blame import blame, manager_of
from core.web.dashboard.inspect.versions.panel import versions
from core.web.dashboard.inspect.widgets.yaml import fields_of, text_of
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.world import World


def version(number: int, actor: str = "") -> Version:
    return Version(number, 1, number, actor, 0.0, None)


def whose(*states: dict[str, Any]) -> dict[str, int]:
    """The revision that made each line of the newest state what it is."""
    mark = blame([(version(number), state) for number, state in enumerate(states, 1)])
    return {text.strip(): mark.at(path).version.revision for text, path in fields_of(states[-1])}


def test_each_field_is_of_the_version_that_made_it_so() -> None:
    old = {"metadata": {"name": "a"}, "spec": {"replicas": 1, "paused": True}}
    new = {"metadata": {"name": "a"}, "spec": {"replicas": 3, "paused": True}, "status": {"ready": 1}}
    newest = {"metadata": {"name": "a"}, "spec": {"replicas": 3}, "status": {"ready": 2}}
    found = whose(old, new, newest)
    assert (found["name: a"], found["replicas: 3"], found["ready: 2"], found["status:"]) == (1, 2, 3, 2)


def test_entries_of_lists_are_known_by_their_names() -> None:
    app, side = {"name": "app", "image": "a:1"}, {"name": "side", "image": "b:1"}
    found = whose({"containers": [app]}, {"containers": [side, app]}, {"containers": [side, app | {"image": "a:2"}]})
    assert (found["- name: side"], found["image: b:1"], found["- name: app"], found["image: a:2"]) == (2, 2, 1, 3)


def test_lists_of_plain_values_go_by_their_places() -> None:
    assert whose({"args": ["a", "b"]}, {"args": ["a", "c"]}) == {"args:": 1, "- a": 1, "- c": 2, "metadata: {}": 1}


def test_a_text_of_many_lines_is_one_field() -> None:
    obj = {"metadata": {}, "data": {"script": "if: a\nthen: b\n", "z": "1"}}
    paths = [path for _, path in fields_of(obj)]
    assert paths.count(("data", "script")) == len(text_of(obj).splitlines()) - 3
    assert paths[-1] == ("data", "z")


def test_managers_own_what_managed_fields_say() -> None:
    owned = {
        "f:spec": {
            "f:replicas": {},
            "f:containers": {'k:{"name":"app"}': {".": {}, "f:name": {}, "f:image": {}}},
            "f:atomic": {},
        },
        "f:metadata": {"f:finalizers": {'v:"x"': {}}},
    }
    obj = {
        "metadata": {"managedFields": [{"manager": "kubectl", "fieldsV1": owned}], "finalizers": ["y", "x"]},
        "spec": {
            "replicas": 3,
            "paused": True,
            "atomic": {"deep": 1},
            "containers": [{"name": "b"}, {"name": "app", "image": "i"}],
        },
    }
    mine = {
        ("spec", "replicas"),
        ("spec", "containers", 1, "image"),
        ("spec", "containers", 1),
        ("spec", "atomic", "deep"),
    }
    mine |= {("metadata", "finalizers", 1)}
    others = {("spec", "paused"), ("spec",), ("spec", "containers", 0, "name"), ("metadata", "finalizers", 0)}
    assert {path for path in mine | others if manager_of(obj, path)} == mine


@pytest.mark.django_db(transaction=True)
class TestPanel:
    @pytest.fixture
    def world(self) -> World:
        world = working_world()
        patch = {"spec": {"replicas": 5}}
        world.api(
            "patch",
            "deployments.apps",
            "default",
            "web",
            patch,
            patch_type=PatchType.MERGE,
            user=User("alice", ("system:masters",)),
        )
        world.run(5)
        return world

    def test_tells_who_wrote_what(self, world: World) -> None:
        panel = versions(moment_of(world), "deployments.apps/default/web")
        authors = [(str(line), block.author) for block in panel.rows["blocks"] for line in block.lines]
        wanted, told = (author for line, author in authors if "replicas</span>" in line and " 5<" in line)
        assert (wanted, told) == ("alice", "deployment controller"), "one is in the spec, the other in the status"
        assert panel.why.text == (
            "Which clients wrote this object? It was created by kubernetes-admin and then changed by deployment "
            "controller, alice."
        )
        assert panel.notes[0].startswith("Each block shows which client last changed those lines")

    def test_compares_the_newest_two_or_any(self, world: World) -> None:
        known = versions(moment_of(world), "deployments.apps/default/web").facts.known
        (first, _), (last, _) = known[-1], known[0]
        subject = f"deployments.apps/default/web,{last.revision},{first.revision}"
        found = versions(moment_of(world), subject).facts
        assert (found.one.revision, found.other.revision) == (first.revision, last.revision), (
            "the older one stands first, whatever was chosen"
        )
        assert {("-", "  replicas: 4"), ("+", "  replicas: 5")} <= set(found.lines)
        assert (
            versions(moment_of(world), "deployments.apps/default/web,9,nonsense").facts.other.revision == last.revision
        )

    def test_looks_back_like_all_panels(self, world: World) -> None:
        then = ClusterView.at(Cluster.objects.get(pk=world.cluster.pk), world.now - 10)
        lines = [
            line for block in versions(then, "deployments.apps/default/web").rows["blocks"] for line in block.lines
        ]
        assert any("replicas" in line and " 4<" in line for line in lines)

    def test_keeps_what_a_secret_hides(self, world: World) -> None:
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s", "namespace": "default"}}
        world.create("secrets", secret | {"data": {"key": "aHVudGVyMg=="}})
        world.patch("secrets", "default", "s", {"data": {"key": "aHVudGVyMw=="}})
        panel = versions(moment_of(world), "secrets/default/s")
        assert "aHVudGVy" not in json.dumps([panel.facts.lines, [block.lines for block in panel.rows["blocks"]]])

    def test_what_names_nothing_is_said(self, world: World) -> None:
        for subject in ("", "nonsense", "pods/default/nope", "deployments.apps/web"):
            with pytest.raises(NothingThere):
                versions(moment_of(world), subject)
