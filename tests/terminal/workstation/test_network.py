"""What the workstation reaches through the simulated network, and what it does not."""

import socket
import threading
from math import inf

import pytest

from core.simulator.faults import act
from core.simulator.processes.shared_state import shared
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.django_db(transaction=True)

STATUS = "curl -s -o /dev/null -w %{http_code}"
MANIFEST = """apiVersion: v1
kind: Service
metadata: {name: public}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  tls: [{hosts: [secure.example.com]}]
  rules: [{host: shop.example.com, http: $paths}, {host: secure.example.com, http: $paths}]
"""


def refuse_connection(_socket, address):
    """After any test that ran a management command, the publisher's thread tries to tell Redis of each commit."""
    if threading.current_thread().name == "publisher":
        raise ConnectionRefusedError
    pytest.fail(f"a real socket was opened to {address}")


def test_clients_reach_what_is_published_and_open_no_socket(monkeypatch):
    monkeypatch.setattr(shared(), "_retry_at", inf)  # the server would offer each typed line to its own Redis
    world = with_pods()
    with learner_at(world) as shell:
        shell.run(
            "paths='{paths: [{path: /, pathType: Prefix, backend: {service: {name: public, port: {number: 80}}}}]}'"
        )
        shell.run(f"kubectl apply -f - <<EOF\n{MANIFEST}EOF")
        world.run(30)
        balancer = world.get("services", "default", "public")["status"]["loadBalancer"]["ingress"][0]["ip"]
        cluster_ip = world.get("services", "default", "public")["spec"]["clusterIP"]
        pod_ip = world.get("pods", "default", "web")["status"]["podIP"]
        monkeypatch.setattr(socket.socket, "connect", refuse_connection)
        expected = {
            f"{STATUS} 172.18.0.2:30080": ("200", 0),
            f"{STATUS} {balancer}": ("200", 0),
            f"{STATUS} 198.51.100.1": ("404", 0),
            f"{STATUS} -H 'Host: shop.example.com' 198.51.100.1": ("200", 0),
            f"{STATUS} -k --resolve secure.example.com:443:198.51.100.1 https://secure.example.com": ("200", 0),
            f"{STATUS} https://198.51.100.1": ("000", 60),
            f"{STATUS} worker-1:30081": ("000", 7),
            f"{STATUS} -m 0.05 172.18.0.99": ("000", 28),
            "wget -qO- worker-1:30080 | grep -c '<title>'": ("1\n", 0),
            "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc worker-1 30080 | head -1": ("HTTP/1.1 200 OK\n", 0),
            "ab -n 6 -c 3 http://worker-1:30080/ | grep -cE 'Complete.* 6$|Failed.* 0$'": ("2\n", 0),
            "ab -k http://worker-1:30080/ 2>&1 | grep -c 'cluster-viz: .*keep-alive'": ("1\n", 0),
            "ab -n 51 http://worker-1:30080/ 2>&1 | grep -oE 'apr_socket.*|in a Pod'": ("in a Pod\n", 0),
            "for i in $(seq 30); do curl -s worker-1:30080; done | grep -c '<title>'": ("30\n", 0),
        }
        assert {line: shell.run(line) for line in expected} == expected
        reasons = {
            cluster_ip: "only inside",
            pod_ip: "only inside",
            "public": "names of nodes",
            "192.0.2.7": "no internet",
        }
        assert [host for host, reason in reasons.items() if reason not in shell.run(f"curl {host}").out] == []
        act(world.cluster, "kill", "apiserver", now=world.clock.now)
        assert shell.run("kubectl get pods").status == 1
        assert shell.run(f"{STATUS} worker-1:30080") == ("200", 0)


def test_a_forwarded_port_serves_every_tab_until_its_job_ends():
    with learner_at(with_pods()) as shell:
        other = shell.new_tab()
        shell.run("kubectl port-forward service/web 8080 &", until="Forwarding from")
        assert other.run(f"{STATUS} localhost:8080") == ("200", 0)
        assert other.run("kubectl port-forward pod/web 8080:80").status == 1
        shell.run("kill %1; echo killed", until="killed")
        assert other.run(f"{STATUS} localhost:8080") == ("000", 7)
