"""The page tells what happened in the order of cause and effect, and ends as the cluster is: the feed is recorded and played
to the page's own director and reducer.

Some of the recordings lie in `js/recordings`, for the tests under node; `--rewrite` writes them anew.
"""

import json
import shutil
import subprocess
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from core.lib.kube.errors import ApiError
from tests.support.soak import sweep
from tests.support.web.dashboard.recorder import EVERY, Recorder, UnpolledRecorder
from tests.support.world import World

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

JS = Path(__file__).parent / "js"
GAPS = (0.3, 0.7, 1.3, 2.5, 3.5)  # wall seconds between a new leader and its end
BEHIND_MAX = 9_000  # milliseconds

SHOP = {
    "metadata": {"name": "shop", "namespace": "default"},
    "spec": {
        "replicas": 3,
        "selector": {"matchLabels": {"app": "shop"}},
        "template": {
            "metadata": {"labels": {"app": "shop"}},
            "spec": {"containers": [{"name": "nginx", "image": "nginx:1.27"}]},
        },
    },
}


def election() -> Recorder:
    """The leader ends, and another is elected."""
    recorder = Recorder(settled("election", workers=1))
    recorder.kill_leader()
    recorder.run(3.0)
    return recorder


def division() -> Recorder:
    """The leader is cut off with a write that it cannot commit; the others elect one of theirs, and that is replaced."""
    recorder = Recorder(settled("division", workers=1))
    old = recorder.leader
    assert old is not None
    for other in (member["name"] for member in recorder.status["etcd"]["members"] if member["name"] != old):
        recorder.break_("partition", old, other)
    with suppress(ApiError):
        recorder.world.create("configmaps", {"metadata": {"name": "doomed", "namespace": "default"}})
    recorder.run(4.0)
    recorder.break_("heal", old)
    recorder.run(3.0)
    return recorder


def rollout() -> Recorder:
    """A Deployment, from its creation until its pods run."""
    recorder = Recorder(settled("rollout", workers=2, profile="classroom"))
    recorder.world.create("deployments.apps", SHOP)
    recorder.run(6.0)
    return recorder


def refusals() -> Recorder:
    """Requests that come to nothing: an invalid one, one into no namespace, a dry run, a name that is taken."""
    recorder = Recorder(settled("refusals", workers=1))
    taken = {"metadata": {"name": "taken", "namespace": "default"}}
    broken = {"metadata": {"name": "No Name", "namespace": "default"}}
    lost = {"metadata": {"name": "lost", "namespace": "nowhere"}}
    for body in (taken, taken, broken, lost):
        with suppress(ApiError):
            recorder.world.create("configmaps", body)
        recorder.run(EVERY)
    return recorder


def settled(name: str, **wish: Any) -> World:
    """A cluster that has found its rest."""
    world = World(name, **wish)
    world.run(30.0)
    return world


@pytest.mark.parametrize(
    "scene",
    sweep([election, division, rollout, refusals], checked=[election, rollout]),
    ids=lambda scene: str(scene.__name__),
)
def test_effects_follow_their_causes_and_the_picture_ends_true(scene: Any, rewrite: bool) -> None:
    recorder = scene()
    if rewrite:
        (JS / "recordings" / f"{scene.__name__}.json").write_text(recorder.to_json() + "\n")
    check(recorder)


@pytest.mark.soak
@pytest.mark.parametrize("speed", [1.0, 60.0])
def test_two_leaders_killed_one_after_the_other_end_in_the_true_picture(speed: float) -> None:
    recorders = []
    for gap in GAPS:
        recorder = Recorder(World(f"lab-{gap}-{speed}".replace(".", "-"), workers=1), speed)
        recorder.kill_leader()
        while recorder.leader is None:
            recorder.run(EVERY)
        recorder.run(gap)
        recorder.kill_leader()
        recorder.run(3.0)
        assert not recorder.picture()["quorum"]
        recorders.append(recorder)
    check(*recorders)


def test_the_page_extends_the_logs_of_a_stable_etcd_without_its_status() -> None:
    recorder = UnpolledRecorder(settled("unpolled", workers=1, profile="classroom"))
    first = recorder.leader
    assert first is not None
    recorder.kill_leader()
    recorder.run(2.5)
    recorder.break_("restart", first)
    recorder.run(1.0)
    recorder.world.create("deployments.apps", SHOP)
    recorder.run(5.0)
    assert recorder.batches[-1]["batch"]["objects"]
    assert "etcd" not in recorder.batches[-1]["batch"].get("status", {})
    check(recorder)


def check(*recorders: Recorder) -> None:
    """Play them to the page: no claim of js/playing.mjs is broken, and the picture ends as the cluster is."""
    node = shutil.which("node")
    assert node, "node is needed to test the front end"
    told = f"[{','.join(recorder.to_json() for recorder in recorders)}]"
    done = subprocess.run([node, JS / "replay.mjs"], input=told, capture_output=True, text=True, timeout=60, check=True)
    for recorder, played in zip(recorders, json.loads(done.stdout), strict=True):
        assert played["picture"] == recorder.picture()
        assert played["logs"] == [[one["commit"], one["last_index"]] for one in recorder.status["etcd"]["members"]]
        assert played["broken"] == []
        assert played["behind"] < BEHIND_MAX
