"""Several requests of one curl or GNU wget share a connection, and so reach one Pod of a Service."""

import pytest

from core.lib.kube.ingresses import INGRESSES
from tests.support.linux.kernel.load.cluster import create, run_pods
from tests.support.linux.network.connections import pod, sh, task_of
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

API = """ports = [80]
keepalive_requests = 20
[[responses]]
path = "/bad"
status = 404
[[responses]]
path = "/busy"
status = 503
[[responses]]
body = "$hostname "
"""
HTTPD = "hostname > /tmp/index.html; exec httpd -f -h /tmp"
NGINX = "mkdir /usr/share/nginx/html/folder; exec nginx -g 'daemon off;'"
CONNECTS = "curl -so /dev/null -w %{num_connects}"


@pytest.fixture
@played_once
def world():
    world = World(workers=1, members=1)
    run_pods(world, "api", API, replicas=3)
    for number in range(3):
        world.create("pods", pod(f"httpd-{number}", "worker-1", "busybox", HTTPD))
    world.create("pods", pod("web-0", "worker-1", "nginx", NGINX))
    world.create("pods", pod("client", "worker-1", "nicolaka/netshoot", "sleep infinity"))
    world.create("pods", pod("debian", "worker-1", "python", "sleep infinity"))
    for name, node_port in (("api", 30080), ("httpd", 30081), ("web", 30082)):
        ports = [{"port": 80, "nodePort": node_port}]
        create(world, "services", name, spec={"type": "NodePort", "selector": {"app": name}, "ports": ports})
    create(world, INGRESSES, "api", spec={"defaultBackend": {"service": {"name": "api", "port": {"number": 80}}}})
    world.run(10)
    return world


def test_the_urls_of_one_command_reach_one_pod(world):
    expected = {
        "curl -s 'api/?[1-18]'": 1,
        "curl -s -H 'Connection: close' 'api/?[1-18]'": 3,
        "curl -s 'httpd/?[1-18]'": 3,
        "curl -s '198.51.100.1/?[1-18]'": 3,
        "for i in $(seq 18); do curl -s api; done": 3,
    }
    responses = {line: sh(world, line).split() for line in expected}
    assert {line: len(set(names)) for line, names in responses.items()} == expected
    assert {len(names) for names in responses.values()} == {18}
    assert not task_of(world, "client").state.pools


def test_curl_connects_again_only_after_one_end_has_closed(world):
    expected = {
        f"{CONNECTS} 'api/?[1-22]'": "1" + "0" * 19 + "10",
        f"{CONNECTS} '{{api,httpd,api,httpd}}'": "1101",
        f"{CONNECTS} 'api/{{bad,a}}'": "10",
        f"{CONNECTS} -f 'api/{{bad,a}}'": "11",
        f"{CONNECTS} -L web/folder": "1",
        f"{CONNECTS} --retry 1 api/busy": "0",
        f"{CONNECTS} -k 'https://kubernetes/version?[1-2]'": "10",
        "curl -sv api api 2>&1 | grep -cE 'Connected to|Re-using existing http: connection with host api'": "2",
    }
    assert {line: sh(world, line) for line in expected} == expected


def test_gnu_wget_reuses_its_connection(world):
    assert len(set(sh(world, "wget -qO- $(yes api | head -18)", "debian").split())) == 1
    assert "Reusing existing connection to api:80." in sh(world, "wget -O- api api", "debian")


def test_curl_on_the_workstation_reuses_its_connection(world):
    with learner_at(world) as shell:
        names = [shell.run(f"curl -s 'worker-1:{port}/?[1-18]'").out.split() for port in (30080, 30081)]
    assert [(len(each), len(set(each))) for each in names] == [(18, 1), (18, 3)]
