"""Why a control plane component of the kubeadm layout is stopped."""

from dataclasses import replace

import pytest

from core.analysis.why.availability import panel_of
from core.simulator.faults import act
from tests.support.analysis.why.asked import asked
from tests.support.linux.programs.node.shell import on_node
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

NODE, MANIFEST = "control-plane-1", "/etc/kubernetes/manifests/kube-scheduler.yaml"
POD = f"kube-scheduler-{NODE}"
INVESTIGATE = "It runs again once its static Pod works"


def broken(command: str = "", *faults: str) -> World:
    world = World(layout="kubeadm", members=1, workers=1)
    if command:
        assert on_node(world, NODE, command).status == 0
    for fault in faults:
        act(world.cluster, *fault.split(), now=world.clock.now)
    world.run(5)
    world.cluster.reread()
    return world


@pytest.mark.soak
@pytest.mark.parametrize(
    ("command", "faults", "address", "expected"),
    [
        (
            "",
            ["kill scheduler"],
            "scheduler/",
            ["The manifest of the static Pod", "scheduler was killed", "manifest back"],
        ),
        ("", [f"kill node/{NODE}"], "apiserver/", [f"Its machine {NODE} is stopped", "kubelet starts the static Pod"]),
        ("", [f"terminate node/{NODE}"], "member/etcd-0", [f"Its machine {NODE} no longer exists"]),
        ("", ["kill etcd-0"], "apiserver/", ["without quorum"]),
        (
            "sed -i s/:2379/:2397/g /etc/kubernetes/manifests/etcd.yaml",
            [],
            "apiserver/",
            ["is running, but has no connection to etcd", "Its last log line", "a member in its --etcd-servers"],
        ),
        (f"rm {MANIFEST}", [], "scheduler/", ["No container of the static Pod", INVESTIGATE]),
        (f"sed -i s/--leader-elect/--x/ {MANIFEST}", [], "scheduler/", [f"{POD} exited with code 1", INVESTIGATE]),
        (
            "systemctl stop kubelet; crictl stop $(crictl ps -q --name kube-scheduler)",
            [],
            "scheduler/",
            ["Nothing can start it, because the kubelet on control-plane-1 is stopped"],
        ),
    ],
    ids=[
        "killed",
        "machine off",
        "machine gone",
        "without etcd",
        "other port",
        "no manifest",
        "bad flag",
        "no kubelet",
    ],
)
def test_the_cause_is_named(command: str, faults: list[str], address: str, expected: list[str]) -> None:
    text, _ = asked(moment_of(broken(command, *faults)), address)
    assert [part for part in expected if part not in text] == [], text


def test_the_past_has_no_containers_to_look_at() -> None:
    moment = replace(moment_of(broken(f"rm {MANIFEST}")), is_past=True)
    assert f"The static Pod {POD} on {NODE} is not serving" in asked(moment, "scheduler/")[0]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("faults", "recovers"),
    [
        (["pause scheduler"], True),
        (["pause controller-manager"], True),
        (["pause apiserver"], True),
        (["pause scheduler", f"kill kubelet/{NODE}"], False),
        (["pause scheduler", f"pause runtime/{NODE}"], False),
    ],
)
def test_a_paused_static_pod_is_restarted_exactly_if_the_explanation_says_so(faults, recovers):
    world = broken("", *faults)
    kind = faults[0].removeprefix("pause ")
    text = asked(moment_of(world), panel_of(kind))[0]
    assert ("liveness probe" in text, "does not resolve" in text) == (recovers, not recovers)
    world.run(240)
    assert moment_of(world).parts[kind].runs == recovers
