"""The journal has the tunnels of `kubectl port-forward`, and the diagram and the text view get them from it."""

from dataclasses import replace

import pytest

from core.journal.events import PortForwarded
from core.journal.reading import newest
from core.lib.kube.errors import ApiError
from core.simulator.engine.history import checkpoints
from core.simulator.faults import act
from core.simulator.processes.streams.frames import decode_target, encode_target
from tests.support.analysis.why.outlook import get
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.simulator.engine.streams.requests import forward
from tests.support.traffic.clusters import kubectl
from tests.support.world import World


@pytest.fixture
def world(db):
    return with_pods()


def target(world, port=None, ports=((8080, 80),)):
    return replace(forward(world, "web", port), ports=ports)


def recorded(world):
    world.run()
    (entry,) = newest(world.cluster.pk, [PortForwarded], 1)
    return [row[:5] for row in entry.event.tunnels]


def test_a_tunnel_is_recorded_from_its_start_to_its_end(world):
    tunnel = world.host.streams.open(decode_target(encode_target(target(world))))
    assert recorded(world) == [("default/web", 8080, 80, "open", 0)]
    world.host.streams.open(target(world, 80)).close()
    assert recorded(world) == [("default/web", 8080, 80, "open", 1)]
    tunnel.close()
    assert recorded(world) == [("default/web", 8080, 80, "closed", 1)]


def test_another_kubectl_tells_its_port_with_the_first_connection(world):
    world.host.streams.open(target(world, ports=()))
    world.host.streams.open(target(world, 80, ports=()))
    assert recorded(world) == [("default/web", 0, 80, "open", 1)]


def test_a_refused_connection_is_the_reason_for_the_end(world):
    world.host.streams.open(target(world))
    tunnel = world.host.streams.open(target(world, ports=((9090, 81),)))
    with pytest.raises(ApiError, match="connection refused"):
        world.host.streams.open(target(world, 81, ports=((9090, 81),)))
    tunnel.close()
    assert recorded(world) == [("default/web", 8080, 80, "open", 0), ("default/web", 9090, 81, "refused", 1)]


def test_many_connections_make_few_entries(world):
    tunnel = world.host.streams.open(target(world))
    for _ in range(40):
        world.host.streams.open(target(world, 80)).close()
    tunnel.close()
    assert recorded(world) == [("default/web", 8080, 80, "closed", 40)]
    assert len(newest(world.cluster.pk, [PortForwarded], 50)) == 12


def test_a_tunnel_ends_with_the_api_server(world):
    world.host.streams.open(target(world))
    act(world.cluster, "kill", "apiserver", now=lambda cluster: world.now)
    assert recorded(world)[0][3] == "closed"


def test_a_copy_of_the_cluster_has_no_open_tunnel(world):
    world.host.streams.open(target(world))
    world.run()
    assert recorded(World.as_it_was(checkpoints.take(world.cluster), "copy"))[0][3] == "closed"


def test_a_tunnel_does_not_lead_to_a_new_pod_with_the_same_name(world):
    world.host.streams.open(target(world))
    world.run(5)
    kubectl(world, "delete pod web --force --grace-period=0")
    kubectl(world, "run web --image=nginx:1.27")
    world.run(5)
    assert "Your terminal" not in get(world, "text/").text


def test_the_snapshot_and_the_text_view_have_the_tunnel(world):
    opened_at = world.now
    world.host.streams.open(target(world))
    world.run()
    (entry,) = (each for each in get(world, "snapshot.json").json()["journal"] if each["k"] == "portforward")
    assert entry["tunnels"] == [["default/web", 8080, 80, "open", 0, 0, opened_at]]
    assert "Your terminal, localhost:8080 → API server → " in " ".join(get(world, "text/").text.split())
