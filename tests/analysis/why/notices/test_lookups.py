"""Notices about rules, bindings, logins and variables that have no effect, and the similar cases that stay quiet."""

import pytest

from core.analysis.why.notices.table import notices_of
from tests.support.analysis.why.lookups import (
    BACKEND,
    INSTALL_GATEWAYS,
    binding,
    cluster,
    correct,
    corrections_of,
    deployment,
    env,
    ingress,
    paths,
    policy,
    registry_secret,
    role,
    route,
    staged,
)
from tests.support.analysis.why.notices import noticed
from tests.support.analysis.why.quotations import is_quoted
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db

HOST = {"host": "shop.example"}
APP = "k create sa app; " + deployment("app", "acme/operator:1", {"serviceAccountName": "app"})
NAMED = {"imagePullSecrets": [{"name": "regcred"}]}
SHOP = "k expose deploy web --name shop --port 8080 --target-port 80"
TEAM = "k create ns team; k run a -n team --image=nginx:1.27"
IN_TEAM = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "team"}}}
SETTINGS = "k create cm settings --from-literal MODE=fast"
FROM_SETTINGS = [{"configMapRef": {"name": "settings"}}]
TAINT = "k taint node worker-1 team=red:NoSchedule"
CONTROL_PLANE = "k taint node worker-1 node-role.kubernetes.io/control-plane:NoSchedule"
OLD_TOLERATION = {"tolerations": [{"key": "node-role.kubernetes.io/master", "effect": "NoSchedule"}]}


def peer(name: str) -> dict[str, object]:
    return {"podSelector": {"matchLabels": {"run": name}}}


NOTICES = {
    # the set-up, what the only notice says, and whether it has a correction
    "dash": ([ingress(HOST, paths())], "rules[0] has the host shop.example but no paths", True),
    "shadowed": (
        [SHOP, ingress(HOST | paths()), "sleep 2; k create ingress y --rule 'shop.example/*=shop:8080'"],
        "the older Ingress default/x sends it to web",
        False,
    ),
    "TLS host": ([ingress(HOST | paths(), tls=[{"hosts": ["shpo.example"]}])], "no rule has that host", True),
    "TLS without a host": ([ingress(paths(), tls=[{"hosts": ["shop.example"]}])], "no rule has that host", False),
    "no parent": ([INSTALL_GATEWAYS, route(parentRefs=[])], "has no parentRefs … Name a Gateway in parentRefs.", False),
    "no parent and no backend": ([INSTALL_GATEWAYS, route({}, parentRefs=[])], "has no parentRefs", False),
    "pull Secret elsewhere": (
        ["k create ns ci", registry_secret("ghcr.io", "-n ci"), deployment("app", "ghcr.io/acme/app:1", NAMED)],
        "Found instead: regcred in the namespace ci",
        False,
    ),
    "pull Secret's port": (
        [registry_secret("registry.acme.io"), deployment("app", "registry.acme.io:5000/app:1", NAMED)],
        "has a login for registry.acme.io, but none for registry.acme.io:5000",
        False,
    ),
    "subject's namespace": (
        [APP, "k create clusterrolebinding b --clusterrole view --serviceaccount prod:app"],
        "in the namespace prod, not for the one in default … "
        "The namespace prod has no such account yet. If the binding is meant for that one, create it. "
        "Otherwise, set the subject's namespace to default.",
        False,
    ),
    "binding of another team": (
        [APP, "k create ns prod; k create rolebinding b -n prod --clusterrole view --serviceaccount prod:app"],
        "so it applies only there … The namespace prod has no such account yet. … "
        "Otherwise, create the binding and its Role in default.",
        False,
    ),
    "subject's kind": (
        [APP, role("pods"), binding("--user app")],
        "for the User app … If the binding is meant for that ServiceAccount, give the subject",
        False,
    ),
    "role's kind": ([role("pods", kind="ClusterRole"), binding()], "A ClusterRole has that name", True),
    "group": ([role("pods deployments")], 'deployments is in the API group "apps"', True),
    "subresource": ([role("pods pods/logs")], "calls that resource “pods/log”", True),
    "scope": ([role("pods nodes namespaces")], "lists nodes, but a Role cannot grant", False),
    "policyTypes": ([policy(policyTypes=["Ingress"], egress=[{}])], "policyTypes lacks Egress", False),
    "Service's port": ([SHOP, policy(ingress=[{"ports": [{"port": 8080}]}])], "Allow port 80 instead of 8080", True),
    "split": ([TEAM, policy(ingress=[{"from": [IN_TEAM, peer("a")]}])], "remove the dash between them", True),
    "toleration": (
        [TAINT, deployment("app", "nginx", {"tolerations": [{"key": "team", "value": "red", "effect": "NoExecute"}]})],
        "does not tolerate the taint team=red:NoSchedule, so it cannot be scheduled on those nodes",
        True,
    ),
    "old taint": (
        [CONTROL_PLANE, deployment("app", "nginx", OLD_TOLERATION, "DaemonSet")],
        "node-role.kubernetes.io/master",
        True,
    ),
    "near name": (
        [deployment("db", "postgres:16", env=env(POSTGRES_PASSWORD="a", POSTGRES_DATABASE="shop"))],
        "sets POSTGRES_DATABASE, but its image reads POSTGRES_DB",
        True,
    ),
    "duplicate": (
        [deployment("app", "nginx", env=[*env(A="1"), *env(A="2")])],
        "env[1] sets it again … Remove the one that you do not want. The last entry wins, and env overrides envFrom.",
        False,
    ),
    "envFrom": (
        [SETTINGS, deployment("app", "nginx", envFrom=FROM_SETTINGS, env=env(MODE="slow"))],
        "does not get MODE from ConfigMap settings, because env[0] sets it again",
        False,
    ),
    "order": ([deployment("app", "nginx", env=env(URL="$(HOST):80", HOST="web"))], "keeps the text $(HOST)", True),
}
PROBE = {"exec": {"command": ["sh", "-c", "echo $POSTGRES_DATABASE"]}}
QUIET = {
    "routes": [
        ingress(HOST, defaultBackend=BACKEND),
        ingress({"host": "a.example"} | paths(), name="y", tls=[{"hosts": ["a.example", "www.a.example"]}]),
        ingress({"host": "a.shop.example"} | paths(), name="z", tls=[{"hosts": ["*.shop.example"]}]),
    ],
    "pull Secrets": [registry_secret("ghcr.io"), deployment("app", "nginx", NAMED)],
    "a later account": [APP, role("pods"), binding("--serviceaccount default:later")],
    "a later tenant": [APP, role("pods"), binding("--serviceaccount default:app --serviceaccount prod:app")],
    "a later role": [binding()],
    "a later API": [role("services", "serving.knative.dev"), role("pods nodes", "metrics.k8s.io", kind="ClusterRole")],
    "policies": [
        *(SHOP, TEAM, policy("deny", policyTypes=["Ingress", "Egress"])),
        policy(ingress=[{"from": [IN_TEAM, peer("client")], "ports": [{"port": 8080}, {"port": 80}]}]),
        "k create deploy later --image=nginx --replicas=0",
        policy("later", "later", ingress=[{"from": [IN_TEAM | peer("later")]}]),
    ],
    "tolerations": [
        TAINT,
        deployment("app", "nginx", {"tolerations": [{"key": "team", "value": "blue", "effect": "NoSchedule"}]}),
        CONTROL_PLANE,
        deployment("old", "nginx", OLD_TOLERATION),
    ],
    "variables": [
        SETTINGS,
        deployment("a", "nginx", envFrom=FROM_SETTINGS, env=[*env(MODE="slow", P="a"), *env(P="$(P):b")]),
        deployment("b", "nginx", envFrom=FROM_SETTINGS),
        deployment("c", "postgres:16", env=env(POSTGRES_PASSWORD="a", POSTGRES_DATABASE="a"), livenessProbe=PROBE),
        deployment("d", "mariadb:11", env=env(MYSQL_ROOT_PASSWORD="a", MYSQL_PWD="a", MYSQL_HOST="a")),
    ],
}


@pytest.mark.parametrize("name", sweep(NOTICES, checked=list(NOTICES)[::3]))
def test_a_notice_names_what_has_no_effect(name: str) -> None:
    lines, expected, has_correction = NOTICES[name]
    view = view_of(world := staged(cluster(), *lines, seconds=3))
    (notice,) = notices_of(view)
    corrections = corrections_of(notice.clause)
    assert len(corrections) == has_correction
    assert "hunter2" not in repr(notice)
    (text,) = noticed(view)
    assert is_quoted(text, expected), text
    if has_correction:
        correct(world, corrections[0])
        assert notices_of(view_of(world)) == ()


@pytest.mark.parametrize("name", QUIET)
def test_a_working_application_stays_quiet(name: str) -> None:
    assert noticed(view_of(staged(cluster(), *QUIET[name], seconds=3))) == []
