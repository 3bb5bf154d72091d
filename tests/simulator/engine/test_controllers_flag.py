"""The fault edits `--controllers` however a user has written it, and keeps the rest of the manifest."""

import pytest

from core.lib.kubeadm import documents
from core.simulator.engine.nodes.controllers_flag import disables, with_controller

pytestmark = pytest.mark.quick

HEAD = "spec:\n  containers:\n  - command:\n    - kube-controller-manager\n"


def manifest(*lines):
    return HEAD + "".join(f"    {line}\n" for line in lines)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (["- --controllers=*,-ttl # mine"], ["- --controllers=*,-ttl,-job # mine"]),
        (['- "--controllers=*"'], ['- "--controllers=*,-job"']),
        (["# - --controllers=*", "- --controllers=*"], ["# - --controllers=*", "- --controllers=*,-job"]),
        (["- --controllers=job-controller,ttl"], ["- --controllers=ttl,-job"]),
        (["- --controllers=*,-job-controller"], ["- --controllers=*,-job-controller"]),
        (["- --v=2 # no flag"], ["- --controllers=*,-job", "- --v=2 # no flag"]),
        (["args: ['--controllers=*']"], ["args: ['--controllers=*,-job']"]),
    ],
)
def test_only_the_flag_changes(before, after):
    assert with_controller(manifest(*before), "job", is_enabled=False) == manifest(*after)


@pytest.mark.parametrize(
    "lines",
    [["- --controllers", "- '*,-ttl'"], ["- --controllers=*", "- --controllers=-ttl"]],
    ids=["split", "repeated"],
)
def test_a_flag_on_several_lines_becomes_one(lines):
    edited = with_controller(manifest(*lines), "job", is_enabled=False)
    (container,) = documents.load(edited)["spec"]["containers"]
    assert container["command"] == ["kube-controller-manager", "--controllers=*,-ttl,-job"]


@pytest.mark.parametrize(
    ("flag", "loop"), [("*,-job", "job"), ("ttl,-job", "job"), ("*,-tokencleaner", "token-cleaner")]
)
def test_enabling_names_a_controller_that_the_star_does_not_cover(flag, loop):
    before = manifest(f"- --controllers={flag}")
    assert disables(before, loop)
    assert not disables(with_controller(before, loop, is_enabled=True), loop)


@pytest.mark.parametrize("text", ["", "a: [", "spec: {containers: 3}", "spec: {containers: [{command: [sleep]}]}"])
def test_a_manifest_without_the_program_is_refused(text):
    assert not disables(text, "job")
    with pytest.raises(ValueError, match=r"yaml|no container"):
        with_controller(text, "job", is_enabled=False)
