"""Mistakes between objects: what `why --fix` says, and that its commands end them. A case without a fix looks similar."""

import json
from typing import NamedTuple

import pytest

from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.manifests import claim, client, manifest, service, workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.lookups import GATEWAY_API, INSTALL_GATEWAYS, binding, role, route, run, staged
from tests.support.soak import sweep
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

PASSWORD, ENCODED = "sesame", "c2VzYW1l"
SHOP, APP = "k create ns shop", "k create sa app"
WEB = workload(), service()
REDIS = workload("store", "image: 'redis:7'")
STORE = REDIS, service("store", ports="{port: 6379}")
NO_DEFAULT = "k annotate sc standard storageclass.kubernetes.io/is-default-class-; sleep 200"
MOUNTS = workload(
    "web", "volumeMounts: [{name: d, mountPath: /d}]", "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]"
)


class Case(NamedTuple):
    """`fix` has the titles of the changes, without those that replace Pods. `call` is typed last."""

    steps: list[str | Obj]
    fix: list[str]
    phrases: tuple[str, ...] = ()
    call: str = ""


def in_shop(obj: Obj) -> Obj:
    return obj | {"metadata": obj["metadata"] | {"namespace": "shop"}}


def repeats(command: str, image: str, variables: str = "", pod: str = "") -> Obj:
    container = f"image: '{image}', command: [sh, -c, 'while sleep 4; do {command}; done'], env: [{variables}]"
    return workload("app", container, f"terminationGracePeriodSeconds: 1, {pod}")


def pings(host: str, port: int = 6379) -> Obj:
    variables = f"{{name: CACHE_HOST, value: '{host}'}}, {{name: CACHE_PORT, value: '{port}'}}"
    return repeats("redis-cli -h $CACHE_HOST -p $CACHE_PORT ping", "redis:7", variables)


def asks(request: str) -> Obj:
    return repeats(f"kubectl {request}", "bitnami/kubectl", pod="serviceAccountName: app")


def secret(**values: str) -> Obj:
    return manifest("Secret", "login") | {"stringData": values}


def stored(variable: str, key: str = "password") -> str:
    return f"{{name: {variable}, valueFrom: {{secretKeyRef: {{name: login, key: {key}}}}}}}"


def literal(variable: str, value: str = PASSWORD) -> str:
    return f"{{name: {variable}, value: '{value}'}}"


def mysql(password: str = literal("MYSQL_ROOT_PASSWORD")) -> tuple[Obj, Obj]:
    variables = f"{password}, {literal('MYSQL_DATABASE', 'wordpress')}"
    return workload("db", f"image: 'mysql:8', env: [{variables}]"), service("db", ports="{port: 3306}")


def blog(password: str, host: str = "db") -> tuple[str | Obj, ...]:
    variables = f"{literal('WORDPRESS_DB_HOST', host)}, {literal('WORDPRESS_DB_USER', 'root')}, {password}"
    visitor = "k run visitor --image=curlimages/curl --command -- sleep 1d"
    return workload("blog", f"image: 'wordpress:6', env: [{variables}]"), service("blog"), visitor


def queries(password: str) -> Obj:
    return repeats('mysql -h db -uroot -p"$DB_PASS" -e "select 1"', "mysql:8", password)


def gateway(**listener: object) -> Obj:
    spec = {"gatewayClassName": "simulated", "listeners": [{"name": "a", "port": 80, "protocol": "HTTP", **listener}]}
    return {"apiVersion": GATEWAY_API, "kind": "Gateway", "metadata": {"name": "x"}, "spec": spec}


def volume(size: str = "2Gi") -> Obj:
    spec = f"accessModes: [ReadWriteOnce], capacity: {{storage: {size}}}, hostPath: {{path: /v}}, storageClassName: own"
    return manifest("PersistentVolume", "disk", f"spec: {{{spec}}}")


VISIT = "k exec visitor -- curl -fsS -m 9 blog"
POSTGRES = workload("db", f"image: 'postgres:16', env: [{stored('POSTGRES_PASSWORD')}]")
READS = workload(container=f"env: [{stored('TOKEN')}]")
READER = "k create clusterrolebinding {} --clusterrole r --serviceaccount default:default"
SCALER = "spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}"
RESERVE = "k label node worker-1 team=db; k taint node worker-1 {}:NoSchedule"
CHANGE_SECRET, CHANGE_APP = "Change Secret default/login", "Change Deployment default/app"
RECREATE_CLAIM = "Recreate PersistentVolumeClaim default/data"
CASES = {
    "space in a Secret": Case(
        [
            secret(password=f"{PASSWORD} ", root=PASSWORD),
            *mysql(stored("MYSQL_ROOT_PASSWORD", "root")),
            *blog(stored("WORDPRESS_DB_PASSWORD")),
        ],
        [CHANGE_SECRET, "Restart Deployment default/blog"],
        ("has a space at its start or end", "the client and the server have the same value", "again with echo -n and"),
        VISIT,
    ),
    "line break for psql": Case(
        [
            *(secret(password=f"{PASSWORD}\n"), POSTGRES, service("db", ports="{port: 5432}")),
            repeats('psql -h db -U postgres -c "select 1"', "postgres:16", stored("PGPASSWORD")),
        ],
        [CHANGE_SECRET, "Restart Deployment default/app", "Restart Deployment default/db"],
        ("the value of PGPASSWORD ends with a line break", "data that is not on a volume is lost"),
    ),
    "encoded twice": Case(
        [secret(password=ENCODED), *mysql(), queries(stored("DB_PASS"))],
        [CHANGE_SECRET, "Restart Deployment default/app"],
        ("is still in base64 when the container reads it", "Use base64 only in the data of a Secret"),
    ),
    "space on the server": Case(
        [*mysql(literal("MYSQL_ROOT_PASSWORD", "open ")), queries(literal("DB_PASS", "open"))],
        ["Change Deployment default/db"],
        ("Remove the whitespace from the value", "The server reads the new value only while"),
    ),
    "spaces on both ends": Case(
        [secret(password="open\n"), *mysql(literal("MYSQL_ROOT_PASSWORD", "open ")), queries(stored("DB_PASS"))],
        [],
        ("differ only in a line break or a space", "Use exactly the same value. To encode it without"),
    ),
    "other password": Case(
        [*mysql(literal("MYSQL_ROOT_PASSWORD", "open")), queries(literal("DB_PASS", "shut"))],
        [CHANGE_APP],
        ("Give DB_PASS the same value as the server's MYSQL_ROOT_PASSWORD",),
    ),
    "other password in a Secret": Case([secret(password="shut"), *mysql(), queries(stored("DB_PASS"))], []),
    "binding elsewhere": Case(
        [SHOP, APP, role("pods"), binding(), asks("get pods -n shop")],
        ["Create Role shop/r", "Create RoleBinding shop/b"],
        ("create the RoleBinding in the namespace shop", "Its Role must be in that namespace too", "+ roleRef.name: r"),
    ),
    "binding for one namespace": Case(
        [APP, role("nodes", kind="ClusterRole"), binding().replace("--role", "--clusterrole"), asks("get nodes")],
        ["Create ClusterRoleBinding b"],
        ("grants that only in its own namespace", "use a ClusterRole and a ClusterRoleBinding"),
    ),
    "Role and binding left in default": Case(
        [SHOP, f"{APP} -n shop", role("pods"), binding(), in_shop(asks("get pods"))],
        ["Create Role shop/r", "Create RoleBinding shop/b"],
    ),
    "subject left in default": Case(
        [SHOP, f"{APP} -n shop", role("pods"), binding(), in_shop(asks("get pods -n default"))],
        ["Change RoleBinding default/b"],
    ),
    "Role left in default": Case(
        [SHOP, f"{APP} -n shop", role("pods"), binding("--serviceaccount shop:app -n shop"), in_shop(asks("get pods"))],
        ["Create Role shop/r"],
    ),
    "Secrets elsewhere": Case([SHOP, APP, role("secrets"), binding(), asks("get secrets -n shop")], []),
    "writer elsewhere": Case([SHOP, APP, role("pods", verbs="list delete"), binding(), asks("get pods -A")], []),
    "binding for default": Case(
        [APP, role("pods", kind="ClusterRole"), READER.format("b"), asks("get pods")],
        ["Change ClusterRoleBinding b"],
        ("the Pod runs as app, which has no binding", "name the ServiceAccount app in the binding's subjects"),
    ),
    "default is in use": Case([APP, role("pods", kind="ClusterRole"), READER.format("b"), asks("get pods"), REDIS], []),
    "Gateway elsewhere": Case(
        [SHOP, INSTALL_GATEWAYS, *WEB, in_shop(gateway()), route()],
        ["Change HTTPRoute default/x", "Change Gateway shop/x"],
        ("Add namespace: shop to this entry", "The allowedRoutes of the Gateway's", "values[1]: default"),
    ),
    "closed Gateway": Case(
        [SHOP, INSTALL_GATEWAYS, *WEB, in_shop(gateway(allowedRoutes={"namespaces": {"from": "Same"}})), route()], []
    ),
    "no grant": Case(
        [
            *(SHOP, INSTALL_GATEWAYS, *map(in_shop, WEB), gateway()),
            route({"backendRefs": [{"name": "web", "namespace": "shop", "port": 80}]}),
        ],
        ["Create ReferenceGrant shop/web"],
        ("but no ReferenceGrant there permits that", "create a ReferenceGrant in shop, from the kind HTTPRoute"),
    ),
    "Ingress elsewhere": Case(
        [SHOP, *map(in_shop, WEB), "k create ingress web --rule=/*=web:80"],
        ["Create Ingress shop/web", "Delete Ingress default/web"],
    ),
    "autoscaler elsewhere": Case(
        [
            *(SHOP, in_shop(workload(container="resources: {requests: {cpu: 50m}}"))),
            manifest("HorizontalPodAutoscaler", "web", SCALER),
        ],
        ["Create HorizontalPodAutoscaler shop/web", "Delete HorizontalPodAutoscaler default/web"],
    ),
    "Service elsewhere": Case(
        [SHOP, in_shop(workload()), service(), REDIS],
        ["Create Service shop/web", "Delete Service default/web"],
        ("Pods in the namespace shop do", "If the Service is for those Pods, create both"),
    ),
    "Secret elsewhere": Case([SHOP, secret(password=PASSWORD), in_shop(READS)], ["Create Secret shop/login"]),
    "Secret of another installation": Case([SHOP, secret(password=PASSWORD), READS, in_shop(READS)], []),
    "claim elsewhere": Case(
        [SHOP, claim("data"), in_shop(MOUNTS)],
        ["Create PersistentVolumeClaim shop/data", "Delete PersistentVolumeClaim default/data"],
    ),
    "no default class": Case(
        [NO_DEFAULT, claim("data"), MOUNTS],
        ["Change PersistentVolumeClaim default/data"],
        ("no StorageClass is marked as the default. The cluster has standard", "to one of these classes, or annotate"),
    ),
    "several classes": Case(
        [manifest("StorageClass", "fast", "provisioner: a.example/ssd"), NO_DEFAULT, claim("data"), MOUNTS], []
    ),
    "empty class": Case(
        [claim("data", "storageClassName: ''"), MOUNTS],
        [RECREATE_CLAIM],
        (
            "turns off dynamic provisioning",
            "recreate the claim with the name of a class",
            "no preference, use standard",
        ),
    ),
    "access mode": Case(
        [volume(), claim("data", "storageClassName: own, accessModes: [ReadWriteMany]"), MOUNTS], [RECREATE_CLAIM]
    ),
    "unit": Case([volume("2G"), claim("data", "storageClassName: own"), MOUNTS], [RECREATE_CLAIM]),
    "small volume": Case([volume("1Gi"), claim("data", "storageClassName: own"), MOUNTS], []),
    "unlabeled volume": Case(
        [volume(), claim("data", "storageClassName: own, selector: {matchLabels: {disk: ssd}}"), MOUNTS],
        ["Change PersistentVolume disk"],
    ),
    "dedicated node": Case(
        [RESERVE.format("dedicated=db"), workload(pod="nodeSelector: {team: db}")], ["Change Deployment default/web"]
    ),
    "node for others": Case([RESERVE.format("repair=disk"), workload(pod="nodeSelector: {team: db}")], []),
    "URL as a host": Case(
        [*STORE, pings("redis://store")],
        [CHANGE_APP],
        ("a host name has no scheme, port, quotes or spaces", "Write only store as the host name"),
    ),
    "two similar Services": Case(
        [REDIS, *(service(f"store-{each}", "app: store", "{port: 6379}") for each in "ab"), pings("store")],
        [],
        ("These Services have similar names: store-a, store-b", "that of the Service that you meant"),
    ),
    "the other similar Service is in use": Case(
        [
            *(REDIS, *(service(f"cache-{each}-svc", "app: store", "{port: 6379}") for each in ("main", "copy"))),
            workload("follower", f"env: [{literal('CACHE_HOST', 'cache-main-svc')}]"),
            pings("cache"),
        ],
        [],
    ),
    "default host": Case([*STORE, repeats("redis-cli ping", "redis:7")], [], ("If you mean the Service store",)),
    "default port": Case(
        [workload(), service(ports="{port: 8080, targetPort: 80}"), client("web")], ["Change Service default/web"]
    ),
    "port variable of a waiting client": Case([*STORE, pings("store", 6380)], [CHANGE_APP], ("has no port 6380/TCP",)),
    "port of a waiting server": Case(
        [*mysql(), *blog(literal("WORDPRESS_DB_PASSWORD"), "db:3307")], ["Change Deployment default/blog"], call=VISIT
    ),
}


@played_once
def empty() -> World:
    world = World("demo", members=1, workers=1)
    world.run(10)
    return world


def line_of(step: str | Obj) -> str:
    return step if isinstance(step, str) else f"k apply -f - <<'END'\n{json.dumps(step)}\nEND"


@pytest.mark.parametrize(
    "name",
    sweep(CASES, checked=["Secrets elsewhere", "URL as a host"]),
)
def test_the_commands_of_the_only_plausible_fix_end_the_mistake(name: str) -> None:
    case = CASES[name]
    world = staged(empty(), "\n".join([*map(line_of, case.steps), "true"]), seconds=70)
    if case.call:
        assert run(world, case.call).status
        world.run(1)
    text = why(world, "--fix")
    assert [each for each in case.phrases if each not in text] == [], text
    assert PASSWORD not in text
    assert ENCODED not in text
    lines = [line.strip() for line in text[text.index("\nFix for") :].splitlines()]
    changes = (line for line in lines if line.startswith(("Change ", "Create ", "Recreate ", "Delete ", "Restart ")))
    assert [line for line in changes if not line.startswith("Delete Pod")] == case.fix, text
    if case.fix:
        staged(
            world, *(line for line in lines if line.startswith(("kubectl -", "kubectl patch", "printf"))), seconds=70
        )
        staged(world, case.call or "true", seconds=1)
        assert "Incident" not in why(world)
