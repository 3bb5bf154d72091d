"""A presenter disturbs each built-in demo at random scenes, and every caption still holds."""

import os
from random import Random

import pytest

from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_ready
from core.teaching.demos.playback import Playback
from core.teaching.demos.script_registry import script_named
from core.teaching.demos.virtual import POLL, DemoCluster
from tests.support.soak import sweep
from tests.support.teaching.labs.demo_claims import NAMES, drawn_in, scene_problems
from tests.support.teaching.labs.playing import settle, shown

pytestmark = pytest.mark.django_db(transaction=True)

SEED = os.environ.get("DEMO_SEED", "1")
DISTURBANCES = ("scale", "delete", "kill", "skip", "jump", "back")
COMMANDS = {
    "scale": ("deployments.apps", "kubectl scale deployment -n {} {} --replicas=6"),
    "delete": ("pods", "kubectl delete pod -n {} {} --force --wait=false"),
}


def change_cluster(kind: str, driver: DemoCluster, random: Random) -> str:
    """Kill a component or a Pod instead if there is no such object, or if the command fails."""
    view = driver.look()
    if kind in COMMANDS:
        resource, template = COMMANDS[kind]
        keys = sorted(key_of(obj) for obj in view.objects.all(resource) if obj["spec"].get("replicas") != 6)
        if keys and not driver.shell(line := template.format(*random.choice(keys))).status:
            return line
    targets = [part.target for part in view.parts.values() if part.runs and part.kind in ("node", "kubelet")]
    targets += [member["name"] for member in view.status["etcd"]["members"] if member["state"] == "running"]
    targets += [f"pod/{key_of(pod)}" for pod in view.objects.all("pods", "default") if is_ready(pod)][:2]
    return driver.turn("kill", random.choice(targets))


def disturb(kind: str, play: Playback, driver: DemoCluster, random: Random) -> None:
    scene = play.row.act
    if kind == "skip":
        play.skip(scene)
        assert (play.row.act, play.is_waiting) == (scene, False)
    elif kind == "back":
        play.go_back(scene)
        assert play.row.act == max(scene - 1, 0)
    elif kind == "jump":
        target = min(max(scene + random.choice([-2, 2]), 0), len(play.script.acts) - 1)
        play.jump(target)
        assert play.row.act == target
    else:
        print(change_cluster(kind, driver, random))
        play.follow()
        assert play.is_off_script
        assert driver.speed, "a detour resumes the clock"
        driver.run(random.choice([1, 20]))
        random.choice([play.go_on, play.go_back, lambda _: play.return_to_script()])(scene)
        assert not play.is_off_script


@pytest.mark.parametrize("name", sweep(NAMES, ["election"]))
def test_captions_hold_after_disturbances(name: str) -> None:
    script, drawn, random = script_named(name), drawn_in(name), Random(f"{name} {SEED}")
    plan = list(zip(random.sample(range(len(script.acts)), len(DISTURBANCES)), DISTURBANCES, strict=True))
    plan.sort()
    play, driver = shown(script)
    with driver:
        play.follow()
        while True:
            if plan and plan[0][0] <= play.row.act:
                _, kind = plan.pop(0)
                if kind != "skip" and random.random() < 0.5:
                    settle(play, driver)
                elif play.is_waiting:
                    driver.run(POLL * driver.speed)
                    play.follow()
                print(f"scene {play.row.act + 1}, {'running' if play.is_waiting else 'finished'}: {kind}")
                disturb(kind, play, driver, random)
            settle(play, driver)
            assert not play.is_off_script
            problems = "\n".join(scene_problems(play, driver, drawn))
            assert not problems, f"scene {play.row.act + 1} {problems}"
            if not plan and play.row.act == len(script.acts) - 1:
                break
            play.go_on(play.row.act)
