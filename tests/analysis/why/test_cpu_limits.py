"""What Why? and the incident pane say about a CPU limit that slows a start or delays bursts of requests."""

import re

import pytest

from tests.support.analysis.incidents.readers import agreed_incidents, why
from tests.support.analysis.why.outlook import get
from tests.support.linux.kernel.load.cluster import create, expose
from tests.support.linux.kernel.load.shop import change, fault, set_env
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def deployed(description, **fields):
    world = World(workers=1, members=1)
    create(world, "configmaps", "image.web", data={"image.toml": f"ports = [80]\n{description}"})
    kubectl(world, "create deployment web --image=acme.example/web:1")
    change(world, "web", **fields)
    expose(world, "web")
    world.run(60)
    return world


def limit(cpu):
    return {"requests": {"cpu": "10m"}, "limits": {"cpu": cpu}}


@pytest.mark.parametrize("probe", ["livenessProbe", in_soak("startupProbe")])
def test_a_probe_kills_a_start_that_a_lower_limit_has_slowed(probe):
    probes = {name: {"tcpSocket": {"port": 80}} for name in (probe, "readinessProbe")}
    world = deployed("start_cpu = 5", resources=limit("1"), **probes)
    assert agreed_incidents(world) == []
    change(world, "web", resources=limit("100m"))
    world.run(2)
    set_env(world, "web", COLOR="blue")
    world.run(15)
    expected = "Its start needs an estimated 5 s of CPU time before it opens a port, which takes 50 s at 100m"
    assert expected in why(world, "deployment/web")
    world.run(120)
    [incident] = agreed_incidents(world)
    assert [(row["old"], row["new"]) for row in incident["cause"]["diff"]] == [("1", "100m")]
    assert "The CPU limit of container web throttles its start" in get(world).json()["pane"]


def test_a_busy_neighbor_slows_a_start_without_a_limit():
    world = deployed("start_cpu = 5", readinessProbe={"tcpSocket": {"port": 80}})
    hog = {"name": "hog", "image": "polinux/stress", "command": ["stress", "--cpu", "32"]}
    create(world, "pods", "hog", spec={"containers": [hog | {"resources": {"requests": {"cpu": "2"}}}]})
    change(world, "web", resources={"requests": {"cpu": "10m"}})
    world.run(30)
    assert "Container web shares the CPU with other busy processes, and requests 10m" in why(world, "deployment/web")


def test_a_finished_start_is_not_blamed_for_a_wrong_port():
    world = deployed("start_cpu = 1", resources=limit("200m"), livenessProbe={"tcpSocket": {"port": 81}})
    text = why(world, "pod/" + kubectl(world, "get pods -o name").split()[0].removeprefix("pod/"))
    assert "liveness probe failed" in text
    assert "CPU" not in text


@pytest.mark.parametrize(("cpu", "rate", "incidents"), [("5ms", "8", 0), in_soak("60ms", "1", 1)])
def test_why_points_to_throttling_below_the_limit(cpu, rate, incidents):
    world = deployed(f'[[responses]]\ncpu = "{cpu}"', resources=limit("100m"))
    fault(world, "load", "service/default/web", rate)
    world.run(40)
    text = why(world, "service/web")
    assert ("Why is it throttled?" in text) == (not incidents)
    assert re.search(r"uses only \d+m of CPU on average, but is throttled in \d+ % of the periods", text)
    assert (
        "Its CPU limit of 100m allows 10 ms of CPU time in each period of 100 ms, and further work has to wait" in text
    )
    assert len(agreed_incidents(world)) == incidents
    change(world, "web", resources=limit("4"))
    world.run(40)
    assert "throttled" not in why(world, "service/web")
