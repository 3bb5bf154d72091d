"""A call is explained from what the simulator recorded about it."""

import json
from contextlib import closing

import pytest

from core.analysis.incidents.detection import failing
from core.analysis.incidents.explanations import explain
from core.analysis.references.calls import failure_references, recent_failures
from core.analysis.references.table import references_of
from core.analysis.why.calls import question
from core.journal.events import FailuresCounted
from core.lib.kube.failed_calls import Cause, FailedCall
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.readers import why
from tests.support.linux.kernel.load import dns
from tests.support.linux.kernel.load.shop import set_env, shop
from tests.support.machine import ROOT
from tests.support.simulator.engine.faults import fault
from tests.support.soak import in_soak, sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db
WEB = "k create deploy web --image=nginx:1.27; k expose deploy web --port 80"
CLIENT = "k run client --image=curlimages/curl --command -- sleep 9999"
CURL = "k exec client -- curl -k -m2"
OUTSIDE = "curl -m2 -H 'Host: a.example' 198.51.100.1"
NODE = "$(k get node worker-1 -o jsonpath='{.status.addresses[0].address}')"
NODE_PORT = "k create svc nodeport web --tcp 80 --node-port 30080"
POD_IP = "$(k get pod a -o jsonpath='{.status.podIP}')"
GATEWAY = "$(k get gateway x -o jsonpath='{.status.addresses[0].value}')"
TOKEN = '-H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"'


def run(world, line):
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        return shell.run(f'k() {{ kubectl "$@"; }}; {line}')


def cluster(*lines, **options):
    world = World(members=1, workers=2, **options)
    result = run(world, "; ".join(["set -e", *lines, "sleep 8"]))
    assert result.status == 0, result.output
    return world


def create(version, kind, name, **spec):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | k create -f -"


def policy(name="x", **spec):
    return create("networking.k8s.io/v1", "NetworkPolicy", name, **{"podSelector": {}} | spec)


def stateful(service_name):
    pod = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx:1.27"}]}}
    spec = {"serviceName": service_name, "selector": {"matchLabels": {"app": "db"}}, "template": pod}
    return create("apps/v1", "StatefulSet", "db", **spec) + "; k create svc clusterip db --clusterip None --tcp 80"


def ingress(rule):
    return f"k create ingress x --rule 'a.example{rule}'"


def gateway(backend):
    version, listener = "gateway.networking.k8s.io/v1", {"name": "a", "port": 80, "protocol": "HTTP"}
    rule = {"matches": [{"path": {"value": "/a"}}], "backendRefs": [{"name": backend, "port": 80}]}
    return [
        "k apply -f /usr/share/addons/gateway-api.yaml; sleep 2",
        create(version, "Gateway", "x", gatewayClassName="simulated", listeners=[listener]),
        create(version, "HTTPRoute", "x", parentRefs=[{"name": "x"}], rules=[rule]),
    ]


def nginx(server):
    container = {"name": "a", "image": "nginx:1.27", "volumeMounts": [{"name": "a", "mountPath": "/etc/nginx/conf.d"}]}
    return [
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout key -out crt",
        f"k create cm a --from-file key --from-file crt --from-literal 'a.conf=server {{ {server} }}'",
        create("v1", "Pod", "a", containers=[container], volumes=[{"name": "a", "configMap": {"name": "a"}}]),
    ]


def loop(command, image="curlimages/curl", pause=2):
    return f"k run loop --image={image} --command -- sh -c 'while sleep {pause}; do {command}; done'"


def text_of(found):
    return " ".join(f"{each.text} {each.mismatch.advice if each.mismatch else ''}" for each in found.clauses)


def problems(world):
    return {each.subject: each.text for each in failing(view_of(world))}


DNS_RULE = {"ports": [{"port": 53, "protocol": "UDP"}]}
ELSEWHERE = [{"namespaceSelector": {"matchLabels": {"team": "b"}}}]
TYPED = {
    # the set-up, the command, and what the explanation says
    "port": ([WEB], f"{CURL} web:81", "has no port 81/TCP"),
    "target port": ([f"{WEB} --target-port 81"], f"{CURL} web", "targetPort 81"),
    "no endpoints": ([NODE_PORT], f"curl -m2 {NODE}:30080", "No Pod matches the selector"),
    "node port": ([NODE_PORT], f"curl -m2 {NODE}:8080", "Services have these node ports: 30080"),
    "balancer": (
        [f"{WEB} --type LoadBalancer; sleep 30"],
        "curl -m2 $(k get svc web -o jsonpath='{..ip}'):81",
        "has no port 81/TCP",
    ),
    "cluster IP": ([WEB], "curl -m2 $(k get svc web -o jsonpath='{.spec.clusterIP}')", "only inside the cluster"),
    "local": (
        [
            f"k cordon worker-1; k create deploy web --image=nginx:1.27; {NODE_PORT}",
            """k patch svc web -p '{"spec": {"externalTrafficPolicy": "Local"}}'""",
        ],
        f"curl -m2 {NODE}:30080",
        "a node without one of its Pods. Use a node that has a Pod",
    ),
    "forward": ([WEB], "k port-forward deploy/web 8080:81 & sleep 1; curl localhost:8080", "which listens on 80"),
    "localhost": ([WEB], f"{CURL} localhost", "localhost is that Pod itself"),
    "loopback": (["k run a --image=busybox -- httpd -f -p 127.0.0.1:80"], f"{CURL} {POD_IP}", "127.0.0.1:80"),
    "no server": (["k run a --image=busybox -- sleep 99"], f"{CURL} {POD_IP}", "a refused the connection"),
    "gone": ([WEB], "k run a --rm -i --restart=Never --image=busybox -- wget wbe", "closest match is web"),
    "404": ([WEB], f"{CURL} web/shop?token=1", "responded to /shop with HTTP 404"),
    "TLS": (
        [WEB, "k expose deploy web --name n --type NodePort --port 80"],
        f"curl -k https://{NODE}:$(k get svc n -o jsonpath='{{..nodePort}}')",
        "which serves no TLS. Use http://, or forward to a port",
    ),
    "502": ([f"{WEB} --target-port 81", ingress("/=web:80")], OUTSIDE, "targetPort 81"),
    "503": ([WEB, ingress("/=web:81")], OUTSIDE, "Service web has no port 81"),
    "empty backend": ([NODE_PORT, ingress("/=web:80")], OUTSIDE, "No Pod matches the selector"),
    "rewrite": ([WEB, ingress("/app*=web:80")], f"{OUTSIDE}/app/a", "passes the path /app/a on to web"),
    "exact": ([WEB, ingress("/app=web:80")], f"{OUTSIDE}/app/a", "a.example/app (pathType: Exact)"),
    "other rule": (
        [WEB, "k expose deploy web --name docs --port 80", ingress("/*=web:80") + " --rule a.example/docs=docs:80"],
        f"{OUTSIDE}/docs/a",
        "to web, which responds with 404. The rule a.example/docs (pathType: Exact) does not match it. "
        "Exact matches only the whole path. If the rule should also cover the paths below /docs, use Prefix",
    ),
    "host": ([WEB, ingress("/=web:80")], "curl 198.51.100.1", "Host header must match"),
    "route path": ([WEB, *gateway("web")], f"curl {GATEWAY}/b", "/a (pathType: PathPrefix) in the HTTPRoute x"),
    "route backend": ([WEB, *gateway("wbe")], f"curl {GATEWAY}/a", "Service wbe does not exist"),
    "upstream": (
        [WEB, *nginx("listen 80; location / { proxy_pass http://web:81; }")],
        f"{CURL} -m200 {POD_IP}",
        "no port 81",
    ),
    "plain HTTP": (
        nginx("listen 80 ssl; ssl_certificate conf.d/crt; ssl_certificate_key conf.d/key;"),
        f"{CURL} {POD_IP}",
        "expects TLS, and responds with HTTP 400",
    ),
    "no rule": ([], OUTSIDE, "has no rule for this request"),
    "one rule": (
        [WEB, policy(policyTypes=["Egress"], egress=[DNS_RULE | {"to": ELSEWHERE}])],
        f"{CURL} web",
        "egress[0] lists this port, but a connection must also match the “to”",
    ),
    "unused policy": (
        [WEB, policy(), policy("allow", podSelector={"matchLabels": {"app": "wbe"}}, ingress=[{}])],
        f"{CURL} web",
        "allow would allow them, but because of its podSelector",
    ),
    "API egress": ([policy(policyTypes=["Egress"], egress=[DNS_RULE])], f"{CURL} https://kubernetes", "6443/TCP"),
    "UDP policy": (
        ["k run a --image=busybox -- nc -lu -p 81", policy(ingress=[{"ports": [{"port": 81}]}])],
        f"echo a | k exec -i client -- nc -u -w1 {POD_IP} 81",
        "to a. In the NetworkPolicy x, ingress[0] has port 81 for TCP, but the call uses UDP",
    ),
    "UDP port": ([WEB], "echo a | k exec -i client -- nc -u -w1 web 80", "has no port 80/UDP"),
    "bad token": ([], f"{CURL} -H 'Authorization: Bearer a' https://kubernetes/api", "as invalid or expired"),
    "issuer": ([], "k exec client -- curl https://kubernetes", "rejects the server's certificate"),
    "TLS Secret": (
        [WEB, ingress("/=web:80,tls=gone")],
        "curl --resolve a.example:443:198.51.100.1 https://a.example",
        "Secret gone does not exist",
    ),
    "silent": (
        ["k run a --image=busybox -- sh -c 'sleep 99 | nc -l -p 80'"],
        f"{CURL} {POD_IP}",
        "but sent no response",
    ),
    "outside name": ([WEB], "curl web", "Only Pods use the cluster's DNS"),
    "outside host": ([WEB, ingress("/=web:80")], "curl a.example", "add an Ingress's host to /etc/hosts"),
    "no token": ([], f"{CURL} https://kubernetes/api/v1/pods", "The request has no token"),
    "search": ([WEB], "k exec client -- nslookup web.default", "without the search domains"),
    "dig": ([WEB, "k run a --image=nicolaka/netshoot -- sleep 99"], "k exec a -- dig web", "web.default.svc.cluster"),
    "ordinal": ([stateful("db")], f"{CURL} db-1.db", "no ready Pod of the Service db has the hostname db-1"),
    "serviceName": (
        [stateful("other")],
        "k exec client -- nslookup db-0.db.default.svc.cluster.local",
        "Set spec.serviceName in StatefulSet db to db. You may have to recreate it.",
    ),
}


@pytest.mark.parametrize(
    "name",
    sweep(
        TYPED,
        checked=["other rule", "upstream", "plain HTTP", "unused policy", "UDP policy", "dig", "serviceName"],
    ),
)
def test_one_call_is_explained(name):
    lines, command, expected = TYPED[name]
    world = cluster(*lines, CLIENT)
    output = run(world, f"{command}; sleep 1").output
    view = view_of(world)
    assert recent_failures(view, 60), output
    for call in recent_failures(view, 60):
        assert expected in text_of(question.explain_call(view, call))


@pytest.mark.parametrize("command", [f"{CURL} web/missing", f"{OUTSIDE}/missing"])
def test_one_typed_error_is_no_incident(command):
    world = cluster(WEB, ingress("/*=web:80"), CLIENT, "sleep 60")
    assert "404" in run(world, f"{command}; sleep 1").output
    assert not problems(world)


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        ("kube-proxy/worker-1", "The rules on worker-1 are not being updated"),
        ("node/worker-2", "its node worker-2 is down"),
    ],
)
def test_a_fault_on_the_path_is_named(target, expected):
    world = cluster("k cordon worker-2", CLIENT, "sleep 1; k uncordon worker-2; k cordon worker-1", WEB)
    fault(world, f"kill {target}")
    run(world, f"k expose deploy web --name new --port 80; sleep 2; {CURL} new; sleep 1")
    (call,) = recent_failures(view := view_of(world))
    assert expected in text_of(question.explain_call(view, call))


def test_a_call_of_an_unknown_pod_shows_nothing_that_could_be_secret():
    call = FailedCall("default/gone", Cause.HTTP_ERROR, "", "default/web", status=404, path="/hunter2")
    text = text_of(question.explain_call(view_of(cluster()), call))
    assert text.strip() == "The call failed, but the current objects do not show why."


def test_a_path_from_a_secret_is_masked():
    secret = "k create secret generic s --from-literal P=hunter2; k set env deploy/a --from secret/s"
    world = cluster(WEB, "k create deploy a --image=nginx:1.27", secret)
    run(world, "k exec deploy/a -- sh -c 'curl web/$P'; sleep 1")
    (call,) = recent_failures(view := view_of(world))
    assert "/••• with HTTP 404" in text_of(question.explain_call(view, call))


def test_a_service_that_selects_too_much_names_the_pod():
    world = cluster(WEB, "k run idle -l app=web --image=busybox -- sleep 9999", CLIENT)
    run(world, "k exec client -- sh -c 'for i in $(seq 20); do curl web; done'; sleep 1")
    text = text_of(explain(view_of(world), "service/default/web"))
    assert "of the Service web also matches idle, which refuses port 80" in text
    assert "narrow the selector or" in text


def test_an_ingress_without_a_controller_or_a_class():
    world, address = cluster(WEB, ingress("/=web:80"), CLIENT, "sleep 60", without=["ingress"]), "ingress/x"
    assert "has no ingress controller" in why(world, address)
    world.apply(ROOT / "tests/linux/programs/addons/ingress.yaml")
    world.run(40)
    run(world, f"{CURL} -H 'Host: a.example' edge; sleep 1")
    assert list(problems(world)) == ["object/ingresses.networking.k8s.io/default/x"]
    assert "created Ingress x" in why(world)
    (call,) = recent_failures(view := view_of(world))
    assert "Available: nginx. Set ingressClassName to the class" in text_of(question.explain_call(view, call))
    run(world, """k patch ingress x -p '{"spec": {"ingressClassName": "nginx"}}'; sleep 1""")
    assert not problems(world)


@pytest.mark.parametrize("layout", ["managed", in_soak("kubeadm")])
def test_a_denial_is_no_outage_of_the_api(layout):
    world = cluster(loop(f"curl -k {TOKEN} https://kubernetes/api/v1/services", pause=10), "sleep 45", layout=layout)
    assert list(problems(world)) == ["pod/default/loop"]


@pytest.mark.parametrize("pause", [2, in_soak(0.01)])
def test_tls_against_a_plain_port_fails(pause):
    world = cluster(f"{WEB} --port 443 --target-port 80", loop("curl -k https://web", pause=pause), "sleep 45")
    assert "100 %" in problems(world)["service/default/web"]
    assert "starts TLS, but reaches port 80" in why(world, "service/web")


def test_a_refused_login_is_one_request():
    server = "k run db --image=mysql:8.4 --env MYSQL_ROOT_PASSWORD=right --port 3306 --expose; sleep 30"
    world = cluster(server, loop("mysql -h db -pwrong -e status", "mysql:8.4"), "sleep 30")
    assert "100 %" in problems(world)["service/default/db"]


def test_a_wrong_service_name_is_a_reference_and_a_typed_name_is_shown():
    world = cluster(stateful("other"), CLIENT)
    run(world, f"{CURL} db-0.db; sleep 1")
    view = view_of(world)
    assert [each.actual for _, each in failure_references(view)] == ["db-0.db"]
    (reference,) = (each for each in references_of(view) if each.source.path == ("spec", "serviceName"))
    assert (reference.is_problem, reference.found[0].name) == (True, "db")


@pytest.mark.soak
def test_a_flood_of_queries_leads_to_ndots():
    world = dns.with_web()
    dns.run(world, f"{dns.LIMIT}cpu=100m; sleep 20")
    dns.send(world, "web.default.svc.cluster.local", 2000)
    for _ in range(3):
        world.run(20)
        text = why(world)
        assert text.count("was OOM-killed") == 1
        assert "lower ndots in dnsConfig" in text
        assert "Raise" not in text


@pytest.mark.soak
def test_a_service_that_is_not_yet_slow_shows_where_its_time_goes():
    set_env(world := shop(), "payments", BANK_DELAY="150ms")
    world.run(50)
    text = why(world, "service/orders")
    assert "Where does the time go?" in text
    assert "for each call to payments" in text
    assert not problems(world)


def test_a_stored_row_can_be_whole_or_split_or_lack_its_details():
    row = ["default/a", "refused", "default/web", "", 81, "", "", "", "", 1, False]
    event = FailuresCounted(0.0, 1.0, (FailedCall(*row, protocol="udp"),))
    (whole,) = event.to_wire()["failures"]
    assert FailuresCounted.from_wire({"start": 0.0, "end": 1.0, "failures": [whole]}) == event
    split = {"failures": [row], "failure_details": [whole[len(row) :]]}
    assert FailuresCounted.from_wire({"start": 0.0, "end": 1.0, **split}) == event
    (call,) = FailuresCounted.from_wire({"start": 0.0, "end": 1.0, "failures": [row]}).failures
    view = view_of(cluster(WEB, "k run a --image=nginx:1.27"))
    assert "has no port 81/TCP" in text_of(question.explain_call(view, call))


def test_a_server_on_loopback_is_blamed_instead_of_its_service():
    server = "k create deploy web --image=busybox -- httpd -f -p 127.0.0.1:80"
    text = why(cluster(server, "sleep 3", "k expose deploy web --port 80", "sleep 60"))
    assert "created Deployment web" in text
    assert "targetPort in Service" not in text


@pytest.mark.soak
def test_a_pod_that_names_no_account_is_the_object_to_correct():
    binding = (
        "k create sa reader; k create clusterrolebinding reader --clusterrole view --serviceaccount default:reader"
    )
    client = loop(f"curl -k {TOKEN} https://kubernetes/api/v1/pods")
    text = why(cluster(client, "sleep 1", binding, "sleep 40"))
    assert "Field: spec.serviceAccountName in Pod loop" in text
    assert "created ClusterRoleBinding" not in text


def test_a_rule_for_namespaces_is_compared_with_the_labels_that_the_namespace_has():
    client = "k create ns b; " + CLIENT.replace("k run", "k -n b run")
    world = cluster(WEB, client, policy(ingress=[{"from": ELSEWHERE}]))
    run(world, "k -n b exec client -- curl -m2 web.default; sleep 2")
    assert "The namespace b has only the labels kubernetes.io/metadata.name=b" in why(world)
