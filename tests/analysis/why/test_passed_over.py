"""An explanation names the candidate that a lookup passed over, and its correction ends the failure."""

from dataclasses import replace

import pytest

from core.analysis.incidents.explanations import explain, explain_symptom
from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause
from core.analysis.why.calls.question import explain_call
from core.analysis.why.chains import ask
from core.lib.kube.pods import is_ready
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.lookups import (
    binding,
    cluster,
    correct,
    corrections_of,
    create,
    deployment,
    env,
    gateway,
    ingress,
    paths,
    policy,
    registry_secret,
    role,
    route,
    run,
    staged,
    text_of,
)
from tests.support.analysis.why.quotations import is_quoted
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

HOST = {"host": "a.example"}
OUTSIDE = "curl -f -m2 -H 'Host: a.example' 198.51.100.1"
GATEWAY = "curl -f -m2 -H 'Host: a.example' $(k get gateway -A -o jsonpath='{..status.addresses[0].value}')"
CURL = "k exec client -- curl -f -m2"
PAGE = "k exec deploy/web -- sh -c 'cd /usr/share/nginx/html; mkdir app; echo ok >app/a'"
OLD_REWRITE = "k annotate ingress x ingress.kubernetes.io/rewrite-target=/"
TO_WEB = {"backendRefs": [{"name": "web", "port": 80}]}
SHOP = "k expose deploy web --name shop --port 8080 --target-port 80"
TEAM = "k create ns team; k run a -n team --image=nginx:1.27"
IN_TEAM = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "team"}}}
CLIENT = {"podSelector": {"matchLabels": {"run": "client"}}}
TOOL = {"command": ["sleep", "1d"]}
APP = "k create sa app; " + deployment("tool", "bitnami/kubectl", {"serviceAccountName": "app"}, **TOOL)
KUBECTL = "k exec deploy/tool -- kubectl"

CALLS = {
    # the set-up, the command, what the explanation says, and whether it has a correction
    "dash": (
        [ingress(HOST, paths())],
        OUTSIDE,
        "but no paths, so its requests get 404. The paths are in rules[1]",
        True,
    ),
    "dash before host": ([ingress(paths(), HOST)], OUTSIDE, "The paths are in rules[0]", True),
    "only a host": (
        [ingress(HOST)],
        OUTSIDE,
        "rules[0] has the host a.example but no paths … Add http.paths to the rule.",
        False,
    ),
    "host taken": (
        [ingress(HOST | paths("/shop"), paths("/app"))],
        f"{OUTSIDE}/app",
        "has this path, but the controller uses only the rules with the host a.example … "
        "Add this path to the rules for a.example.",
        False,
    ),
    "exact": ([PAGE, ingress(HOST | paths("/app", "Exact"), paths())], f"{OUTSIDE}/app/a", "Exact matches only", True),
    "star": (
        [ingress(HOST | paths("/*", "ImplementationSpecific"))],
        OUTSIDE,
        "is no wildcard … Use the path / with the type Prefix.",
        True,
    ),
    "pattern": (
        [PAGE, ingress(HOST | paths("/app/[a-z]+", "ImplementationSpecific"))],
        f"{OUTSIDE}/app/a",
        'plain text and no regular expression … Set the annotation … use-regex to "true", or set',
        True,
    ),
    "annotation": ([ingress(HOST | paths("/app")), OLD_REWRITE], f"{OUTSIDE}/app", "ignores the annotation", True),
    "canary": (
        [ingress(HOST | paths()), "k annotate ingress x nginx.ingress.kubernetes.io/canary=true"],
        OUTSIDE,
        "no main Ingress has that rule … "
        "Create a main Ingress with the same host and path, or remove the canary annotations.",
        False,
    ),
    "TLS host": (
        [ingress(HOST | paths(), tls=[{"hosts": ["b.example"]}])],
        "curl --resolve a.example:443:198.51.100.1 https://a.example",
        "tls[0] is for b.example, but no rule has that host. No entry of tls covers the rules for a.example … "
        "Use the same host in tls and in the rule.",
        False,
    ),
    "route dash": (
        [gateway(), route({"matches": [{"path": {"value": "/index.html"}}]}, TO_WEB)],
        f"{GATEWAY}/index.html",
        "rules[0] has no backendRefs, so its requests get 500. They are in rules[1] … "
        "Remove the dash before backendRefs, so that both form one rule.",
        True,
    ),
    "route without a backend": (
        [gateway(), route({"matches": [{"path": {"value": "/"}}]})],
        GATEWAY,
        "rules[0] has no backendRefs … Add backendRefs to the rule.",
        False,
    ),
    "route method": ([gateway(), route({"matches": [{"method": "POST"}]} | TO_WEB)], GATEWAY, "its method", False),
    "listener": (
        [gateway(), route(parentRefs=[{"name": "x", "sectionName": "b"}])],
        GATEWAY,
        "has only a:80 … Correct sectionName and port in parentRefs, or remove them.",
        True,
    ),
    "hostname": (
        [gateway(hostname="b.example"), route(hostnames=["a.example"])],
        GATEWAY,
        "only for b.example … Correct one of the two hostnames.",
        False,
    ),
    "gateway elsewhere": (
        ["k create ns edge", gateway("edge", allowedRoutes={"namespaces": {"from": "All"}}), route()],
        GATEWAY,
        "looks for the Gateway x in the namespace default, but it is in edge … "
        "Add namespace: edge to this entry of parentRefs. The allowedRoutes of the Gateway's listener must also admit",
        True,
    ),
    "not admitted": (
        ["k create ns edge", gateway("edge"), route(parentRefs=[{"name": "x", "namespace": "edge"}])],
        GATEWAY,
        "admits only routes from its own namespace, but the HTTPRoute x is in default … "
        "Set the listener's allowedRoutes.namespaces.from to All or Selector, or move the route.",
        False,
    ),
    "Service's port": (
        [SHOP, policy(ingress=[{"from": [CLIENT], "ports": [{"port": 8080}]}])],
        f"{CURL} shop:8080",
        "has port 8080 of the Service shop, but a policy applies to the Pod's port, which is 80",
        True,
    ),
    "other client": (
        [SHOP, policy(ingress=[{"from": [IN_TEAM], "ports": [{"port": 8080}]}])],
        f"{CURL} shop:8080",
        "This may be intended",
        False,
    ),
    "protocol": (
        ["k label pod client app=client", policy(app="client", egress=[{"ports": [{"port": 53}, {"port": 80}]}])],
        f"{CURL} -m40 web",
        "has port 53 for TCP, but the call uses UDP … Add port 53 with the protocol UDP.",
        True,
    ),
    "joined": ([TEAM, policy(ingress=[{"from": [IN_TEAM | CLIENT]}])], f"{CURL} web", "must match both", False),
    "joined on purpose": (
        [f"{TEAM} -l run=client", policy(ingress=[{"from": [IN_TEAM | CLIENT]}])],
        f"{CURL} web",
        "This may be intended",
        False,
    ),
    "other direction": (
        [policy(policyTypes=["Ingress"], egress=[{}])],
        f"{CURL} web",
        "spec.egress have no effect, because policyTypes lacks Egress … "
        "Add Egress to policyTypes, or remove these rules.",
        False,
    ),
    "left out": (
        [policy(), policy("allow", policyTypes=["Egress"], ingress=[{}], egress=[{}])],
        f"{CURL} web",
        "because of its policyTypes",
        True,
    ),
    "group": (
        [APP, role("pods deployments"), binding()],
        f"{KUBECTL} get pods,deploy",
        'has the apiGroups "", but deployments is in the API group "apps" … '
        'List deployments in a rule with apiGroups: ["apps"].',
        True,
    ),
    "version": ([APP, role("pods", "v1"), binding()], f"{KUBECTL} get pods", 'apiGroups "v1"', True),
    "singular": (
        [APP, role("pod"), binding()],
        f"{KUBECTL} get pods",
        "calls that resource “pods” … Write “pods … ” in resources.",
        True,
    ),
    "subresource": ([APP, role("pods"), binding()], f"{KUBECTL} logs client", "pods/log needs its own entry", True),
    "verb": (
        [APP, role("pods", verbs="get"), binding()],
        f"{KUBECTL} get pods",
        "rules[0] covers this resource, but its verbs (get) lack “list”",
        True,
    ),
    "tested limit": ([APP, role("pods"), binding()], f"{KUBECTL} delete pod client", "lack “delete”", False),
    "subject's kind": (
        [APP, role("pods"), binding("--user app")],
        f"{KUBECTL} get pods",
        "for the User app … Give the subject the kind ServiceAccount, the name app and the namespace default.",
        True,
    ),
    "subject's namespace": (
        [APP, role("pods"), binding("--serviceaccount prod:app")],
        f"{KUBECTL} get pods",
        "in the namespace prod, not for the one in default … "
        "If the binding is meant for this account, set the subject's namespace to default.",
        True,
    ),
    "binding elsewhere": (
        [APP, "k create ns prod; k create rolebinding b -n prod --clusterrole view --serviceaccount prod:app"],
        f"{KUBECTL} get pods",
        "is in the namespace prod, so it applies only there … "
        "Create the binding and its Role in default, or set the subject's namespace.",
        False,
    ),
    "role's kind": (
        [APP, role("pods", kind="ClusterRole"), binding()],
        f"{KUBECTL} get pods",
        "A ClusterRole has that name",
        True,
    ),
    "Role in a ClusterRoleBinding": (
        [APP, role("pods"), "k create clusterrolebinding b --clusterrole r --serviceaccount default:app"],
        f"{KUBECTL} get pods",
        "A ClusterRoleBinding needs a ClusterRole. Create one, or bind the Role with a RoleBinding.",
        False,
    ),
    "default account": (
        ["k create sa app", deployment("tool", "bitnami/kubectl", **TOOL), role("pods"), binding()],
        f"{KUBECTL} get pods",
        "but the Pod runs as default",
        True,
    ),
}


def assert_says(clauses: tuple[Clause, ...], expected: str, has_correction: bool) -> None:
    text = text_of(*clauses)
    assert is_quoted(text, expected), text
    assert "hunter2" not in repr(clauses)
    assert len(set(corrections_of(*clauses))) == has_correction


@pytest.mark.parametrize(
    "name",
    sweep(
        CALLS,
        checked=[
            "dash",
            "exact",
            "TLS host",
            "route dash",
            "gateway elsewhere",
            "Service's port",
            "joined",
            "group",
            "subject's kind",
            "role's kind",
        ],
    ),
)
def test_a_failed_call_names_what_was_passed_over(name: str) -> None:
    lines, command, expected, has_correction = CALLS[name]
    world = staged(cluster(), *lines)
    assert run(world, command).status != 0
    world.run(1)
    failure = last_failure(view := view_of(world))
    assert failure is not None
    clauses = explain_failure(view, failure).clauses
    assert_says(clauses, expected, has_correction)
    if has_correction:
        correct(world, corrections_of(*clauses)[0])
        result = run(world, f"sleep 40; {command}")
        assert result.status == 0, result.output


PASSWORDS = "k create secret generic db --from-literal root=hunter2-root --from-literal user=hunter2"
SERVER = {
    "MYSQL_ROOT_PASSWORD": "db/root",
    "MYSQL_USER": "blog",
    "MYSQL_PASSWORD": "db/user",
    "MYSQL_DATABASE": "wordpress",
}
BLOG = {"WORDPRESS_DB_HOST": "db", "WORDPRESS_DB_USER": "blog", "WORDPRESS_DB_PASSWORD": "db/user"}
LOGINS = {
    # the changes to the server's and the client's variables, the explanation, and whether it has a correction
    "no user": ({}, {"WORDPRESS_DB_USER": ""}, "db has MYSQL_USER=blog", True),
    "other database": ({"MYSQL_DATABASE": "posts"}, {}, "db has MYSQL_DATABASE=posts", True),
    "other key": ({}, {"WORDPRESS_DB_PASSWORD": "db/root"}, "takes MYSQL_PASSWORD from data.user in Secret db", True),
    "line break": ({}, {"WORDPRESS_DB_PASSWORD": "other/user"}, "ends with a line break", True),
    "client's name": (
        {},
        {"WORDPRESS_DB_USER": "", "WORDPRESS_DATABASE_USER": "blog"},
        "sets WORDPRESS_DATABASE_USER, but its image reads WORDPRESS_DB_USER",
        True,
    ),
    "server's name": ({"MYSQL_USER": "", "MYSQL_USERNAME": "blog"}, {}, "its image reads MYSQL_USER", True),
    "never created": (
        {"MYSQL_USER": "", "MYSQL_PASSWORD": ""},
        {},
        "it has created only the user root … Set MYSQL_USER and MYSQL_PASSWORD for db, "
        "which reads them only while its data directory is empty, or log in as root.",
        False,
    ),
    "no database": (
        {"MYSQL_DATABASE": ""},
        {},
        "it has created no database … "
        "Set MYSQL_DATABASE for db. The server reads it only while its data directory is empty.",
        True,
    ),
}
VISIT = f"{CURL} -m20 blog"


def with_blog(server: dict[str, str], client: dict[str, str], pod: object = None, **container: object) -> World:
    server, client = (
        {name: value for name, value in each.items() if value} for each in (SERVER | server, BLOG | client)
    )
    return staged(
        cluster(),
        f"{PASSWORDS}; echo hunter2 >user; k create secret generic other --from-file user",
        deployment("db", "mysql:8.4", pod, env=env(**server), **container),
        deployment("blog", "wordpress:6", env=env(**client)),
        "k expose deploy db --port 3306; k expose deploy blog --port 80",
        seconds=40,
    )


def login_clauses(world: World) -> tuple[Clause, ...]:
    assert run(world, VISIT).status != 0
    world.run(2)
    failure = last_failure(view := view_of(world))
    assert failure is not None
    return explain_call(view, failure.call).clauses


@pytest.mark.parametrize("name", sweep(LOGINS, checked=["other key", "line break"]))
def test_a_refused_login_names_the_near_account(name: str) -> None:
    server, client, expected, has_correction = LOGINS[name]
    clauses = login_clauses(world := with_blog(server, client))
    assert_says(clauses, expected, has_correction)
    if has_correction:
        correct(world, corrections_of(*clauses)[0])
        restart = "k rollout restart deploy/blog; " * (corrections_of(*clauses)[-1].address[0] == "secrets")
        assert run(world, f"{restart}sleep 50; {VISIT}").status == 0


def test_a_password_that_changed_after_the_initialization_is_ignored() -> None:
    volume, mount = {"name": "data", "hostPath": {"path": "/data"}}, {"name": "data", "mountPath": "/var/lib/mysql"}
    world, address = (
        with_blog({}, {}, {"volumes": [volume]}, volumeMounts=[mount]),
        "object/deployments.apps/default/db",
    )
    assert explain(view_of(world), address) is None
    patch = """k patch secret db -p '{"stringData": {"user": "hunter2-new"}}'"""
    staged(world, patch, "k rollout restart deploy db blog", seconds=50)
    expected = (
        "db ignores the current value of MYSQL_PASSWORD … Restore the earlier value of MYSQL_PASSWORD, "
        "make the change with SQL, or delete the server's volume and lose its data."
    )
    notice = explain(view_of(world), address)
    assert notice is not None
    assert_says(notice.clauses, expected, False)
    assert_says(login_clauses(world), expected, False)


def test_a_typed_login_learns_of_the_line_break_in_the_password_of_its_server() -> None:
    world = with_blog({"MYSQL_ROOT_PASSWORD": "other/user"}, {})
    assert "Access denied" in run(world, "k exec deploy/db -- mysql -h db -uroot -phunter2 -e exit; sleep 1").output
    failure = last_failure(view := view_of(world))
    assert failure is not None
    expected = "MYSQL_ROOT_PASSWORD ends with a line break … Encode the password with echo -n, and let the server"
    assert_says(explain_call(view, failure.call).clauses, expected, False)


@pytest.mark.parametrize(
    ("client", "expected"),
    [
        (
            {"WORDPRESS_DB_PASSWORD": "db/root"},
            "Use the password that the database server had when it created its data",
        ),
        ({"WORDPRESS_DB_USER": "ann"}, "the user does not exist … Use the name in the server's MYSQL_USER."),
        ({"WORDPRESS_DB_NAME": "posts"}, "the database does not exist … Use the name in the server's MYSQL_DATABASE."),
    ],
    ids=["password", "user", "database"],
)
def test_a_login_of_the_past_gets_advice_without_the_values(client: dict[str, str], expected: str) -> None:
    world = with_blog({}, client)
    run(world, f"{VISIT}; sleep 3")
    failure = last_failure(view := view_of(world))
    assert failure is not None
    assert_says(explain_call(ClusterView.at(view.cluster, world.now - 1), failure.call).clauses, expected, False)


IMAGE = "private.example.com:5000/app:1"
NAMED = {"imagePullSecrets": [{"name": "regcred"}]}
REGCRED, PRIVATE = registry_secret("private.example.com:5000"), deployment("app", IMAGE, NAMED)
CONFIG = '{"auths": {"private.example.com:5000": {"username": "ann", "password": "hunter2"}}}'
ON_ACCOUNT = """k patch sa default -p '{"imagePullSecrets": [{"name": "regcred"}]}'"""
TAINT = "k taint node worker-1 gpu=yes:NoSchedule"


def tolerating(**toleration: object) -> str:
    tolerations = [{"key": "gpu", "value": "yes", "effect": "NoSchedule"} | toleration]
    return deployment("app", "nginx:1.27", {"tolerations": tolerations})


PODS = {
    # the set-up, what the explanation says, and whether it has a correction
    "no port": (
        [registry_secret("https://private.example.com/"), PRIVATE],
        "regcred has a login for private.example.com, but none for private.example.com:5000",
        False,
    ),
    "other host": ([registry_secret("hunter2.example.com"), PRIVATE], "a login for another registry", False),
    "Docker Hub": ([registry_secret("https://index.docker.io/v1/"), PRIVATE], "a login for Docker Hub", False),
    "type": (
        [f"k create secret generic regcred --from-literal '.dockerconfigjson={CONFIG}'", PRIVATE],
        "its type is Opaque instead of kubernetes.io/dockerconfigjson",
        True,
    ),
    "content": (
        [
            "k create secret generic regcred --type kubernetes.io/dockerconfigjson --from-literal .dockerconfigjson={}",
            PRIVATE,
        ],
        "finds no login",
        False,
    ),
    "namespace": (["k create ns ci", f"{REGCRED} -n ci", PRIVATE], "but it is in the namespace ci", False),
    "unnamed": ([REGCRED, deployment("app", IMAGE)], "neither the Pod nor its ServiceAccount names it", True),
    "misnamed": ([REGCRED, PRIVATE.replace("regcred", "login")], "Name regcred in the Pod's imagePullSecrets", True),
    "late": ([REGCRED, deployment("app", IMAGE), "sleep 2", ON_ACCOUNT], "only when it is created", False),
    "other account": (
        [REGCRED, "k create sa app", ON_ACCOUNT.replace("default", "app"), deployment("app", IMAGE)],
        "Set the Pod's serviceAccountName, or add regcred to its imagePullSecrets.",
        False,
    ),
    "misspelled image": ([registry_secret("docker.io"), deployment("app", "ngnix")], "Correct the image's name", False),
    "effect": ([TAINT, tolerating(effect="NoExecute", tolerationSeconds=9)], "the effect is “NoExecute”", True),
    "value": ([TAINT, tolerating(value="")], "the value is empty and the operator is Equal", True),
    "key": (
        [TAINT, tolerating(key="GPU")],
        "the key is “GPU”, but the taint has “gpu” … Set the toleration's key to “gpu”.",
        True,
    ),
    "other key": ([TAINT, tolerating(key="spot")], "Add a toleration", False),
    "variable": (
        [deployment("app", "postgres:16", env=env(POSTGRES_PASS="a"))],
        "sets POSTGRES_PASS, but its image reads POSTGRES_PASSWORD",
        True,
    ),
    "variable of a script": (
        [deployment("app", "busybox", command=["sh", "-uc", "echo $DB_HOST; sleep 1d"], env=env(DB_HSOT="db"))],
        "Rename the variable DB_HSOT to DB_HOST.",
        True,
    ),
    "line as a program": (
        [deployment("app", "busybox", command=["date; sleep 1d"])],
        "Only a shell can run this line. Pass it to sh -c.",
        True,
    ),
    "bash": (
        [deployment("app", "busybox", command=["bash", "-c", "sleep 1d"])],
        "The image has no bash. Use sh.",
        True,
    ),
    "no shell": (
        [deployment("app", "hashicorp/http-echo", command=["bash", "-c", "sleep 1d"])],
        "The image has no shell. Run the program directly, or use an image that has one.",
        False,
    ),
    "line without a shell": (
        [deployment("app", "hashicorp/http-echo", command=["date; sleep 1d"])],
        "The image has no shell.",
        False,
    ),
    "split script": (
        [deployment("app", "busybox", command=["sh", "-c", "sleep", "1d"])],
        "The shell runs only the first item after -c. Write the whole script as one item.",
        True,
    ),
}


@pytest.mark.parametrize("name", sweep(PODS, checked=list(PODS)[::3]))
def test_a_failing_pod_names_what_was_passed_over(name: str) -> None:
    lines, expected, has_correction = PODS[name]
    world = staged(cluster(), *lines, seconds=20)
    chain = ask(view_of(world), "object/deployments.apps/default/app")
    assert chain is not None
    assert_says(chain.clauses, expected, has_correction)
    if has_correction:
        correct(world, corrections_of(*chain.clauses)[0])
        world.run(60)
        assert any(is_ready(pod) for pod in view_of(world).objects.all("pods") if pod["metadata"]["name"][:4] == "app-")


@pytest.mark.parametrize("name", ["bash", "no shell"])
def test_a_view_of_the_past_knows_whether_the_image_has_a_shell(name: str) -> None:
    lines, expected, has_correction = PODS[name]
    world = staged(cluster(), *lines, seconds=20)
    past = ClusterView.at(view_of(world).cluster, view_of(world).now - 2)
    chain = ask(past, "object/deployments.apps/default/app")
    assert past.is_past
    assert chain is not None
    assert_says(chain.clauses, expected, has_correction)


@pytest.mark.soak
@pytest.mark.parametrize("kind", ["readinessProbe", "livenessProbe"])
@pytest.mark.parametrize("owner", ["app", "agent"])
def test_a_probe_of_a_host_port_fails_only_in_the_simulator(kind: str, owner: str) -> None:
    probe = {"httpGet": {"host": "127.0.0.1", "port": 8080}, "periodSeconds": 2}
    ports = {"ports": [{"containerPort": 80, "hostPort": 8080}]}
    lines = [deployment("app", "nginx:1.27", **{kind: probe}, **(ports if owner == "app" else {}))]
    lines += [deployment("agent", "nginx:1.27", **ports)] if owner == "agent" else []
    chain = ask(view_of(staged(cluster(), *lines, seconds=40)), "object/deployments.apps/default/app")
    assert chain is not None
    assert "never succeed" not in text_of(*chain.clauses)
    expected = (
        f"This is a limit of the simulator: its nodes do not forward calls on localhost to the hostPort 8080 of {owner}"
        " … On a real cluster, the probe can succeed … To run it here, remove the probe's host"
    )
    assert_says(chain.clauses, expected, False)


@pytest.mark.parametrize("port", [{"hostPort": 8081}, {"protocol": "UDP"}, {"hostIP": "10.0.0.1"}])
def test_another_host_port_does_not_help_a_probe_of_localhost(port: dict[str, object]) -> None:
    probe = {"httpGet": {"host": "localhost", "port": 8080}}
    app = deployment("app", "nginx:1.27", readinessProbe=probe, ports=[{"containerPort": 80, "hostPort": 8080} | port])
    chain = ask(view_of(staged(cluster(), app)), "object/deployments.apps/default/app")
    assert chain is not None
    assert "can never succeed" in text_of(*chain.clauses)


@pytest.mark.parametrize("name", ["no port", "unnamed", "effect"])
def test_an_exercise_that_hides_the_cause_names_no_candidate(name: str) -> None:
    lines, expected, _ = PODS[name]
    view = replace(view_of(staged(cluster(), *lines, seconds=20)), hidden={CAUSES: "hidden"})
    chain = ask(view, "object/deployments.apps/default/app")
    assert chain is not None
    assert not any(part in text_of(*chain.clauses) for part in expected.split(" … "))
    assert not corrections_of(*chain.clauses)


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        ({"kind": "Deployment"}, "has no apiVersion, so it lacks the API group “apps” of the Deployment web"),
        ({"kind": "Deployment", "apiVersion": "extensions/v1beta1"}, "the Deployment web is in the API group “apps”"),
        ({"kind": "deployment", "apiVersion": "apps/v1"}, "is spelled Deployment"),
    ],
)
def test_an_autoscaler_passes_over_a_workload_that_exists(target: dict[str, str], expected: str) -> None:
    spec = {"scaleTargetRef": target | {"name": "web"}, "maxReplicas": 3}
    world = staged(cluster(), create("autoscaling/v2", "HorizontalPodAutoscaler", "x", spec=spec), seconds=90)
    chain = explain_symptom(view := view_of(world), "autoscaler/default/x")
    (reference,) = references_of(view, Kind.SCALE_TARGET)
    assert chain is not None
    assert_says(chain.clauses, expected, True)
    assert expected in reference.message  # the label of the link in the diagram
    assert (reference.missing, reference.found[0].address) == (None, ("deployments.apps", "default", "web"))
    assert "does not exist" not in why(world)
    correct(world, corrections_of(*chain.clauses)[0])
    assert not references_of(view_of(world), Kind.SCALE_TARGET)[0].is_problem
