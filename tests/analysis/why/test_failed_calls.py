"""Calls that keep failing are incidents whose explanations say what to correct. Each case has its own namespace."""

import json
from contextlib import closing

import pytest

from core.analysis.incidents.detection import failing
from core.analysis.incidents.explanations import explanation_of
from core.analysis.why.chains import ask
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.why.phrases import expected_phrases
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db
SAMPLES = []
WEB = "k create deploy web --image=nginx:1.27; k expose deploy web --port 80"
READER = "k run a --image=bitnami/kubectl --command -- sh -c 'while sleep 9; do kubectl get deploy; done'"
BINDING = "k create rolebinding b --role r --serviceaccount $NS:default"
MYSQL = "k run mysql --image=mysql:8.4 --env MYSQL_ROOT_PASSWORD=right --port 3306 --expose"
WORDPRESS = (
    "k create secret generic db --from-literal WORDPRESS_DB_PASSWORD={}; k create deploy web --image=wordpress;"
    "k set env deploy/web WORDPRESS_DB_HOST=mysql WORDPRESS_DB_USER=root; k set env deploy/web --from secret/db;"
    "k expose deploy web --port 80"
)


def visitor(url="web", options="-T 2", pause=8):
    return f"k run visitor --image=busybox -- sh -c 'while sleep {pause}; do wget -q {options} -O- http://{url}/; done'"


def create(version, kind, **spec):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": "x"}, "spec": spec}
    return f"echo '{json.dumps(manifest)}' | k create -f -"


def policy(**spec):
    return create("networking.k8s.io/v1", "NetworkPolicy", podSelector={}, **spec)


def ingress(path, users):
    return f"k create ingress x --rule $NS.example{path}=web:80 --annotation 'cluster-viz.dev/users=1 {users}'"


WAITING = {"name": "wait", "image": "busybox", "command": ["sh", "-c", "until nslookup db; do sleep 9; done"]}
CASES = {
    # namespace → the set-up, a later change, and what the explanations say
    "deleted": ([WEB, visitor()], "k delete svc web", ["Service web", "deleted"]),
    "egress": ([WEB, visitor()], policy(policyTypes=["Egress"]), ["egress/x", "UDP port 53", "intended"]),
    "typo": ([WEB, visitor("wbe")], "", ["wbe", "spec.containers[0].args", "closest match is web"]),
    "remote": ([visitor("mute")], "", ["mute.silent"]),
    "domain": ([visitor("mute.default")], "", ["mute.silent"]),
    "init": (
        [create("v1", "Pod", initContainers=[WAITING], containers=[{"name": "a", "image": "nginx"}])],
        "",
        ["no Service db"],
    ),
    "forbidden": ([READER], "", ["ServiceAccount default", "list deployments.apps", "intended"]),
    "verb": (
        [READER, BINDING, "k create role r --verb get --resource deploy"],
        "",
        ["Role r", "its verbs (get) lack “list”"],
    ),
    "role": ([READER, BINDING], "", ["Role r does not exist"]),
    "account": (
        [READER, "k create sa app; k create rolebinding b --clusterrole view --serviceaccount $NS:app"],
        "",
        ["to the ServiceAccount app, but the Pod runs as default"],
    ),
    "silent": (["k run mute --image=busybox --port 80 --expose -- sleep 9999"], "", ["targetPort 80", "no process"]),
    "loopback": (
        ["k run a --image=busybox --port 80 --expose -- httpd -f -p 127.0.0.1:80"],
        "",
        ["127.0.0.1:80", "0.0.0.0"],
    ),
    "port": ([WEB, visitor("web:8080")], "", ["no port 8080", "80/TCP"]),
    "slow": (
        [WEB, visitor(options="")],
        policy(ingress=[{"from": [{"podSelector": {"matchLabels": {"run": "guest"}}}]}]),
        ["slow/x", "run=guest", "run=visitor", "intended"],
    ),
    "quota": ([WEB, visitor()], "k create quota q --hard=memory=1Gi; sleep 1; k delete pod -l app=web", ["quota"]),
    "path": ([WEB, ingress("/app1", "/app1")], "", ["Ingress x", "/app1", "rewrite-target"]),
    "rule": ([WEB, ingress("/shop", "/store")], "", ["/store", "/shop"]),
    "backend": (["k create ingress x --rule a.example/=mute:80"], "", ["Service mute", "namespace silent"]),
    "class": ([WEB, "k create ingress x --class ngnix --rule b.example/=web:80"], "", ["ngnix", "ingressClassName"]),
    "password": ([MYSQL, WORDPRESS.format("hunter2"), visitor()], "", ["login", "WORDPRESS_DB_PASSWORD", "Secret db"]),
    "database": ([MYSQL, WORDPRESS.format("right"), visitor()], "", ["WORDPRESS_DB_NAME", "MYSQL_DATABASE"]),
    "user": (
        [MYSQL, WORDPRESS.format("right").replace("=root", "=blog"), visitor()],
        "",
        ["Set WORDPRESS_DB_USER to root"],
    ),
    "scope": (
        [READER.replace("get deploy", "get deploy -A"), BINDING, "k create role r --verb list --resource deploy"],
        "",
        ["grants that only in its own namespace", "use a ClusterRole and a ClusterRoleBinding"],
    ),
    "route": (
        [
            WEB,
            "kubectl apply -f /usr/share/addons/gateway-api.yaml; sleep 2",
            create("gateway.networking.k8s.io/v1", "HTTPRoute", parentRefs=[{"name": "public"}]),
        ],
        "",
        ["spec.parentRefs[0]", "Gateway public does not exist"],
    ),
    "gateway": (
        [
            create(
                "gateway.networking.k8s.io/v1",
                "Gateway",
                gatewayClassName="none",
                listeners=[{"name": "a", "port": 80, "protocol": "HTTP"}],
            )
        ],
        "",
        ["gatewayClassName", "simulated"],
    ),
    "udp": ([f"{WEB} --protocol UDP"], "", ["80/UDP", "protocol"]),
    "named": ([f"{WEB} --target-port http"], "", ["targetPort http", "that name"]),
    "selector": ([f"{WEB} --selector app=web,tier=front"], "", ["tier=front", "closest match"]),
    "unselected": ([WEB, create("v1", "Service", ports=[{"port": 80}])], "", ["no spec.selector"]),
    "direct": ([f"{WEB} --cluster-ip None", visitor("web:81")], "", ["port 81", "listens on 80"]),
    "alias": (
        ["k create svc externalname web --external-name web.nowhere.svc.cluster.local", visitor()],
        "",
        ["externalName web.nowhere"],
    ),
    "resolver": (
        [WEB, visitor().replace(" -- ", """ --overrides '{"spec": {"dnsPolicy": "Default"}}' -- """)],
        "",
        ["dnsPolicy: Default"],
    ),
    "job": (["k create job a --image=bitnami/kubectl -- kubectl get nodes"], "", ["list nodes at the cluster scope"]),
    "crash": (
        [WEB, "k run a --image=busybox -- wget -T 2 web-svc"],
        "",
        ["no Service web-svc", "closest match is web"],
    ),
    "outbound": (
        [WEB, visitor()],
        policy(policyTypes=["Egress"], egress=[{"ports": [{"port": 53, "protocol": "UDP"}]}]),
        ["spec.egress", "53/UDP", "80/TCP"],
    ),
    "proxy": ([WEB, ingress("/", "/")], policy(), ["proxy/x", "ingress-nginx", "intended"]),
}
HEALTHY = {
    "external": ([visitor("example.com"), WEB], ""),
    "search": ([WEB, visitor("web.search")], ""),
    "race": ([visitor(pause=3)], WEB),
    "headless": (
        ["k run a -l app=a --image=busybox -- sleep 9999; k create svc clusterip a --clusterip None --tcp 1"],
        "",
    ),
    "manual": (
        [WEB, policy(), "k run a --image=busybox -- sleep 9999"],
        "k exec a -- wget wbe; sleep 21; k exec a -- wget wbe; k exec a -- wget -T 1 web",
    ),
}


def run(world, namespace, line):
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        return shell.run(f'NS={namespace}; k() {{ kubectl -n $NS "$@"; }}; {line}')


def explanations(world):
    view = view_of(world)

    def text_of(clause):
        mismatch = getattr(clause, "mismatch", None)
        return f"{clause.text} {mismatch.advice if mismatch else ''}"

    return {each.subject: " ".join(map(text_of, explanation_of(view, each).clauses)) for each in failing(view)}


def play():
    world, cases = World(members=1, workers=2), CASES | HEALTHY
    for name, case in cases.items():
        result = run(world, name, "; ".join(["set -e; k create ns $NS", *case[0]]))
        assert result.status == 0, result.output
    world.run(10)
    for name, case in cases.items():
        run(world, name, case[1])
    return world


def samples():
    """Play the cases once, even if that fails."""
    if not SAMPLES:
        SAMPLES.append(None)
        SAMPLES[0] = sampled()
    return SAMPLES[0]


def sampled():
    world, found = play(), []
    for seconds in (1, 45, 40, 35, 40):
        world.run(seconds)
        found.append(explanations(world))
    return found


def of(namespace, sample):
    return {subject: text for subject, text in sample.items() if subject.split("/")[-2] == namespace}


@pytest.mark.parametrize("name", CASES)
def test_the_explanation_says_what_to_correct_and_does_not_flap(name):
    found = [of(name, sample) for sample in samples()[1:]]
    assert {frozenset(each) for each in found} == {frozenset(found[0])} != {frozenset()}
    for text in (text for each in found for text in each.values()):
        assert [part for part in CASES[name][2] if part not in text] == [], text
        assert "hunter2" not in text
        assert "HTTP 401" not in text


@pytest.mark.parametrize("name", HEALTHY)
def test_a_harmless_failure_is_no_problem(name):
    assert not any(of(name, sample) for sample in samples())


def test_a_budget_is_a_problem_only_while_it_blocks_a_drain():
    world = World(members=1, workers=1)
    run(world, "default", f"{WEB}; k create pdb keep --selector app=web --min-available 1; sleep 9; k cordon worker-1")
    assert not explanations(world)
    run(world, "default", "k drain worker-1 --ignore-daemonsets --timeout 20s; sleep 120")
    assert "PodDisruptionBudget keep has minAvailable: 1" in explanations(world)["node/worker-1"]
    run(world, "default", "k delete pdb keep")
    assert not explanations(world)


def test_a_problem_ends_with_its_repair_although_the_loop_is_slow():
    world = World(members=1, workers=1)
    run(world, "default", f"{visitor(pause=50)}; {READER}; sleep 110")
    assert set(explanations(world)) == {"pod/default/visitor", "pod/default/a"}
    run(world, "default", f"{WEB}; {BINDING}; k create role r --verb list --resource deploy; sleep 5")
    assert not explanations(world)


@pytest.mark.soak
def test_the_wording_of_failed_calls():
    world = play()
    world.run(46)
    run(world, "default", f"{WEB}; k create svc clusterip db --clusterip None --tcp 80")
    for name, host in (("db-0", "web.default.svc.other"), ("b", "db"), ("c", "db-0.db")):
        run(world, "default", visitor(host).replace("visitor", name))
    run(world, "external", "k scale deploy web --replicas 0")
    world.run(50)
    assert explanations(world)
    assert ask(view_of(world), "pod/password/" + world.all("pods", "password")[-1]["metadata"]["name"])


__all__ = ["expected_phrases"]  # a fixture
PHRASES = {
    "test_the_wording_of_failed_calls": [
        "Set the listed requests and limits, or add a LimitRange that",
        "which the Service has, or else change the Service's port",
        "connects directly to port",
        "Why does the login fail?",
        ", because the password is wrong",
        "the same value as the server's MYSQL_ROOT_PASSWORD",
        "does not set MYSQL_DATABASE, so it has created no database",
        ", so it uses the default",
        ": the Pod's subdomain (a StatefulSet's serviceName) is “",
        "Use the full name of an existing Service: NAME.NAMESPACE.svc.cluster.local.",
        ", which has DNS records only for ready Pods",
        "To resolve the names of Services, set dnsPolicy to",
        "Why are its API requests denied?",
        "This may be intended. If it is not, bind a role",
        "No binding gives it a role",
        "Create that role, or recreate the binding with the right roleRef.",
        "grants that to",
        "has no spec.selector, so it selects no Pods",
        "Add a selector with the Pods' labels, or create an EndpointSlice",
        "to at least one replica.",
        "Why do requests get status 404?",
        "has requests that match no rule",
        ". The closest is",
        "Correct the rule's host, path or pathType, or the client's URL.",
        "to a path that the server has, or change the rule's",
        "Correct the name, or create",
        "drops the connections from",
        ", but not",
        "has no rule for",
        "Make the server listen on 0.0.0.0.",
        "Provide what the init container waits for, or correct its command",
    ]
}
