"""The explanation of a slow Service names connections that stay with a busy or unreachable Pod."""

import pytest

from tests.support.analysis.incidents.readers import agreed_incidents, why
from tests.support.analysis.why.outlook import get
from tests.support.linux.kernel.load.connections import load, one_pod, rates, scale_up, script, start
from tests.support.linux.kernel.load.shop import failing, fault

pytestmark = pytest.mark.django_db(transaction=True)


def test_grpc_waits_for_a_lost_node_until_tcp_gives_up(monkeypatch):
    monkeypatch.setattr("core.linux.kernel.pools.RETRANSMISSION_SECONDS", 80)
    world = one_pod()
    start(world, load())
    scale_up(world)
    fault(world, "kill", "node/worker-2")
    world.run(75)
    assert failing(world, "api") == 1
    sentence = "client-0 keeps a connection to api-0 on worker-2, which it cannot reach"
    assert sentence in why(world, "service/default/api")
    world.run(10)
    assert sum(rates(world)) == 90
    assert sentence not in why(world, "service/default/api")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("client", "sentence"),
    [
        (script("hey -z 5m -c 200 http://api"), "api-0 has 200 of the 200 long-lived connections, from client-0"),
        (load(rate=300), "The only long-lived connection, from client-0, goes to api-0"),
    ],
)
def test_the_incident_pane_explains_uneven_connections(client, sentence):
    world = one_pod()
    start(world, client)
    world.run(12)
    assert "long-lived" not in why(world, "service/default/api")
    scale_up(world)
    world.run(10)
    assert len(agreed_incidents(world)) == 1
    assert sentence in get(world).json()["pane"]
    assert "not requests, so other Pods relieve api-0 only if" in why(world, "service/default/api")
