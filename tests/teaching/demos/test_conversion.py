"""A converted demo script of an earlier release means what it meant then."""

from pathlib import Path

import pytest

from core.teaching.demos.script import Script, parse_script
from core.teaching.demos.virtual import DemoFailed, VirtualDemo
from core.teaching.parsing.presentation import Presentation
from core.teaching.upgrade.demo_conversion import convert_demo
from tests.support.teaching.labs.script_lines import demo_text
from tests.support.upgrade.clusters import FIXTURES

plays = pytest.mark.django_db(transaction=True)

MAP = "| {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
STUCK = "> kubectl create deployment a --image=none\n"
RUNNING = "> speed 20\n> kubectl run a --image=busybox -- sleep 999\n> run 20s\n"
COMMANDS = {
    "> kubectl create configmap a\nconfigmap/a created": "> kubectl create configmap a",
    "> kubectl get pod a\nError from server": "> kubectl get pod a\nexit status 1",
    "> kubectl apply -f a.yaml\nThe Pod is invalid": "> kubectl apply -f a.yaml || true",
    "> $ kubectl apply -k .\nconfigmap/no-egress created": "> $ kubectl apply -k .",
    "> $ kubectl auth can-i get pods\nyes": "> $ kubectl auth can-i get pods || true",
    "> kubectl delete pod a": "> kubectl delete pod a --wait=false",
    "> kubectl delete pod a # now": "> kubectl delete pod a --wait=false",
    "> $ kubectl delete pod a": "> $ kubectl delete pod a",
    "> kubectl get pods -w -o wide": "> kubectl get pods -o wide",
    "> kubectl logs -f a": "> kubectl logs a",
    '> kubectl run a --image=a -- echo "$HOME"': "> kubectl run a --image=a -- echo '$HOME'",
    "> kill scheduler\nscheduler was killed": "> kill scheduler",
    "> kill scheduler\nscheduler is already stopped": "> kill scheduler || true",
    "> let a = 1\n2": "> let a = 1",
    f"> kubectl apply -f a.yaml\n{MAP}": f"> kubectl apply -f -\n{MAP}",
}
OUTPUTS = {
    "> $ A=1; cd /tmp\n> $ echo [$A] $PWD LEADER": "[] /home/learner LEADER",
    "> $ echo fine; false\nother": "fine",
    "> speed 1\n>kubectl get pods\n> $ echo a": "a",
    "> $ echo a\n ": "a",
    f"> kubectl apply -f a.yaml\n{MAP}": "configmap/a created",
    f"{STUCK}> kubectl rollout status deployment/a": "Waiting for deployment",
    f"{STUCK}> kubectl wait deployment/a --for=condition=Available\n> kubectl get deployment a": "0/1",
    f"{RUNNING}> kubectl delete pod a\n> kubectl get pods --watch": "Terminating",
    f"{RUNNING}> kubectl drain worker-1 --force\n> kubectl get pods": "Terminating",
}


def converted(*scenes: str, options: str = "") -> Script:
    return parse_script(Path("a.txt"), convert_demo(demo_text(*scenes, options=options)))


def lines_of(script: Script) -> list[list[str]]:
    return [[action.typed for action in scene.actions] for scene in script.acts]


@pytest.mark.parametrize("name", ["209844bf-demo", "209844bf-rollout", "7cd8a73a-rollout"])
def test_script_in_todays_language_stays_as_it_is(name):
    text = (FIXTURES / f"{name}.txt").read_text()
    assert convert_demo(text) == text


@pytest.mark.parametrize("name", ["4cfee4b9-demo", "4cfee4b9-rollout"])
def test_scenes_and_captions_stay(name):
    text = (FIXTURES / f"{name}.txt").read_text()
    before, after = (parse_script(Path("a.txt"), each) for each in (text, convert_demo(text)))
    assert [scene.caption for scene in after.acts] == [scene.caption for scene in before.acts]
    assert not any(scene.arguments("settle") for scene in after.acts)


@plays
def test_released_rollout_plays_after_one_or_two_conversions():
    text = convert_demo((FIXTURES / "4cfee4b9-rollout.txt").read_text())
    assert convert_demo(text) == text
    with VirtualDemo(parse_script(Path("a.txt"), text)) as demo:
        outputs = [output for _ in filter(None, demo.steps()) for _, output, _ in demo.playback.commands]
    assert outputs == [
        "deployment.apps/blog image updated",
        'error: deployment "blog" exceeded its progress deadline',
        "deployment.apps/blog rolled back",
    ]


@pytest.mark.parametrize(("before", "after"), COMMANDS.items())
def test_command(before, after):
    text = convert_demo(demo_text("", f"{before}\n> run 1s"))
    assert text.endswith(f"\n\n{after}\n> run 1s\n# Scene 2.\n")
    assert convert_demo(text) == text


@pytest.mark.soak
@plays
@pytest.mark.parametrize(("lines", "output"), OUTPUTS.items())
def test_last_command_prints_the_same(lines, output):
    with VirtualDemo(converted(lines)) as demo:
        list(demo.steps())
        assert output in demo.playback.commands[-1][1]


@plays
@pytest.mark.parametrize("lines", ["> $ false", "> kubectl get namespaces\nError"])
def test_failure_stays_a_failure(lines):
    with pytest.raises(DemoFailed, match="scene 1: "), VirtualDemo(converted(lines)) as demo:
        list(demo.steps())


@pytest.mark.parametrize(
    ("line", "pauses"),
    [
        ("> parts etcd", True),
        ("> level permissions", True),
        ("> layout ticket", True),
        ("> stress-cpu pod/default/web 500m", True),
        ("> within 5s size(undrained) == 0", True),
        ("> let count = size(snapshots)", True),
        ("> kubectl apply -f -\n| apiVersion: chaos-mesh.org/v1alpha1", True),
        ("# Two [[term:cronjob|CronJobs]].", True),
        ("> kill node/worker-2", False),
        ("> level traffic", False),
        ("> kubectl create configmap parts", False),
        ("> let snapshots = 'undrained'", False),
        ("# isolate the parts of a [[term:Pod|sidecar]].", False),
    ],
)
def test_features_decide_whether_scenes_pause_unless_the_header_does(line, pauses):
    headers = {"": pauses, "--pause-scenes yes": True, "--pause-scenes no": False}
    headers |= {"--release 0.2.0": False, "--release 0.3.0": True}
    assert {options: converted(line, options=options).pauses_scenes for options in headers} == headers


def test_scene_pauses_ten_seconds_after_its_command_and_does_not_settle():
    scenes = "", "> kill scheduler\n> let a = 1", "> restart scheduler\n> speed 2", "> speed 0\n> kill scheduler"
    assert lines_of(converted(*scenes, options="--release 0.4.0")) == [
        ["run 0s", "speed 1", "level internals"],
        ["kill scheduler", "let a = 1", "run 10s"],
        ["restart scheduler", "run 0s", "speed 2"],
        ["speed 0", "kill scheduler"],
    ]
    assert lines_of(converted(*scenes))[1] == ["kill scheduler", "run 0s", "let a = 1"]


def test_release_stays_as_a_label():
    assert "--release 0.2.0 --pause-scenes no\n" in convert_demo(demo_text("", options="--release 0.2.0"))


def test_level_does_not_follow_the_commands():
    script = converted("", "> level application\n> parts etcd", "> kill scheduler")
    assert script.presentation(0, {}) == Presentation(level="internals")
    shown = script.presentation(2, {}, {2: ["scheduler/"]})
    assert (shown.level, shown.parts) == ("application", ("etcd",))


def test_caption_stays_one_line():
    assert converted("> run 1s\n# Two:\n# - a\nb").acts[0].caption == "Two: - a b Scene 1."


@pytest.mark.parametrize("text", ["", demo_text("> within soon true"), demo_text("# Early.\n> run 1s")])
def test_invalid_script_is_refused(text):
    with pytest.raises(ValueError, match=r"(:|line )\d+: "):
        convert_demo(text)
