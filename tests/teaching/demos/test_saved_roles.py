"""A demo of past commands repeats what you did in a role's card."""

import pytest

from core.analysis.by_hand import work_of
from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.manual_roles import do, view_of
from tests.support.teaching.labs.saving_demos import enter, omissions, played, save, wait
from tests.support.terminal.workstation.learner import learner_at
from tests.support.web.dashboard.hand import kubectl
from tests.support.web.dashboard.views.htmx import HTMX
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

ROLES = (ManualRole.REPLICA_SET, ManualRole.SCHEDULER, ManualRole.ENDPOINT_SLICE)
NODES = "kubectl get pods -o jsonpath={..spec.nodeName}"
ENDPOINTS = "kubectl get endpointslices -l kubernetes.io/service-name=web -o jsonpath={..nodeName}"


def send(client, world, action):
    wait(world, 3)
    path = f"/clusters/{world.cluster.name}/do/by-hand"
    return client.post(path, {"action": str(action)}, headers=HTMX).status_code


def last_choice(world, role):
    wait(world, 3)
    work = work_of(view_of(world), role)
    return (work.items or work.others)[0].choices[-1].action


@pytest.mark.soak
def test_script_repeats_the_actions_with_the_pods_of_its_own_cluster(client, tmp_path):
    world = World(members=1, workers=2, seed=7)
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=0")
    kubectl(world, "expose deployment web --port=80")
    wait(world, 10)
    for role in ROLES:
        do(world, f"take-over {role.target}", wait=3)
    with learner_at(world) as shell:
        enter(world, shell, "kubectl scale deployment web --replicas=3")
        for role in ROLES:
            for _ in range(3):
                send(client, world, last_choice(world, role))
        assert send(client, world, "bind default/none worker-1") == 404
        send(client, world, last_choice(world, ManualRole.ENDPOINT_SLICE))  # removes a ready Pod
        enter(world, shell, NODES, ENDPOINTS)

    response = save(client, world)

    assert omissions(response) == []
    assert response.text.count("> by-hand ") == 10
    *_, (_, nodes), (_, endpoints) = played(response, tmp_path)
    assert (nodes.split(), endpoints.split()) == (["worker-2"] * 3, ["worker-2"] * 2)
