"""What the editor promises, and what it says came of a text."""

import pytest

from core.terminal.kubectl.manifest import applying, editing
from core.terminal.kubectl.manifest.documents import InvalidManifest, LineError
from core.terminal.kubectl.object_actions import scale
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.editor import words
from core.web.dashboard.inspect.editor.panel import apply, edit
from tests.support.kubernetes.apiserver.objects import deployment
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.hand import client_of
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

WEB = Target.at("deployments.apps/default/web")
MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n  namespace: {}\n"
SHOP = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n---\n"


@pytest.fixture
def world() -> World:
    world = World(workers=0)
    world.create("deployments.apps", deployment("web", replicas=3))
    return world


def opened(world: World) -> str:
    """The text in the editor."""
    panel = edit(moment_of(world), WEB.subject)
    assert panel.why.text.startswith(
        "Edit the object and save it. If another client changes it in the meantime, the editor merges both "
        "changes and asks you to save again."
    )
    return str(panel.rows["text"])


def test_what_is_tried_first_changes_nothing(world: World) -> None:
    panel = apply(scene(), "")
    assert panel.why.text.endswith(
        "Describe the desired state in a manifest, and the controllers work to reach it. Use a dry run to "
        "preview the changes."
    )
    tried = applying.apply(client_of(world), MAP.format("default"), is_try=True)
    assert words.applied(tried, is_try=True) == ("Dry run: configmap/settings would be created.", False)
    assert "settings" not in {obj["metadata"]["name"] for obj in world.all("configmaps")}


def test_what_a_dry_run_cannot_know_is_not_said_to_be_refused(world: World) -> None:
    pod = "---\napiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: shop}\n"
    pod += "spec: {containers: [{name: a, image: nginx}]}\n"
    tried = applying.apply(client_of(world), SHOP + MAP.format("shop") + pod, is_try=True)
    assert words.applied(tried, is_try=True) == ("Dry run: 2 created, 1 not checked.", False)
    done = applying.apply(client_of(world), SHOP + MAP.format("shop"))
    assert words.applied(done, is_try=False) == ("2 created.", False)
    alone = applying.apply(client_of(world), MAP.format("nowhere"), is_try=True)
    assert words.applied(alone, is_try=True).is_wrong


@pytest.mark.parametrize("text", ["", "kind: [", "a: b"])
def test_nothing_is_sent_of_what_cannot_be_read(world: World, text: str) -> None:
    with pytest.raises(InvalidManifest) as raised:
        applying.apply(client_of(world), f"{MAP.format('default')}---\n{text}" if text else text)
    assert words.unreadable(raised.value) == ("Nothing was applied: fix 1 error first.", True)
    assert "settings" not in {obj["metadata"]["name"] for obj in world.all("configmaps")}


def test_a_text_as_it_was_is_nothing_to_save(world: World) -> None:
    text, before = opened(world), world.get("deployments.apps", "default", "web")
    assert (
        words.saved(editing.save(client_of(world), WEB, text, text)).text == "Nothing to save: the object is unchanged."
    )
    assert world.get("deployments.apps", "default", "web") == before


def test_both_changes_are_put_together_and_nothing_is_lost(world: World) -> None:
    text = opened(world)
    scale(client_of(world, "alice"), WEB, "7")
    mine = text.replace("pause:3.10", "pause:3.9")
    assert mine != text
    saved = editing.save(client_of(world), WEB, mine, text)
    told = (
        "Not saved yet: alice changed the object while you were editing. The editor merged both changes. "
        "Review the result and save again."
    )
    assert words.saved(saved) == (told, True)
    assert saved.meanwhile is not None
    assert "replicas: 7" in saved.meanwhile.text
    assert "pause:3.9" in saved.meanwhile.text


def test_where_both_changed_the_same_the_text_has_mine(world: World) -> None:
    text = opened(world)
    scale(client_of(world, "alice"), WEB, "7")
    saved = editing.save(client_of(world), WEB, text.replace("replicas: 3", "replicas: 1"), text)
    assert (
        "The editor merged both changes and kept your values where they conflict: spec.replicas."
        in words.saved(saved).text
    )
    assert saved.meanwhile is not None
    assert "replicas: 1" in saved.meanwhile.text


def test_what_keeps_a_text_from_being_saved_is_counted() -> None:
    refused = editing.Saved(faults=(LineError(1, "this"), LineError(2, "that")))
    assert words.saved(refused) == ("Not saved: fix 2 errors and save again.", True)
