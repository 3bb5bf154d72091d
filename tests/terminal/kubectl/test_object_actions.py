"""What buttons and commands do to one object, as the page's person."""

import pytest
from django.contrib.auth import get_user_model
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import BadRequest, NotFound
from core.models import Revision
from core.terminal.kubectl.cli.completion import complete
from core.terminal.kubectl.object_actions import cordon, delete, restart, scale, undo
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.deletion import facts, words
from core.web.dashboard.inspect.hands import hands
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.hand import client_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

WEB = Target.at("deployments.apps/default/web")
DO = "/clusters/lab/do/deed"


@pytest.fixture
def world() -> World:
    return working_world("lab")


def replicas(world: World) -> int:
    return int(world.get("deployments.apps", "default", "web")["spec"]["replicas"])


def test_scale_takes_numbers_and_steps(world: World) -> None:
    client = client_of(world)
    for to, wanted in (("2", 2), ("+1", 3), ("-1", 2), ("-5", 0)):
        assert scale(client, WEB, to) == "deployment.apps/web scaled"
        assert replicas(world) == wanted
    with pytest.raises(BadRequest, match="not a valid number of replicas"):
        scale(client, WEB, "many")
    with pytest.raises(BadRequest, match="cannot be scaled"):
        scale(client, Target.at("services/default/web"), "1")


def test_undo_goes_back_and_forth(world: World) -> None:
    client = client_of(world)
    with pytest.raises(NotFound, match="no rollout history"):
        undo(client, WEB)
    restart(client, WEB)
    world.run(60)
    first, second = (undo(client, WEB), world.run(60)), undo(client, WEB, "2")
    assert (first[0], second) == ("deployment.apps/web rolled back",) * 2
    with pytest.raises(NotFound, match="unable to find specified revision 9"):
        undo(client, WEB, "9")
    with pytest.raises(BadRequest, match="has no rollouts"):
        restart(client, Target.at("services/default/web"))


def test_node_takes_no_pods_until_it_does(world: World) -> None:
    client, node = client_of(world), Target.at("nodes/worker-1")
    assert cordon(client, node) == "node/worker-1 cordoned"
    assert cordon(client, node) == "node/worker-1 already cordoned"
    assert cordon(client, node, "off") == "node/worker-1 uncordoned"


def test_what_goes_with_a_deployment_goes(world: World) -> None:
    found = facts.read(ClusterView.of(world.cluster), WEB)
    assert [target.row.kind for target in found.owned] == ["ReplicaSet"] + ["Pod"] * 4
    assert "1 ReplicaSet and 4 Pods" in words.why(found).text
    delete(client_of(world), WEB)
    world.run(60)
    assert [
        target for target in found.owned if world.host.server.cache.get(*target._replace(row=target.row.name))
    ] == []


def test_what_goes_with_a_namespace_is_what_is_in_it(world: World) -> None:
    found = facts.read(ClusterView.of(world.cluster), Target.at("namespaces/default"))
    assert {"Deployment", "Service", "Pod"} <= {target.row.kind for target in found.others}


def test_buttons_fit_the_object(world: World) -> None:
    web, node = world.get("deployments.apps", "default", "web"), world.get("nodes", "", "worker-1")
    deployment, machine = hands(web), hands(node)
    assert deployment is not None
    assert machine is not None
    assert (deployment.replicas, deployment.is_rolled_out, deployment.has_past) == (4, True, False)
    assert (machine.replicas, machine.is_rolled_out, machine.takes_pods) == (None, False, True)


def test_button_is_pressed_by_whoever_is_logged_in(world: World, client: Client) -> None:
    data = {"verb": "scale", "target": WEB.subject, "to": "+1", "here": f"object/{WEB.subject}"}
    answer = client.post(DO, data, headers={"HX-Request": "true"})
    assert answer.status_code == 200
    assert "<output>5</output>" in answer.content.decode()
    assert Revision.objects.latest("revision").actor == "kubernetes-admin"
    client.force_login(get_user_model().objects.create_user("alice", is_staff=True))
    client.post(DO, data, headers={"HX-Request": "true"})
    assert (replicas(world), Revision.objects.latest("revision").actor) == (6, "alice")


REFUSED = {
    "an unknown deed": ({"verb": "paint", "target": WEB.subject}, 400),
    "no object": ({"verb": "delete", "target": "pods"}, 400),
    "an object that is gone": ({"verb": "delete", "target": "pods/default/none"}, 404),
}


@pytest.mark.parametrize(("data", "status"), REFUSED.values(), ids=REFUSED)
def test_refusal_is_said(client: Client, data: dict[str, str], status: int) -> None:
    World("lab", workers=0)
    answer = client.post(DO, data, headers={"HX-Request": "true"})
    assert answer.status_code == status
    assert answer.headers["HX-Trigger"]


COMPLETIONS = {
    "kubectl create c": ["clusterrole", "clusterrolebinding", "configmap", "cronjob"],
    "kubectl create deployment w": [],
    "kub": ["kubectl"],
    "kubectl ann": ["annotate"],
    "kubectl get deploym": ["deployments"],
    "kubectl get deploy w": ["web"],
    "kubectl get deploy/": ["deploy/web"],
    "builtin kubectl drain worker-3": ["worker-3"],
    "kubectl rollout un": ["undo"],
    "kubectl rollout undo deploy ": ["web"],
    "kubectl get pods -n kube-s": ["kube-system"],
    "kubectl get pods -o y": ["yaml"],
    "kubectl get pods --show-l": ["--show-labels"],
    "kubectl get nonsense x": [],
}


def test_tab_knows_what_is_there(world: World) -> None:
    client = client_of(world)
    assert {typed: complete(client, typed).words for typed in COMPLETIONS} == COMPLETIONS
