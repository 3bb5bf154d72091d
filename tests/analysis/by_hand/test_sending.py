"""An action is an ordinary request. A refusal is the API server's own, and changes nothing."""

from dataclasses import replace

import pytest

from core.analysis.by_hand import BadAction, parse_action, perform, preview, role_of
from core.analysis.by_hand.model import Outlook, Verb
from core.analysis.by_hand.parsing import SYNTAX
from core.analysis.gaps.inventory import SLICES
from core.journal.actors import STUDENT
from core.journal.events import RequestAnswered
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.controllers.network.endpointslice import by_service
from core.lib.kube.errors import ApiError, Conflict, Forbidden, NotFound, Unavailable
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import key_of
from core.models import Revision
from core.terminal.kubectl.client import Client
from tests.support.analysis.by_hand import USER, Player
from tests.support.analysis.manual_roles import do
from tests.support.builders import make_pod
from tests.support.volumes import CLAIMS, claiming, make_claim

pytestmark = pytest.mark.django_db

BIND = "bind default/pod worker-1"


@pytest.fixture
def player():
    player = Player(ManualRole.SCHEDULER, ManualRole.REPLICA_SET, ManualRole.ENDPOINT_SLICE)
    player.world.create(CLAIMS, make_claim())
    player.world.create("pods", claiming(make_pod()).obj())
    player.world.run(2)
    return player


def frozen_view(player):
    """Return a view that does not see later changes, like one that a slow request has read."""
    return replace(
        player.view(),
        objects=RetainedObjects(player.world.host.server.cache, player.last_revision()),
    )


def assert_refused(player, text, error, match, *, view=None, client=None):
    action, view, client = parse_action(text), view or player.view(), client or player.client()
    before = player.last_revision()
    with pytest.raises(error, match=match) as raised:
        perform(view, action, client)
    shown = preview(view, action, client)
    assert (shown.outlook, player.last_revision()) == (Outlook.REFUSED, before)
    return shown.consequence, raised.value.message


def test_every_verb_has_a_syntax_and_a_role():
    assert set(SYNTAX) == set(Verb)
    examples = {"NODE": "n", "KEY:EFFECT": "k:NoSchedule"}
    for verb, words in SYNTAX.items():
        text = " ".join([verb, *(examples.get(word.usage, "a/b") for word in words)])
        assert str(parse_action(text)) == text
        assert role_of(parse_action(text)) in ManualRole


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "Unknown action ''. Choose from: bind, create-pod"),
        ("place default/pod worker-1", "Unknown action 'place'"),
        ("bind pod worker-1", "Write this action as: bind NAMESPACE/POD NODE"),
        ("bind default/pod", "Write this action as"),
        ("bind default/pod worker-1 now", "Write this action as"),
        ("bind default/../secrets/x worker-1", "Write this action as"),
        ("bind default/p\0d worker-1", "Write this action as"),
        ("bind default/* worker-1", "Write this action as"),
        ("taint-node worker-1 gpu", "taint-node NODE KEY:EFFECT"),
        pytest.param("bind " + "x" * 100_000, "at most 700 characters", id="too long"),
    ],
)
def test_bad_text_gets_a_clear_error(text, message):
    with pytest.raises(BadAction, match=message):
        parse_action(text)


@pytest.mark.parametrize("login", [USER, STUDENT])
def test_each_write_is_recorded_with_its_user(player, login):
    before = player.last_revision()
    perform(player.view(), parse_action(BIND), Client.of(player.world.cluster, login))
    written = Revision.objects.filter(cluster=player.world.cluster, revision__gt=before).order_by(
        "revision",
    )
    assert [(row.resource, row.actor) for row in written] == [(CLAIMS, login), ("pods", login)]


def test_the_journal_has_the_requests_but_no_preview(player, monkeypatch):
    monkeypatch.setattr(player.client().entry.server, "watched", lambda cluster: True)
    player.preview(BIND)
    assert player.view().journal(RequestAnswered, most=9, actor=USER) == []

    player.send(BIND, wait=0)

    events = [past.event for past in player.view().journal(RequestAnswered, most=9, actor=USER)]
    assert [(each.resource, each.client) for each in events] == [
        ("pods", "by-hand"),
        (CLAIMS, "by-hand"),
    ]


def test_a_pod_that_is_already_bound_is_a_conflict_and_its_claim_stays_unchanged(player):
    view = frozen_view(player)
    binding = {"metadata": {"name": "pod"}, "target": {"name": "worker-2"}}
    player.world.api("create", "pods", "default", "pod", binding, subresource="binding")

    shown, message = assert_refused(
        player,
        BIND,
        Conflict,
        'already assigned to node "worker-2"',
        view=view,
    )

    assert shown == f"The API refuses this: {message}"
    without_dry_run = preview(player.view(), parse_action(BIND))
    assert without_dry_run.consequence == "The Pod is already bound to worker-2."


@pytest.mark.parametrize("is_view_outdated", [False, True])
def test_a_deleted_pod_is_not_found(player, is_view_outdated):
    view = frozen_view(player) if is_view_outdated else None
    player.world.api("delete", "pods", "default", "pod")
    shown, message = assert_refused(player, BIND, NotFound, 'pods "pod" not found', view=view)
    assert shown.endswith(message)


def test_a_deleted_replica_set_is_not_found(player):
    shown, message = assert_refused(
        player,
        "create-pod default/gone",
        NotFound,
        'replicasets.apps "gone" not found',
    )
    assert shown.endswith(message)


@pytest.mark.parametrize("removed", [0, 1], ids=["update", "deletion"])
def test_a_slice_that_has_changed_meanwhile_is_a_conflict(player, removed):
    first, second = player.web_pods()
    for key in [first][:removed]:
        player.send(f"remove-endpoint default/web {key}")
    view = frozen_view(player)
    slices = player.world.all(SLICES, "default")
    (name,) = (key_of(each).name for each in slices if by_service(each))
    player.world.patch(SLICES, "default", name, {"metadata": {"annotations": {"note": "changed"}}})
    assert_refused(
        player,
        f"remove-endpoint default/web {second}",
        Conflict,
        "cannot be fulfilled",
        view=view,
    )


def test_a_quota_applies(player):
    quota = {"metadata": {"name": "few", "namespace": "default"}, "spec": {"hard": {"pods": "3"}}}
    player.world.create("resourcequotas", quota)
    player.world.run(2)
    assert_refused(player, f"create-pod {player.web_replica_set()}", Forbidden, "exceeded quota")


def test_rbac_applies(player):
    assert_refused(
        player,
        BIND,
        Forbidden,
        'User "guest" cannot patch',
        client=player.client(acting="guest"),
    )


def test_nothing_is_written_without_a_quorum(player):
    do(player.world, "kill etcd-0", wait=3)
    shown, _ = assert_refused(player, BIND, ApiError, "etcdserver")
    assert "without quorum" in shown


def test_nothing_is_sent_while_the_api_server_is_down(player):
    do(player.world, "kill apiserver", wait=3)
    shown = preview(player.view(), parse_action(BIND))
    assert (shown.outlook, "the API server has been stopped" in shown.consequence) == (
        Outlook.REFUSED,
        True,
    )
    with pytest.raises(Unavailable):
        player.send(BIND)


def test_an_action_needs_its_role(player):
    with pytest.raises(BadAction, match="Take over the node lifecycle controller"):
        player.send("mark-node-unknown worker-1")


def test_the_past_cannot_be_changed(player):
    with pytest.raises(BadAction, match="cannot change the past"):
        perform(replace(player.view(), is_past=True), parse_action(BIND), player.client())
