"""A rolling update needs the ReplicaSets' status, so whoever has that role must report it."""

import pytest

from core.analysis.by_hand import BadAction
from core.analysis.by_hand.advice import advise
from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.by_hand import Player
from tests.support.analysis.gaps import WEB, set_image

pytestmark = pytest.mark.django_db
ROLE = ManualRole.REPLICA_SET


def test_the_work_alone_finishes_a_rolling_update():
    player = Player(ROLE)
    set_image(player.world, WEB)
    player.world.run(1)

    assert player.finish_work()[:2] == ["create-pod", "update-status"]

    pods = [player.pod(key.partition("/")[2]) for key in player.web_pods()]
    assert [pod["spec"]["containers"][0]["image"] for pod in pods] == ["nginx:1.26"] * 2
    assert player.hand_back("pods") == []


def test_the_card_and_the_advice_agree_on_the_report():
    player = Player(ROLE)
    set_image(player.world, WEB)
    player.world.run(1)
    player.send(str(player.work().items[0].choices[0].action))

    ((item,), (suggestion,)) = player.work().items, advise(player.view(), ROLE).suggestions
    assert item.detail == "available Pods: 1, but its status says 0"
    assert item.choices[0].action == suggestion.action
    assert player.preview(str(suggestion.action)).change == "availableReplicas: 1"


def test_a_stale_status_is_no_work_without_a_rollout():
    player = Player(ROLE)
    player.scale(3)
    assert player.finish_work() == ["create-pod"]

    report = f"update-status {player.web_replica_set()}"
    player.send(report)
    assert player.world.get(WEB[0], "default", "web")["status"]["availableReplicas"] == 3
    with pytest.raises(BadAction, match="is up to date"):
        player.send(report)
