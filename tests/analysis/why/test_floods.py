"""The explanation of a flood leads from a victim to the client that sends it."""

import pytest

from core.web.dashboard.application.document import Query, document_of
from tests.support.analysis.incidents.readers import agreed_incidents, causes, why
from tests.support.analysis.why.outlook import get
from tests.support.linux.kernel.load.api_flood import flooded
from tests.support.linux.kernel.load.dns import LIMIT, run, send, with_web
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
def test_an_overloaded_api_server_names_its_busiest_client():
    world = flooded()
    text = why(world, "apiserver")
    assert causes(world) == ["create Deployment agent"]
    assert "The API server cannot keep up" in text
    assert "the scheduler wait in the same queue" in text
    assert "are estimates of the simulator" in text
    assert "default/agent sends up to" in text
    assert "requests a second to the API server" in text
    assert agreed_incidents(world)[0]["commands"] == [
        "kubectl top pods -l component=kube-apiserver -n kube-system",
        "kubectl get --raw /metrics | grep apiserver_request_total",
    ]


def test_the_pane_shows_the_queue_of_coredns_and_commands_for_its_pods():
    world = with_web()
    run(world, f"{LIMIT}cpu=100m,memory=1Gi; sleep 20")
    send(world, "api.example.com", 5000)
    pane = get(world).json()["pane"]
    assert "queue of a Pod of coredns" in pane
    assert "sends up to" in pane
    assert "kubectl top pods -l k8s-app=kube-dns -n kube-system" in pane


@pytest.mark.soak
def test_a_pod_that_crashes_on_a_lookup_leads_to_the_flood():
    world = with_web()
    run(world, f"{LIMIT}cpu=100m,memory=1Gi; sleep 20")
    send(world, "api.example.com", 5000)
    run(world, "kubectl run victim --image=busybox -- wget -qO- web; sleep 40")
    text = why(world, "pod/victim")
    assert "The cluster's DNS is overloaded" in text
    assert "default/client-0 sends up to 80000 DNS queries a second" in text
    assert "with ndots:5, the resolver first tries" in text
    run(world, f"{LIMIT}memory=100Mi; sleep 30")
    assert "CoreDNS needs memory for each query" in why(world, "service/kube-system/kube-dns")


def test_the_cards_of_a_dns_flood_are_joined():
    world = with_web()
    run(world, f"{LIMIT}cpu=100m; sleep 20")
    send(world, "web.default.svc.cluster.local", 2000)
    world.run(30)
    document = document_of(view_of(world), Query(get(world).json()["focus"][0]["subjects"]))
    joined = {end for edge in document.edges for end in (edge.source, edge.target)}
    assert {card.id for card in document.cards} == joined
    assert "server/DNS" not in joined
