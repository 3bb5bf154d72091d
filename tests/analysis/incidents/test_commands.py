"""The commands of an incident about a stopped part start with the one that an engineer runs first."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from tests.support.analysis.why.outlook import inject, web_cluster
from tests.support.traffic.clusters import kubectl, view_of

pytestmark = pytest.mark.django_db(transaction=True)
NODE = ("kubectl get nodes", "kubectl describe node worker-1")
LEASES = "kubectl get leases -n kube-system"


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ("kill node/worker-1", NODE),
        ("partition node/worker-1 apiserver", NODE),
        ("kill kubelet/worker-1", (*NODE, "ssh worker-1 systemctl status kubelet")),
        ("kill runtime/worker-1", (*NODE, "ssh worker-1 systemctl status containerd")),
        ("kill kube-proxy/worker-1", ("kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide",)),
        ("kill scheduler", ("kubectl get pods -n kube-system -l component=kube-scheduler", LEASES)),
        ("pause controller-manager", ("kubectl get pods -n kube-system -l component=kube-controller-manager", LEASES)),
    ],
)
def test_the_first_commands_examine_the_stopped_part_although_requests_fail(fault, expected):
    inject(world := web_cluster(), fault)
    kubectl(world, "delete pods -l app=web --wait=false")
    world.run(8)
    view = view_of(world)
    [incident] = (each for each in incidents(view) if any(problem.target for problem in each.problems))
    commands = story_of(view, incident).commands
    assert commands[: len(expected)] == expected
    assert not any(command.startswith("kubectl top") for command in commands)
