"""The script command `by-hand`."""

from pathlib import Path

import pytest

from core.teaching.demos.script import parse_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.scripts.actions import read_action
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import ScriptFailed, VirtualCluster
from tests.support.analysis.manual_roles import web_world
from tests.support.teaching.labs.script_lines import demo_text

pytestmark = pytest.mark.django_db(transaction=True)

WAITING = "> take-over scheduler\n> kubectl run one --image=nginx:1.27\n"
ALL_THREE = """> take-over controller/replicaset
> take-over scheduler
> take-over controller/endpoint-slice
> kubectl scale deployment web --replicas=3
> by-hand create-pod default/web-*
> by-hand bind default/web-* worker-2
to worker-2.
> by-hand add-endpoint default/web default/web-*
> kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath={..ready}
true true true
"""


def play(text):
    world = web_world()
    with VirtualCluster(world.cluster, world.now) as cluster:
        cluster.play(read_script("setup", text))


def test_a_pattern_waits_for_the_first_open_item_that_matches():
    play(ALL_THREE)


def test_a_script_can_expect_a_refusal():
    twice = "> by-hand bind default/one worker-1\n" * 2
    play(f"{WAITING}{twice}Error from server (Conflict)")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            f"{WAITING}> by-hand bind default/two-* worker-1",
            "within 10 s: an open item matches `bind default/two-",
        ),
        (f"{WAITING}> by-hand bind default/one", "Write this action as: bind NAMESPACE/POD NODE"),
        (
            "> by-hand mark-node-unknown worker-1",
            "Take over the node lifecycle controller before you do its job",
        ),
    ],
    ids=["no item", "malformed", "role not taken"],
)
def test_a_failed_action_stops_the_script(text, message):
    with pytest.raises(ScriptFailed, match=message):
        play(text)


def test_an_unknown_verb_is_found_when_the_script_is_read():
    with pytest.raises(ValueError, match="Unknown action 'place'"):
        read_action(Exchange(1, "by-hand place default/one worker-1", [], []))


def test_a_demo_shows_the_action_and_what_it_wrote():
    text = demo_text(
        WAITING.strip(),
        "> by-hand bind default/o* worker-1",
        options="--release 0.6.0",
    )
    with VirtualDemo(parse_script(Path("a.txt"), text)) as demo:
        steps = filter(None, demo.steps())
        scenes = [(demo.playback.commands, demo.playback.record()) for _ in steps]
    commands, record = scenes[-1]
    assert commands == [("by-hand bind default/o* worker-1", "You bound one to worker-1.", True)]
    assert record["touched"] == ["object/pods/default/one"]
