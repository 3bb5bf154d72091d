"""Walks every way in which the network can fail a call. Each is explained by what stopped it, not by its outcome."""

import ast
import json
from collections.abc import Callable
from typing import NamedTuple

import pytest

from core.analysis.incidents.detection import failing
from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.references.calls import recent_failures
from core.analysis.why.calls.question import explain_call
from core.analysis.why.calls.stops.stopped_call import FACTS
from core.analysis.why.calls.stops.table import EXAMINERS
from core.kubernetes.proxy import iptables
from core.lib.kube.addons import INGRESS
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.kube.ingress_annotations import PREFIX
from core.lib.kube.ingresses import CONTROLLER_ADDRESS
from core.lib.kube.stops import Stop
from core.linux.kernel import capacity, pools
from core.linux.kernel.interfaces import TIMED_OUT, failed_connection
from core.linux.kernel.load_state import KeptConnections
from core.simulator.engine.nodes.network_servers import BuiltinServers
from core.terminal.kubectl import threads
from core.web.dashboard.application.call_path import call_document
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.quotations import is_quoted
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.machine import ROOT
from tests.support.simulator.engine.faults import fault
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db
UNKNOWN, CHANGED = "do not show why", "has changed since the call"
FUNCTIONS = """
k() { kubectl "$@"; }
ip() { k get pod $1 -o jsonpath='{.status.podIP}'; }
vip() { k get svc $1 -o jsonpath='{.spec.clusterIP}'; }
node() { k get node worker-$1 -o jsonpath='{.status.addresses[0].address}'; }
gateway() { k get gateway x -o jsonpath='{.status.addresses[0].value}'; }
"""
EXEC = "k exec client --"
CURL = f"{EXEC} curl -m2"
RUN = "k run t --rm -i --image=busybox"
SITE = f"curl -m2 -H 'Host: a.example' {CONTROLLER_ADDRESS}"
SECURE = f"curl --resolve b.example:443:{CONTROLLER_ADDRESS}"
NETWORKING, GATEWAYS = "networking.k8s.io/v1", "gateway.networking.k8s.io/v1"


def create(version: str, kind: str, name: str, **spec: object) -> str:
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | k create -f -"


def patch(target: str, **spec: object) -> str:
    return f"k patch {target} --type merge -p '{json.dumps({'spec': spec})}'"


def annotate(**values: str) -> str:
    pairs = (f"{PREFIX}{name.replace('_', '-')}={value}" for name, value in values.items())
    return f"k annotate ingress site {' '.join(pairs)}"


def manual_service(name: str, address: str, port: int, node_port: int) -> str:
    """Return the commands for a Service whose only endpoint is an address."""
    subsets = [{"addresses": [{"ip": f"'{address}'"}], "ports": [{"port": port}]}]
    endpoints = {"apiVersion": "v1", "kind": "Endpoints", "metadata": {"name": name}, "subsets": subsets}
    service = create("v1", "Service", name, type="NodePort", ports=[{"port": 80, "nodePort": node_port}])
    return f"{service}; echo '{json.dumps(endpoints)}' | k create -f -"


def certificate(name: str, host: str) -> str:
    """Return the commands for an Ingress of b.example whose certificate is for `host`."""
    return (
        f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={host} -keyout key -out crt;"
        f"k create secret tls {name} --key key --cert crt; k create ingress b --rule b.example/*=web:80,tls={name}; sleep 1"
    )


def run(world: World, line: str) -> str:
    output = on_workstation(world, f"{FUNCTIONS}\n{line}").output
    world.run(1)
    return output


@played_once
def cluster() -> World:
    """Return a cluster with a client on worker-1, and servers on worker-2."""
    world = World("demo", members=1, workers=2)
    rule = {"matches": [{"path": {"value": "/a"}}], "backendRefs": [{"name": "gone", "port": 80}]}
    published = {"name": "a", "image": "nginx:1.27", "ports": [{"containerPort": 81, "hostPort": 8081}]}
    lines = [
        "set -e; k cordon worker-2; k run client --image=nicolaka/netshoot -- sleep 1d",
        "sleep 1; k uncordon worker-2; k cordon worker-1",
        "k run web --image=nginx:1.27 --port 80 --expose; k create ingress site --rule 'a.example/*=web:80'",
        "k run private --image=busybox -- httpd -f -p 127.0.0.1:80; k run idle --image=busybox -- sleep 1d",
        create("v1", "Pod", "published", containers=[published]),
        "k apply -f /usr/share/addons/gateway-api.yaml; sleep 2",
        create(GATEWAYS, "Gateway", "x", gatewayClassName="simulated", listeners=[LISTENER]),
        create(GATEWAYS, "HTTPRoute", "x", parentRefs=[{"name": "x"}], rules=[rule]),
        "sleep 20; echo ready",
    ]
    assert run(world, "; ".join(lines)).endswith("ready\n")
    return world


LISTENER = {"name": "a", "port": 80, "protocol": "HTTP"}
DENY = create(NETWORKING, "NetworkPolicy", "deny", podSelector={}, policyTypes=["Ingress"])
DENY_EGRESS = create(NETWORKING, "NetworkPolicy", "deny", podSelector={}, policyTypes=["Egress"])
EMPTY = "k create svc clusterip empty --tcp 80"
NODE_PORT = create(
    "v1", "Service", "n", type="NodePort", selector={"run": "web"}, ports=[{"port": 80, "nodePort": 30080}]
)
HEADLESS = create(
    "v1", "Service", "h", clusterIP="None", selector={"run": "web"}, ports=[{"port": 81, "targetPort": 80}]
)
FORWARD = "kubectl port-forward web 8080:80 & sleep 2"


def fill_backlog(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(capacity, "refuses", lambda task, now, client: task.pod.name == "default/web")


def add_firewall_rule(monkeypatch: pytest.MonkeyPatch) -> None:
    """No command adds a rule, so kube-proxy's own refusal gets another comment."""
    monkeypatch.setattr(iptables, "NO_ENDPOINTS", "is blocked")


def expire_api_certificate(monkeypatch: pytest.MonkeyPatch) -> None:
    valid = BuiltinServers.certificate
    monkeypatch.setattr(BuiltinServers, "certificate", lambda *args: valid(*args)._replace(has_expired=True))


class Case(NamedTuple):
    """A typed command, and a part of its explanation. After `repair`, the explanation says `earlier` instead.

    A line that starts with `!` is a fault.
    """

    stop: str
    command: str
    expected: str
    before: tuple[str, ...] = ()
    repair: str = ""
    earlier: str = ""
    prepare: Callable[[pytest.MonkeyPatch], None] | None = None


CASES = {
    # Addresses
    "pod from the workstation": Case(
        Stop.POD_FROM_OUTSIDE,
        "curl $(ip web)",
        "Forward a local port with “kubectl port-forward pod/web 8080:80 &”, and call localhost:8080.",
    ),
    "cluster IP from the workstation": Case(
        Stop.CLUSTER_IP_FROM_OUTSIDE, "curl $(vip web)", "kubectl port-forward service/web 8080:80 &"
    ),
    "unknown address": Case(
        Stop.UNKNOWN_ADDRESS,
        f"{CURL} 10.96.7.7",
        "no Service, Pod or node had this address. Call a Service by its name",
        repair="k create svc clusterip new --clusterip 10.96.7.7 --tcp 80",
        earlier="had this address",
    ),
    "unknown address, interrupted": Case(Stop.UNKNOWN_ADDRESS, f"{EXEC} timeout 2 curl 10.96.7.7", "had this address"),
    "unknown address from the workstation": Case(Stop.UNKNOWN_ADDRESS, "curl 10.96.7.7", "use a node port"),
    "unknown address from a node": Case(
        Stop.UNKNOWN_ADDRESS,
        "ssh worker-1 curl -m1 10.96.7.7",
        "worker-1 called … Look up the current addresses with “kubectl get services,pods -o wide”.",
    ),
    "unknown address from kubectl debug": Case(
        Stop.UNKNOWN_ADDRESS, "k debug web -i --image=busybox -- wget -T1 10.96.7.7", "web called 10.96.7.7"
    ),
    "unknown endpoint": Case(
        Stop.UNKNOWN_ADDRESS,
        f"{CURL} m",
        "has an endpoint with the address 10.9.9.9 … Correct the address in the Service's EndpointSlice or Endpoints.",
        (manual_service("m", "10.9.9.9", 80, 30091),),
    ),
    "deleted pod": Case(
        Stop.UNUSED_POD_ADDRESS, f"a=$(ip web); k delete pod web --now; sleep 3; {CURL} $a", "loses its address"
    ),
    "public address": Case(Stop.NO_INTERNET, f"{CURL} 192.0.2.55", "has no internet access"),
    "public address from the workstation": Case(Stop.NO_INTERNET, "curl 192.0.2.55", "has no internet access"),
    # Services and policies
    "ping to a service": Case(Stop.SERVICE_PING, f"{EXEC} ping -c1 -W1 web", "nc -zv web 80"),
    "service port": Case(
        Stop.NO_SERVICE_RULE,
        f"{CURL} web:81",
        "Call port 80, or change",
        repair=patch("svc web", ports=[{"port": 81, "targetPort": 80}]),
        earlier="had no rule for port 81/TCP",
    ),
    "DNS port of another service": Case(Stop.NO_SERVICE_RULE, f"{EXEC} nc -z -w1 web 53", "has no port 53/TCP"),
    "lookup at another service": Case(
        Stop.NO_SERVICE_RULE, f"{EXEC} dig @$(vip web) web +tries=1 +time=1", "has no port 53/UDP"
    ),
    "target port at the cluster IP": Case(
        Stop.NO_SERVICE_RULE,
        f"{CURL} t",
        "is its targetPort",
        ("k expose pod web --name t --port 81 --target-port 80",),
    ),
    "load balancer port": Case(
        Stop.NO_SERVICE_RULE,
        "curl -m2 $(k get svc b -o jsonpath='{..ip}'):81",
        "has no port 81/TCP",
        ("k expose pod web --name b --type LoadBalancer; sleep 30",),
    ),
    "no endpoints": Case(
        Stop.NO_ENDPOINTS,
        f"{CURL} empty",
        "No Pod matches the selector",
        (EMPTY,),
        "k label pod web app=empty",
        "had no ready endpoint",
    ),
    "no endpoints in userspace mode": Case(
        Stop.NO_ENDPOINTS,
        f"{CURL} empty",
        "No Pod matches",
        ("!switch kube-proxy/worker-1 userspace", EMPTY, "sleep 5"),
    ),
    "no local endpoints": Case(
        Stop.NO_LOCAL_ENDPOINTS,
        "curl -m2 $(node 1):30080",
        "without one of its Pods",
        (NODE_PORT, patch("svc n", externalTrafficPolicy="Local")),
        patch("svc n", externalTrafficPolicy="Cluster"),
        "no ready Pod on the node worker-1",
    ),
    "firewall": Case(
        Stop.FIREWALL,
        f"{CURL} empty",
        "An iptables rule stopped the call: … is blocked",
        (EMPTY,),
        prepare=add_firewall_rule,
    ),
    "loop": Case(
        Stop.LOOP,
        f"{CURL} $(node 2):30091",
        "went in a circle",
        (manual_service("a", "$(node 1)", 30092, 30091), manual_service("b", "$(node 2)", 30091, 30092)),
    ),
    "policy": Case(
        Stop.POLICY, f"{CURL} web", "has no rule for", (DENY,), "k delete netpol deny", "default/deny dropped the call"
    ),
    "policy behind an ingress": Case(Stop.POLICY, SITE.replace("-m2", "-m20"), "has no rule for", (DENY,)),
    "policy against ping": Case(Stop.POLICY, f"{EXEC} ping -c1 -W1 $(ip web)", "never allows a ping", (DENY,)),
    "policy against a lookup": Case(
        Stop.POLICY,
        f"{EXEC} curl web",
        "blocks the DNS queries",
        (DENY_EGRESS,),
        "k delete netpol deny",
        "No DNS server responds. The NetworkPolicy default/deny dropped",
    ),
    "unknown name server": Case(
        Stop.UNKNOWN_ADDRESS, f"{EXEC} nslookup web 10.96.0.11", "DNS server has the address 10.96.0.10"
    ),
    # Ports
    "pod port": Case(
        Stop.CLOSED_PORT,
        f"{CURL} $(ip web):81",
        "which listens on 80. Call port 80 instead",
        repair="k delete pod web --now",
        earlier="no process listened on port 81",
    ),
    "no server": Case(
        Stop.CLOSED_PORT,
        f"{CURL} $(ip idle)",
        "containerPort alone opens no port",
        repair="k exec idle -- httpd -p 80",
        earlier="no process listened on port 80",
    ),
    "target port": Case(
        Stop.CLOSED_PORT,
        f"{CURL} t",
        "targetPort 81",
        ("k expose pod web --name t --port 80 --target-port 81",),
        repair="""k patch svc t -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'""",
        earlier="no process listened on port 81",
    ),
    "headless service": Case(Stop.CLOSED_PORT, f"{CURL} h:81", "A headless Service has no cluster IP", (HEADLESS,)),
    "host port": Case(
        Stop.CLOSED_PORT,
        "curl $(node 2):8081",
        "hostPort 8081 of published leads to containerPort 81 … "
        "Set containerPort to the port on which the server listens.",
    ),
    "loopback": Case(Stop.LOOPBACK_ONLY, f"{CURL} $(ip private)", "Make the server listen on 0.0.0.0"),
    "own address": Case(Stop.CLOSED_PORT, "k exec web -- curl $(ip web):81", "Call port 80 instead"),
    "own address of a loopback server": Case(
        Stop.LOOPBACK_ONLY, "k exec private -- wget $(ip private)", "Make the server listen on 0.0.0.0"
    ),
    "UDP against TCP": Case(
        Stop.OTHER_PROTOCOL,
        "echo a | k exec -i client -- nc -u -w1 $(ip web) 80",
        "used UDP for port 80 of web, whose server had that port only for TCP … "
        "Use the protocol on which the server listens.",
    ),
    "localhost in a pod": Case(Stop.CLOSED_LOCALHOST, f"{CURL} localhost", "If you mean the Service web"),
    "localhost in a deleted pod": Case(
        Stop.CLOSED_LOCALHOST, f"k uncordon worker-1; {RUN} --restart=Never -- wget localhost", "that Pod itself"
    ),
    "localhost on a node": Case(Stop.CLOSED_LOCALHOST, "ssh worker-1 curl localhost:81", "worker-1 called localhost"),
    "node port": Case(
        Stop.CLOSED_NODE_PORT,
        "curl $(node 1):30081",
        "Call port 30080 instead",
        (NODE_PORT,),
        "k create svc nodeport other --tcp 80 --node-port 30081",
        "used port 30081 of the node worker-1",
    ),
    "service port on a node": Case(
        Stop.CLOSED_NODE_PORT,
        "curl $(node 1)",
        "its type ClusterIP opens no port … set its type to NodePort, and call the node port that it gets.",
    ),
    "host port on another node": Case(Stop.CLOSED_NODE_PORT, "curl $(node 1):8081", "only on its own node, worker-2"),
    "ingress port": Case(Stop.CLOSED_BUILTIN_PORT, f"curl {CONTROLLER_ADDRESS}:8080", "listened on 80/TCP, 443/TCP"),
    "gateway port": Case(
        Stop.CLOSED_BUILTIN_PORT,
        f"{CURL} $(gateway):81",
        "add a listener to the Gateway x",
        repair=patch("gateway x", listeners=[LISTENER | {"port": 81}]),
        earlier="had no port 81/TCP",
    ),
    "full backlog": Case(Stop.BACKLOG_FULL, f"{CURL} web", "its queue was full", prepare=fill_backlog),
    "simulated hang": Case(
        Stop.NOT_ACCEPTING, f"{CURL} web", "unhealthy-after", ("k annotate pod web cluster-viz.dev/unhealthy-after=1",)
    ),
    # Faults
    "node down": Case(
        Stop.NODE_DOWN,
        f"{CURL} web",
        "worker-2 is down",
        ("!kill node/worker-2",),
        "!restart node/worker-2",
        "was down",
    ),
    "address of a stopped node": Case(Stop.NODE_DOWN, "curl -m1 $(node 2)", "which was down", ("!kill node/worker-2",)),
    "partition": Case(
        Stop.PARTITION,
        f"{CURL} web",
        "between worker-1 and worker-2 was partitioned",
        ("!partition node/worker-1 node/worker-2",),
        "!heal node/worker-1",
        "was partitioned",
    ),
    "isolation": Case(Stop.IMPAIRMENT, f"{CURL} $(ip web)", "An injected fault affects", ("!isolate pod/default/web",)),
    "slow handshake": Case(Stop.IMPAIRMENT, f"{CURL} web", "An injected fault affects", ("!delay pod/default/web 3s",)),
    "slow response": Case(
        Stop.IMPAIRMENT, f"{CURL} web", "An injected fault affects", ("!delay pod/default/web 700ms",)
    ),
    "injected 503": Case(
        Stop.IMPAIRMENT, f"{CURL} web", "An injected fault affects", ("!fail-http pod/default/web 100%",)
    ),
    "injected SERVFAIL": Case(
        Stop.IMPAIRMENT, f"{CURL} web", "An injected fault affects", ("!fail-dns pod/default/client 100%",)
    ),
    "random address": Case(
        Stop.RANDOM_ADDRESS, f"{CURL} web", "injected DNS fault", ("!randomize-dns pod/default/client 100%",)
    ),
    "paused kube-proxy": Case(
        Stop.PAUSED_DAEMON,
        "curl -m1 $(node 2):10256",
        "kube-proxy/worker-2, which was paused",
        ("!pause kube-proxy/worker-2",),
        "!resume kube-proxy/worker-2",
        "was paused",
    ),
    "API server down": Case(
        Stop.API_SERVER_DOWN,
        "ssh worker-1 curl -k -m1 https://10.96.0.1",
        "API server was not running",
        ("!kill apiserver",),
        "!restart apiserver",
        "was not running",
    ),
    # The workstation
    "no port-forward": Case(Stop.NOT_FORWARDED, "curl localhost:8080", "kubectl port-forward service/web 8080:80 &"),
    "ended port-forward": Case(
        Stop.NOT_FORWARDED, f"{FORWARD}; kill $!; sleep 1; curl localhost:8080", "no kubectl port-forward"
    ),
    "remote port of a port-forward": Case(
        Stop.NOT_FORWARDED, f"{FORWARD}; curl localhost:81", "These local ports were forwarded: 8080"
    ),
    "no proxy": Case(
        Stop.NOT_FORWARDED,
        "curl localhost:8001/api",
        "Keep that command running while you call the port: use a second terminal, or “kubectl proxy &”.",
    ),
    "forward to a closed port": Case(
        Stop.CLOSED_FORWARDED_PORT,
        "k port-forward web 8080:81 & sleep 2; curl localhost:8080",
        "kubectl port-forward pod/web 8080:80 &",
    ),
    "forward to a wrong target port": Case(
        Stop.CLOSED_FORWARDED_PORT,
        "k port-forward svc/t 8080:80 & sleep 2; curl localhost:8080",
        "The Service t has targetPort 81",
        ("k expose pod web --name t --port 80 --target-port 81",),
    ),
    "forward to a deleted pod": Case(
        Stop.FORWARDED_POD_GONE,
        f"{FORWARD}; k delete pod web; sleep 3; curl localhost:8080",
        "stays with the Pod … Start kubectl port-forward again, so that it chooses a running Pod.",
    ),
    "forward without a runtime": Case(
        Stop.KUBELET_UNREACHABLE,
        f"{FORWARD}; ssh worker-2 systemctl stop containerd; curl localhost:8080",
        "needs the kubelet and the container runtime of worker-2",
    ),
    "TLS through a forward": Case(
        Stop.FORWARDED_TLS,
        f"{FORWARD}; curl -k https://localhost:8080",
        "A real cluster does … If the server speaks plain HTTP, use http://. Otherwise, call it from a Pod.",
    ),
    "TLS to kubectl proxy": Case(
        Stop.PROXY_TLS,
        "kubectl proxy & sleep 2; curl -k https://localhost:8001/api",
        "kubectl proxy serves only plain HTTP … Use http:// in the URL.",
    ),
    "TLS through a forward on the port of an ended proxy": Case(
        Stop.FORWARDED_TLS,
        f"kubectl proxy --port 8080 & sleep 2; kill $!; sleep 1; {FORWARD}; curl -k https://localhost:8080",
        "A real cluster does",
    ),
    "TLS to docker": Case(
        Stop.DOCKER_TLS,
        "docker run -d -p 8080:80 nginx:1.27; sleep 2; curl -k https://localhost:8080",
        "does not pass to a published port. Docker itself does … If the server speaks plain HTTP, use http://.",
    ),
    "docker": Case(
        Stop.CLOSED_DOCKER_PORT,
        "docker run -d -p 8080:81 nginx:1.27; sleep 2; curl localhost:8080",
        "Docker forwarded port 8080 to port 81 of the container … REMOTE must be a port on which the server listens",
    ),
    "UDP from the workstation": Case(Stop.NOT_SIMULATED, "echo a | nc -u -w1 $(node 1) 53", "only over TCP"),
    "UDP to a pod from the workstation": Case(Stop.POD_FROM_OUTSIDE, "nc -zu $(ip web) 81", "only inside the cluster"),
    "proxy without a port name": Case(
        Stop.NO_PROXY_PORT,
        "k proxy & sleep 2; curl localhost:8001/api/v1/namespaces/default/services/empty/proxy/",
        "Add the port to the Service's name in the URL: services/empty:80/proxy/",
        (EMPTY,),
    ),
    "proxy to a missing object": Case(
        Stop.BUILTIN_RESPONSE, "k proxy & sleep 2; curl localhost:8001/api/v1/nodes/a", 'nodes "a" not found'
    ),
    # TLS
    "TLS at a plain port": Case(Stop.PLAIN_PORT, f"{CURL} https://web:80", "serves no TLS. Use http://"),
    "TLS at the ingress's plain port": Case(Stop.PLAIN_PORT, f"curl https://{CONTROLLER_ADDRESS}:80", "Use http://"),
    "HTTP at the API server": Case(Stop.TLS_PORT, f"{CURL} kubernetes:443", "Use https:// in the URL."),
    "HTTP at the ingress's TLS port": Case(Stop.TLS_PORT, f"curl {CONTROLLER_ADDRESS}:443", "Use https://"),
    "issuer": Case(Stop.UNTRUSTED_ISSUER, f"{CURL} https://kubernetes", "curl --cacert FILE"),
    "self-signed": Case(
        Stop.SELF_SIGNED, f"{certificate('c', 'b.example')}; {SECURE} https://b.example", "self-signed"
    ),
    "host name": Case(
        Stop.WRONG_HOST_NAME,
        f"{certificate('c', 'c.example')}; {SECURE} --cacert crt https://b.example",
        "valid only for c.example … "
        "Call the server by one of these names, or issue a certificate for the name you use.",
    ),
    "expired": Case(
        Stop.EXPIRED_CERTIFICATE,
        f"{CURL} https://kubernetes",
        "has expired. Issue a new certificate for the server.",
        prepare=expire_api_certificate,
    ),
    # Proxies
    "no rule": Case(
        Stop.NO_ROUTE,
        f"curl -H 'Host: b.example' {CONTROLLER_ADDRESS}",
        "Host header must match",
        repair="k create ingress b --rule 'b.example/*=web:80'",
        earlier="No rule of an Ingress or an HTTPRoute matched",
    ),
    "ingress backend": Case(
        Stop.NO_BACKEND,
        SITE,
        "Service web does not exist",
        ("k delete svc web",),
        "k expose pod web",
        "had no ready endpoint for its backend",
    ),
    "route backend": Case(Stop.NO_BACKEND, "curl $(gateway)/a", "Service gone does not exist"),
    "alias as a backend": Case(
        Stop.NO_BACKEND,
        SITE,
        "The Service web has the type ExternalName, which the simulated proxy ignores",
        ("k delete svc web; k create svc externalname web --external-name www.example.org",),
    ),
    "route at the ingress controller": Case(
        Stop.NO_ROUTE,
        f"curl {CONTROLLER_ADDRESS}/a",
        "The HTTPRoute x has the rule /a, but the request went to an ingress controller, which reads only Ingresses",
        ("k delete ingress site",),
    ),
    "Ingress at the gateway": Case(
        Stop.NO_ROUTE,
        "curl -H 'Host: a.example' $(gateway)",
        "The Ingress site has the rule a.example/, but the request went to a Gateway, which reads only HTTPRoutes",
        ("k delete httproute x",),
    ),
    "route added later": Case(
        Stop.NO_ROUTE,
        "curl $(gateway)/b",
        "No rule matches",
        repair=patch("httproute x", rules=[{"backendRefs": [{"name": "web", "port": 80}]}]),
        earlier="No rule of an Ingress or an HTTPRoute matched",
    ),
    "source range": Case(
        Stop.SOURCE_RANGE, SITE, "allowlist-source-range", (annotate(allowlist_source_range="10.0.0.0/8"),)
    ),
    "login": Case(
        Stop.LOGIN_REQUIRED,
        SITE,
        "curl -u USER:PASSWORD",
        ("k create secret generic users --from-literal auth=a:b", annotate(auth_type="basic", auth_secret="users")),
        f"k annotate ingress site {PREFIX}auth-type- {PREFIX}auth-secret-",
        "requires a login",
    ),
    "login without a secret": Case(
        Stop.INVALID_ACCESS_SETTING,
        SITE,
        "no Secret users with the key auth",
        (annotate(auth_type="basic", auth_secret="users"),),
        "k create secret generic users --from-literal auth=a:b",
        "access settings",
    ),
    "authentication service": Case(
        Stop.AUTH_SERVICE, SITE, "auth-url", (annotate(auth_url="http://web.default.svc.cluster.local/check"),)
    ),
    "body": Case(Stop.BODY_TOO_LARGE, f"{SITE} -d 0123456789", "allows 4", (annotate(proxy_body_size="4"),)),
    "malformed request": Case(Stop.MALFORMED_REQUEST, f"curl -H Host: {CONTROLLER_ADDRESS}", "malformed"),
    "unsimulated annotation": Case(
        Stop.NOT_SIMULATED, SITE, "digest authentication", (annotate(auth_type="digest", auth_secret="users"),)
    ),
    "kube-proxy's page": Case(Stop.BUILTIN_RESPONSE, f"{CURL} $(node 2):10256/a", "404 page not found"),
    # kubectl run --rm
    "shell without -c": Case(
        Stop.COMMAND_EXITED,
        f"{RUN} -t -- sh wget -O- web",
        "sh reads its first argument as a script file. To run a command, type: -- sh -c 'wget -O- web'",
    ),
    "shell without -c, no restart": Case(Stop.COMMAND_EXITED, f"{RUN} --restart=Never -- sh wget web", "can't open"),
    "exit code": Case(Stop.COMMAND_EXITED, f"{RUN} --restart=Never -- sh -c 'echo broken; exit 3'", "“broken”"),
    "kept pod": Case(Stop.COMMAND_EXITED, "k run t -i --restart=Never --image=busybox -- ls /a", "No such file"),
    "missing program": Case(
        Stop.COMMAND_NOT_STARTED, f"{RUN} --restart=Never -- curl web", "busybox has no such program"
    ),
    "quoted command": Case(
        Stop.COMMAND_NOT_STARTED,
        f"{RUN} --restart=Never -- 'wget web'",
        "The quotes make the whole command the name of one program. Leave them out, or type: -- sh -c 'wget web'",
    ),
    "missing image": Case(
        Stop.POD_NOT_STARTED,
        f"{RUN}:9.9.9 --pod-running-timeout 8s -- sh",
        "The Pod t was deleted before its container had started … busybox:9.9.9",
    ),
    # A lookup that DNS has answered needs no stop.
    "unknown name": Case("", f"{CURL} wbe", "closest match is web"),
    "name from the workstation": Case("", "curl web", "Only Pods use the cluster's DNS"),
    "public name": Case("", f"{CURL} www.example.org", "has no internet access"),
    "public name on a node": Case("", "ssh worker-1 curl www.example.org", "has no internet access"),
    "public alias": Case(
        "",
        f"{CURL} e",
        "an alias for www.example.org",
        ("k create svc externalname e --external-name www.example.org",),
    ),
    "address as an alias": Case(
        "", f"{CURL} e", "takes for a host name", ("k create svc externalname e --external-name 10.9.9.9",)
    ),
}


@pytest.fixture(autouse=True)
def keep_database_open(monkeypatch):
    """kubectl proxy would close the connection that holds the test's transaction."""
    monkeypatch.setattr(threads, "close_old_connections", lambda: None)


def play(world: World, line: str) -> str:
    if not line.startswith("!"):
        return run(world, line)
    fault(world, line[1:])
    return ""


def explanation(world: World) -> str:
    view = view_of(world)
    chain = explain_failure(view, last_failure(view))
    return " ".join([*(each.text for each in chain.clauses), chain.advice])


FIRST_OF_EACH_STOP = {case.stop: name for name, case in reversed(CASES.items())}


@pytest.mark.parametrize("name", sweep(CASES, checked=FIRST_OF_EACH_STOP.values()))
def test_a_typed_call_is_explained_by_what_stopped_it(name, monkeypatch):
    case, world = CASES[name], cluster()
    run(world, f"{CURL} web/earlier")
    if case.prepare:
        case.prepare(monkeypatch)
    for line in case.before:
        play(world, line)
    output = run(world, case.command)
    assert (failure := last_failure(view_of(world))), output
    assert failure.call.path != "/earlier", output
    text = explanation(world)
    assert failure.call.stop == case.stop, text
    assert is_quoted(text, case.expected), text
    assert UNKNOWN not in text
    assert CHANGED not in text
    assert [edge.state for edge in call_document(view_of(world)).edges].count("broken") == 1
    if case.repair:
        play(world, case.repair)
        world.run(3)
        assert case.earlier in (text := explanation(world))
        assert CHANGED in text


def test_a_kept_connection_to_a_lost_node_is_explained():
    route = pools.route_of(KeptConnections(1, address="10.244.2.2", port=80, pod_name="default/web", expires=1))
    call = failed_connection("default/client", route, TIMED_OUT)
    assert "reused an open connection to web" in explain_call(view_of(cluster()), call).clauses[0].text


def test_every_stop_has_a_sentence_an_examiner_and_a_case():
    assert set(FACTS) == set(EXAMINERS) == set(Stop)
    assert {case.stop for case in CASES.values()} == set(Stop) - {Stop.DEAD_CONNECTION} | {""}


@pytest.mark.parametrize("path", ["core/linux/network/packet.py", "core/linux/network/places.py"])
def test_no_walk_ends_without_a_stop(path):
    returned = (node.value for node in ast.walk(ast.parse((ROOT / path).read_text())) if isinstance(node, ast.Return))
    bare = [text for value in filter(None, returned) if (text := ast.unparse(value)).startswith("WalkResult.")]
    assert set(bare) <= {"WalkResult.ANSWERED"}


@pytest.mark.parametrize("cause", LOOKUPS)
def test_a_lookup_without_a_stop_has_a_reason(cause):
    clauses = explain_call(view_of(cluster()), FailedCall("default/client", cause, "web")).clauses
    assert len(clauses) == 2
    assert UNKNOWN not in clauses[-1].text


def test_a_lookup_that_the_dns_server_fails_leads_to_that_server():
    clauses = explain_call(view_of(cluster()), FailedCall("default/client", Cause.DNS_ERROR, "web")).clauses
    assert "The query reached the DNS server, so check that server's configuration and log" in clauses[-1].text


def test_the_address_of_a_missing_ingress_controller_is_named():
    world = World(members=1, workers=1, without=(INGRESS,))
    run(world, f"curl -m1 {CONTROLLER_ADDRESS}")
    assert "It is the address of the built-in ingress controller, which this cluster does not have" in explanation(
        world
    )


def test_a_name_that_exists_by_now_is_not_blamed():
    world = cluster()
    run(world, f"{CURL} later; k expose pod web --name later")
    assert is_quoted(
        explanation(world), "The lookup found no address … The name has an address now. Repeat the lookup."
    )


def test_only_a_call_of_an_earlier_release_is_unknown():
    call = FailedCall("default/client", Cause.DROPPED, "", address="10.9.9.9", port=80)
    assert UNKNOWN in explain_call(view_of(cluster()), call).clauses[-1].text


def test_an_ended_fault_is_still_named():
    world = cluster()
    fault(world, "fail-http pod/default/web 100%")
    run(world, f"{CURL} web")
    fault(world, "heal pod/default/web")
    assert "has ended since" in explanation(world)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("injected", "is_named"),
    [
        ("delay pod/default/app 5ms", False),
        ("fail-dns pod/default/app 100%", False),
        ("delay pod/default/app 700ms", True),
    ],
)
def test_a_fault_is_named_only_if_it_can_have_kept_the_response_away(injected, is_named):
    world = cluster()
    run(world, "k run app --image=busybox -- sh -c 'sleep 1d | nc -l -p 80'; sleep 5")
    fault(world, injected)
    run(world, f"{CURL} $(ip app)")
    assert ("injected fault" in (text := explanation(world))) == is_named, text
    assert ("sent no response" in text) != is_named


def test_a_denial_that_a_binding_has_ended_is_still_named():
    world = cluster()
    run(world, "k get pods --as jane; k create rolebinding b --clusterrole view --user jane")
    assert CHANGED in explanation(world)


@pytest.mark.soak
@pytest.mark.parametrize(
    "success",
    [
        "docker run -d -p 8080:80 nginx:1.27; sleep 2; curl localhost:8080",
        "k proxy & sleep 2; curl localhost:8001/api",
        "k exec web -- curl localhost",
        f"{EXEC} ping -c1 $(ip web)",
    ],
)
def test_a_later_success_ends_the_offer(success):
    world = cluster()
    run(world, f"{EXEC} ping -c1 -W1 web; sleep 6")
    assert last_failure(view_of(world))
    run(world, success)
    assert not last_failure(view_of(world))


@pytest.mark.parametrize(
    "call",
    [
        "docker run --rm busybox wget -T1 localhost",
        "docker run --rm busybox wget -T1 web",
        "docker run --rm busybox ping -c1 10.96.7.7",
        "docker run -d --name web nginx:1.27; sleep 2; docker exec web curl localhost/missing",
        "nc -l -p 9000 & sleep 1; curl -m1 localhost:9000",
        "nc -zu localhost 9000",
    ],
)
def test_a_call_that_stays_on_the_workstation_ends_the_offer(call):
    world = cluster()
    run(world, f"{CURL} wbe")
    output = run(world, call)
    assert not last_failure(view_of(world)), output


@pytest.mark.parametrize(
    "command",
    [
        "curl --no-such-option web",
        "curl http://web:port",
        "wget",
        f"{EXEC} curl http://web:port",
        f"{EXEC} nc web",
        "k exec idle -- wget --no-such-option web",
        "k exec idle -- curl web",
        "k exec idle -- sh -c 'curl web'",
        "ssh worker-1 curl",
        "docker run --rm busybox wget",
        "k debug web -i --image=busybox -- curl web",
        "k debug web -i --image=busybox -- sh wget web",
        "k run t -i --image=busybox:9.9.9 --pod-running-timeout 3s -- wget web",
    ],
)
def test_a_client_that_fails_before_its_call_ends_the_offer(command):
    world = cluster()
    run(world, f"{CURL} wbe")
    output = run(world, command)
    assert not last_failure(view_of(world)), output


@pytest.mark.parametrize(
    "command",
    [
        f"{EXEC} ls /missing",
        f"{EXEC} curl --version",
        "k run app --image=busybox -- sh -c 'while sleep 1; do wget; curl web; done'; sleep 8",
    ],
)
def test_a_command_that_is_no_failed_client_leaves_the_offer(command):
    world = cluster()
    run(world, f"{CURL} wbe; {command}")
    assert "closest match is web" in explanation(world)


def test_deleting_a_waiting_pod_by_hand_leaves_the_offer():
    world = cluster()
    run(world, "k run t -i --attach=false --image=busybox:9.9.9 -- sh; sleep 3")
    run(world, f"{CURL} wbe")
    assert "deleted" in run(world, "k delete pod t")
    assert "closest match is web" in explanation(world)


def test_an_external_kubectl_says_in_a_header_that_it_gives_up_on_its_pod():
    world = cluster()
    run(world, "k run t -i --attach=false --image=busybox:9.9.9 -- sh; sleep 3")
    delete = (
        "curl -X DELETE -A kubectl -H 'Kubectl-Command: kubectl run' localhost:8001/api/v1/namespaces/default/pods/t"
    )
    run(world, f"k proxy & sleep 2; curl localhost:8001/api; sleep 2; {delete}")
    assert "was deleted before its container had started" in explanation(world)


def test_the_calls_of_a_detached_docker_container_leave_the_offer():
    world = cluster()
    loop = "docker run -d busybox sh -c 'while sleep 1; do wget localhost; done'"
    run(world, f"{loop}; sleep 2; {CURL} wbe; sleep 5")
    assert last_failure(view_of(world))


@pytest.mark.parametrize("lookup", [f"{EXEC} nslookup 10.9.9.9", "k exec idle -- nslookup -type=srv wbe"])
def test_a_failed_lookup_of_another_type_ends_the_offer(lookup):
    world = cluster()
    assert "NXDOMAIN" in run(world, f"{CURL} web/earlier; {lookup}")
    assert not last_failure(view_of(world))


def test_an_error_for_data_that_is_not_http_replaces_an_earlier_call():
    world = cluster()
    run(world, f"{CURL} wbe; echo hello | k exec -i client -- nc -w1 web 80")
    assert "web responded to a request with HTTP 400" in explanation(world)


def test_an_error_from_localhost_replaces_an_earlier_call():
    world = cluster()
    run(world, f"{CURL} wbe; k exec web -- curl localhost/missing")
    assert "/missing" in explanation(world)


def test_a_failed_command_replaces_the_call_of_an_earlier_pod_with_its_name():
    world = cluster()
    run(world, f"{RUN} --restart=Never -- wget wbe")
    assert "closest match is web" in explanation(world)
    run(world, f"{RUN} --restart=Never -- sh wget web")
    assert "Your command failed" in (text := why(world))
    assert "sh -c 'wget web'" in text


@pytest.mark.parametrize("image", ["busybox", "curlimages/curl"])
def test_a_shell_that_the_user_leaves_is_no_failure(image):
    world = cluster()
    assert "terminated" in run(world, f"echo 'sleep 3; false' | k run t --rm -i --image={image} --restart=Never -- sh")
    assert not last_failure(view_of(world))


def test_a_secret_in_the_last_line_of_a_deleted_pod_is_masked():
    overrides = {
        "name": "t",
        "image": "busybox",
        "stdin": True,
        "stdinOnce": True,
        "envFrom": [{"secretRef": {"name": "s"}}],
    }
    overrides["args"] = ["sh", "-c", "echo wrong $P; exit 1"]
    world = cluster()
    spec = json.dumps({"spec": {"containers": [overrides]}})
    run(world, f"k create secret generic s --from-literal P=hunter2; {RUN} --restart=Never --overrides '{spec}'")
    assert "wrong •••" in explanation(world)


@pytest.mark.parametrize(
    ("host", "expected"),
    [("10.64.7.211", "no Service, Pod or node had this address"), ("localhost", "that Pod itself")],
)
def test_a_program_that_keeps_calling_a_wrong_address_is_a_problem(host, expected):
    world = cluster()
    run(world, f"k run app --image=busybox -- sh -c 'while sleep 2; do wget -T1 {host}; done'; sleep 45")
    assert "pod/default/app" in [each.subject for each in failing(view_of(world))]
    assert expected in why(world, "pod/app")


@pytest.mark.soak
@pytest.mark.parametrize(
    "command", ["ping -c1 -W1 web", "echo a | nc -u -w1 10.64.7.211 8125", "nc -z localhost 9000", "wget 192.0.2.55"]
)
def test_a_harmless_call_of_a_program_is_no_problem(command):
    world = cluster()
    run(world, f"k run app --image=busybox -- sh -c 'while sleep 2; do {command}; done'; sleep 45")
    assert any(call.client == "default/app" for call in recent_failures(view_of(world)))
    assert "pod/default/app" not in [each.subject for each in failing(view_of(world))]


@pytest.mark.parametrize("ports", ["9001-9020", "$((i+=20))-$((i+19))"])
def test_harmless_calls_do_not_crowd_out_a_failing_one(ports):
    world, script = cluster(), f"i=9000; while sleep 2; do nc -z localhost {ports}; wget wbe; done"
    run(world, f"k run app --image=nicolaka/netshoot -- sh -c '{script}'; sleep 45")
    assert "pod/default/app" in [each.subject for each in failing(view_of(world))]


def test_a_harmless_call_of_a_server_is_not_why_it_sent_no_response():
    world, script = cluster(), "while sleep 1; do ping -c1 -W1 web; done & sleep 1d | nc -l -p 80"
    run(world, f"k run app --image=busybox -- sh -c '{script}'; sleep 15; {CURL} $(ip app)")
    assert "sent no response" in (text := explanation(world))
    assert "does not respond to ping" not in text


def test_a_failing_probe_is_no_failed_call():
    world, probe = cluster(), {"exec": {"command": ["wget", "localhost"]}, "periodSeconds": 1}
    container = {"name": "a", "image": "busybox", "args": ["sleep", "1d"], "readinessProbe": probe}
    container["livenessProbe"] = {"tcpSocket": {"port": 80}, "periodSeconds": 1, "failureThreshold": 99}
    run(world, create("v1", "Pod", "a", containers=[container]) + "; sleep 15")
    assert not recent_failures(view_of(world))


def test_steady_load_records_its_stop():
    world = cluster()
    run(world, "k expose pod web --name t --port 80 --target-port 81")
    fault(world, "load service/default/t 200")
    world.run(10)
    assert {(call.stop, call.stop_detail) for call in recent_failures(view_of(world))} == {(Stop.CLOSED_PORT, "80")}


@pytest.mark.parametrize(
    ("before", "command", "value"),
    [
        ("true", "curl $(node 2):8081", 80),
        ("k expose pod web --name u --protocol UDP", f"{CURL} u", "TCP"),
    ],
)
def test_the_one_plausible_edit_is_attached(before, command, value):
    world = cluster()
    run(world, f"{before}; sleep 1; {command}")
    view = view_of(world)
    ((_, corrected),) = explain_failure(view, last_failure(view)).clauses[0].mismatch.correction.values
    assert corrected == value
