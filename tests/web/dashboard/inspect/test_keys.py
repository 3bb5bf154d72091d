"""The browser of etcd's keys: folders, a key, its versions, and what is kept secret."""

from base64 import b64encode

import pytest

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.kubernetes.apiserver.configuration import Configuration, ConfigurationCache
from core.lib.kube.errors import AlreadyExists
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.web.dashboard.inspect.everything.panel import everything
from core.web.dashboard.inspect.keys import facts
from core.web.dashboard.inspect.keys.panel import keys, values
from core.web.dashboard.inspect.object.panel import thing
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.registry import PANELS
from tests.support.kinds import examples, row_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
@played_once
def world() -> World:
    world = World()
    world.create("configmaps", config("a", "1"))
    for text in ("2", "3"):
        world.patch("configmaps", "default", "a", {"data": {"text": text}})
    world.run(1)
    return world


def config(name: str, text: str) -> Obj:
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"text": text}}


def seen(world: World, subject: str) -> Panel:
    return keys(ClusterView.of(world.cluster), subject)


def test_prefixes_are_folders(world: World) -> None:
    root = {entry.name: entry.keys for entry in seen(world, "").rows["entries"]}
    assert root["configmaps/"] == len(world.all("configmaps"))
    assert sum(count for count in root.values() if count) == seen(world, "").figures[0][1]
    inside = seen(world, "configmaps/default/")
    assert ("a", "configmaps/default/a", None) in [(one.name, one.path, one.keys) for one in inside.rows["entries"]]
    assert "etcd has no directories: this list groups keys by prefix." in inside.why.text
    assert inside.commands == ("etcdctl get --prefix /registry/configmaps/default/ --keys-only",)


def test_key_has_its_numbers_and_its_former_versions(world: World) -> None:
    panel = seen(world, "configmaps/default/a")
    numbers = dict(panel.figures)
    found = panel.facts
    assert numbers["version"] == 3
    assert [version.version for version in found.versions] == [3, 2, 1]
    assert numbers["mod_revision"] == found.versions[0].revision
    assert numbers["create_revision"] == found.versions[-1].revision
    assert "with 3 changes in total. The API server uses mod_revision as the object's resourceVersion" in panel.why.text
    assert "etcd has not been compacted yet, so every version is available." in panel.notes
    assert "A real API server stores most kinds as protobuf, which etcdctl prints without decoding." in panel.notes[0]
    assert panel.commands == ("etcdctl get /registry/configmaps/default/a -w json",)


def test_key_can_be_read_as_it_was(world: World) -> None:
    first = seen(world, "configmaps/default/a").facts.versions[-1].revision
    panel = seen(world, f"configmaps/default/a@{first}")
    assert panel.facts.shown.obj["data"] == {"text": "1"}
    assert f"The value that was written at revision {first}. A later write has replaced it." in panel.why.text
    assert panel.commands[0].endswith(f"--rev={first}")
    with pytest.raises(NothingThere, match=f"was not found at revision {first - 1}: that version was compacted"):
        seen(world, f"configmaps/default/a@{first - 1}")


def test_compaction_takes_what_was_replaced(world: World) -> None:
    with world.host.server.group.transaction() as transaction:
        transaction.compact(transaction.revision)
    world.cluster.refresh_from_db()
    panel = seen(world, "configmaps/default/a")
    assert len(panel.facts.versions) == 1
    assert (
        f"etcd is compacted up to revision {world.cluster.compacted}. "
        "Versions that were replaced before that revision are no longer available."
    ) in panel.notes


def test_deleted_key_is_still_told_of(world: World) -> None:
    world.api("delete", "configmaps", "default", "a")
    panel = seen(world, "configmaps/default/a")
    assert "Why is there no value? The object was deleted at revision" in panel.why.text
    assert [version.obj is None for version in panel.facts.versions] == [True, False, False, False]


@pytest.mark.parametrize(
    "subject", ["nothing/", "configmaps/default/nobody", "configmap", "%", "configmaps/default/a/b"]
)
def test_what_is_not_there_is_said(world: World, subject: str) -> None:
    with pytest.raises(NothingThere, match="no key starts with /registry/"):
        seen(world, subject)


def test_secret_shows_its_values_only_to_who_asks(world: World) -> None:
    hidden = b64encode(b"geheim").decode()
    secret = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {
            "name": "s",
            "namespace": "default",
            "annotations": {"kubectl.kubernetes.io/last-applied-configuration": hidden},
        },
        "data": {"password": hidden},
    }
    world.create("secrets", secret)
    moment = ClusterView.of(world.cluster)
    for panel in (keys(moment, "secrets/default/s"), thing(moment, "secrets/default/s")):
        shown = f"{panel.yaml}{panel.rows.get('value')}"
        assert hidden not in shown
        assert "hidden: 6 bytes" in shown
        assert "hidden: contains the secret values" in shown
        assert panel.rows["hides"]
    assert hidden in values(moment, "secrets/default/s").rows["value"]


def test_everything_has_a_way_to_it(world: World) -> None:
    """From the list of kinds to each object's panel, for every kind there is."""
    for obj in examples():
        try:
            world.create(row_of(obj).name, obj)
        except AlreadyExists:
            continue
    moment = ClusterView.of(world.cluster)
    kinds = everything(moment, "")
    assert "The diagram shows only some of them. Select a kind to list its objects." in kinds.why.text
    for kind in kinds.rows["kinds"]:
        found = everything(moment, kind.resource.name)
        assert found.why.text.startswith(f"How many are there? The cluster has {kind.count} object")
        assert found.why.text.endswith(f" of kind {kind.resource.kind}.")
        panel, _, subject = found.rows["objects"][0].subject.partition("/")
        assert PANELS[panel](moment, subject).title
    with pytest.raises(NothingThere, match="unknown resource type 'nonsense'"):
        everything(moment, "nonsense")


def test_folder_ends_where_its_prefix_does(world: World) -> None:
    resource = REGISTRY["configmaps"]
    assert resource.storage_key("default", "a") == facts.ROOT + "configmaps/default/a"
    world.create("configmaps", config("a-b", "1"))
    assert {entry.name for entry in seen(world, "configmaps/default/").rows["entries"]} >= {"a", "a-b"}


def test_an_encrypted_value_names_its_prefix(world, monkeypatch):
    encrypting = Configuration("node", encryption=[{"resource": "configmaps", "keys": ["aescbc:v1:key1:digest"]}])
    monkeypatch.setattr(ConfigurationCache, "of", lambda *_: encrypting)
    world.create("configmaps", config("b", "1"))
    assert "it is encrypted and starts with k8s:enc:aescbc:v1:key1:" in seen(world, "configmaps/default/b").notes[0]
