"""The ReplicaSet controller's job by hand."""

import pytest

from core.analysis.by_hand import BadAction
from core.analysis.by_hand.model import Outlook
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import controller_of
from core.lib.kube.pods import is_ready
from tests.support.analysis.by_hand import Player
from tests.support.kubernetes.controllers.stage import pod

pytestmark = pytest.mark.django_db


@pytest.fixture
def player():
    return Player(ManualRole.REPLICA_SET)


def name_in(key):
    return key.partition("/")[2]


def test_a_missing_pod_is_created_from_the_template_and_the_real_controller_keeps_it(player):
    player.scale(3)
    key = player.web_replica_set()
    assert player.items() == [(name_in(key), "2 of 3 Pods", ["Create a Pod"])]
    shown = player.preview(f"create-pod {key}")
    assert shown.lines == ("POST /api/v1/namespaces/default/pods",)
    expected = "The ReplicaSet would have 3 of 3 Pods. The new Pod would still need a node."
    assert shown.consequence == expected

    assert player.finish_work() == ["create-pod"]

    assert [is_ready(player.pod(name_in(each))) for each in player.web_pods()] == [True] * 3
    assert player.hand_back("pods") == []


def test_you_choose_which_surplus_pod_to_delete(player):
    player.scale(1)
    first, second = player.web_pods()
    (item,) = player.work().items
    assert item.detail == "2 of 1 Pod; 1 too many"
    assert [choice.target for choice in item.choices] == [f"pod/{first}", f"pod/{second}"]

    player.send(str(item.choices[1].action), wait=10)

    assert player.web_pods() == [first]
    assert player.hand_back("pods") == []


def test_a_relabeled_pod_is_work_until_you_release_it(player):
    name = name_in(player.web_pods()[0])
    player.world.patch("pods", "default", name, {"metadata": {"labels": {"app": "other"}}})
    player.send(f"create-pod {player.web_replica_set()}")
    assert player.work().items[0].detail == "2 of 2 Pods; 1 Pod no longer matches"

    assert player.finish_work() == ["release-pod"]

    assert controller_of(player.pod(name)) is None
    assert player.hand_back("pods") == []


def test_a_matching_orphan_is_adopted_and_then_is_surplus(player):
    labels = player.pod(name_in(player.web_pods()[0]))["metadata"]["labels"]
    player.world.create("pods", pod(labels=labels))
    player.world.run(3)

    assert player.finish_work() == ["adopt-pod", "delete-pod"]
    player.world.run(10)
    assert player.hand_back("pods") == []


def test_nothing_keeps_you_from_creating_a_surplus_pod(player):
    assert player.work().items == ()
    action = player.work().others[0].choices[0].action
    assert player.preview(str(action)).outlook is Outlook.HARMFUL

    assert "Warning: The ReplicaSet would have too many: 3 of 2 Pods." in player.send(str(action))

    assert player.work().items[0].detail == "3 of 2 Pods; 1 too many"


def test_deleting_the_last_ready_pod_is_harmful_even_if_it_is_surplus(player):
    first, second = player.web_pods()
    player.send(f"delete-pod {first}", wait=10)
    player.scale(1)
    player.send(f"create-pod {player.web_replica_set()}", wait=0)
    new = next(each for each in player.web_pods() if each != second)
    unready = {"status": {"conditions": [{"type": "Ready", "status": "False"}]}}
    player.world.api(
        "update",
        "pods",
        "default",
        name_in(new),
        player.pod(name_in(new)) | unready,
        subresource="status",
    )

    assert player.preview(f"delete-pod {new}").outlook is Outlook.FINE
    assert player.preview(f"delete-pod {second}").consequence.endswith(
        "1 of 1 Pod. None would be ready.",
    )


@pytest.mark.quick
def test_the_role_deletes_only_pods_of_a_replica_set(player):
    player.world.create("pods", pod(labels={}))
    with pytest.raises(BadAction, match="lone does not belong to a ReplicaSet"):
        player.send("delete-pod default/lone")


def test_the_preview_says_that_a_pod_is_already_being_deleted(player):
    key = player.web_pods()[0]
    kept = {"metadata": {"finalizers": ["example.com/keep"]}}
    player.world.patch("pods", *key.split("/"), kept)
    player.send(f"delete-pod {key}")
    assert player.preview(f"delete-pod {key}").consequence == "The Pod is already being deleted."
