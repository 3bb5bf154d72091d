"""The examples of the guide work as written."""

import re

import pytest

from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_ready, node_of
from core.simulator.faults import act
from core.teaching.demos.script_registry import load_script
from core.teaching.demos.virtual import VirtualDemo
from tests.support.lib.kubeadm.procedures import run
from tests.support.machine import ROOT
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def section(page, heading):
    text = (ROOT / "docs" / page).read_text()
    return text.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]


@pytest.mark.parametrize(
    ("page", "heading", "node", "expected"),
    [
        ("terminal.md", "Describe an image", "", "Welcome to shop v1"),
        ("control-plane.md", "Renew certificates", "control-plane-1", "Done renewing certificates"),
        ("control-plane.md", "Reset and join a node", "", "This node has joined the cluster"),
    ],
)
def test_a_procedure_prints_what_the_guide_says(page, heading, node, expected):
    text = section(page, heading)
    commands = re.search(r"```\w*\n(.*?)```", text, re.DOTALL)[1]
    world = World(layout="kubeadm", members=1, workers=1)
    assert f"`{expected}`" in text
    assert expected in run(world, node, commands)


@pytest.mark.quick
def test_each_suggested_fault_can_be_injected_and_ended():
    rows = re.findall(r"^\| `(.+?)` \| .+ \| `(.+?)` \|$", section("faults.md", "Choose a fault"), re.MULTILINE)
    assert rows
    world = World(workers=1)
    for row in rows:
        for command in row:
            act(world.cluster, *command.split(), now=world.clock.now)
            world.run(5)


def test_the_example_demo_needs_no_expression_and_its_captions_are_true(tmp_path):
    path = tmp_path / "cafe.txt"
    path.write_text(re.search(r"```text\n(.*?)```", section("reference/scripts.md", "Demo scripts"), re.DOTALL)[1])
    script, placements = load_script(path), []
    assert not any(scene.arguments("within") or scene.arguments("let") for scene in script.acts)
    with VirtualDemo(script) as demo:
        for _ in filter(None, demo.steps()):
            pods = demo.driver.look().objects.all("pods", "default")
            placements.append(sorted((node_of(pod), is_ready(pod)) for pod in pods if not is_deleting(pod)))
    first, second, lost = ("worker-1", True), ("worker-2", True), ("worker-2", False)
    assert placements == [[first, second]] * 3 + [[first, lost], [first, first]]
