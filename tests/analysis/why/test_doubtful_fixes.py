"""Each case resembles a mistake that has a fix. A healthy copy would confirm that fix, but here it would be wrong."""

import json
from typing import NamedTuple

import pytest

from core.analysis.incidents.fixes.applying import apply_fix
from core.analysis.incidents.fixes.client import find_fix_for_inline
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.simulator.faults import NothingToDo
from tests.support.analysis.incidents.manifests import claim, client, manifest, service, workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.lookups import binding, gateway, role, route, staged
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

SHOP, APP = "k create ns shop; k create ns staging", "k create sa app"
QUICK = "terminationGracePeriodSeconds: 1"
WEB = workload(), service()
POSTGRES = "image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: a}]"
MYSQL = "image: 'mysql:8', env: [{name: MYSQL_ROOT_PASSWORD, value: a}]"
PRIVATE = "image: 'python:3.12', command: [python, -m, http.server, '80', -b, 127.0.0.1]"
TLS = "type: kubernetes.io/tls, stringData: {tls.crt: a, tls.key: b}"
SECURE = "k create ingress web -n shop --rule=shop.example/*=web:80,tls=cert"
VOLUME = "accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, hostPath: {path: /v}, storageClassName: own"


class Case(NamedTuple):
    """`why --fix` reports an incident, and has `right` but not `wrong`."""

    steps: list[str | Obj]
    wrong: str
    right: str = ""


def within(namespace: str, *objects: Obj) -> list[Obj]:
    return [each | {"metadata": each["metadata"] | {"namespace": namespace}} for each in objects]


def repeats(command: str, image: str, container: str = "", pod: str = "") -> Obj:
    loop = f"command: [sh, -c, 'while sleep 4; do {command}; done']"
    return workload("app", f"image: '{image}', {loop}, {container}", f"{QUICK}, {pod}")


def asks(request: str) -> Obj:
    return repeats(f"kubectl {request}", "bitnami/kubectl", pod="serviceAccountName: app")


def stores(mount: str, container: str = "") -> Obj:
    volumes = "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]"
    return workload("web", f"volumeMounts: [{{name: d, {mount}}}], {container}", f"{QUICK}, {volumes}")


def to_web_in(namespace: str) -> str:
    return route({"backendRefs": [{"name": "web", "namespace": namespace, "port": 80}]})


DATA, MYSQL_DATA = "mountPath: /var/lib/postgresql/data", "mountPath: /var/lib/mysql"
CASES = {
    "Ingress of another environment": Case(
        [SHOP, *within("staging", *WEB), "k create ingress web -n shop --rule=shop.example/*=web:80"], "Delete Ingress"
    ),
    "Ingress whose Service was left in default": Case(
        [SHOP, *WEB, "k create ingress web -n shop --rule=shop.example/*=web:80"], "Delete Ingress"
    ),
    "private key of another namespace": Case(
        [SHOP, *within("shop", *WEB), *within("staging", manifest("Secret", "cert", TLS)), SECURE], "Create Secret"
    ),
    "role that can run commands": Case(
        [APP, role("pods pods/exec"), binding(), asks("get pods -A")], "Create ClusterRole"
    ),
    "namespace of another installation": Case(
        [SHOP, APP, f"{APP} -n shop", role("pods"), binding(), asks("get pods -n shop")], "Create Role"
    ),
    "administrator's binding for default": Case(
        [
            APP,
            "k create clusterrolebinding ci --clusterrole cluster-admin --serviceaccount default:default",
            asks("get secrets"),
        ],
        "Change ClusterRoleBinding",
    ),
    "backend in kube-system": Case(
        [*within("kube-system", *WEB), gateway(), to_web_in("kube-system")], "Create ReferenceGrant"
    ),
    "backend with a namesake beside the route": Case(
        [SHOP, *WEB, *within("shop", *WEB), gateway(), to_web_in("shop")], "Create ReferenceGrant"
    ),
    "taint that has a label's value": Case(
        [
            "k label node worker-1 disk=ssd; k taint node worker-1 maintenance=ssd:NoSchedule",
            workload(pod="nodeSelector: {disk: ssd}"),
        ],
        "Change Deployment",
    ),
    "volume of an earlier claim": Case(
        [
            manifest("PersistentVolume", "disk", f"spec: {{{VOLUME}}}"),
            claim("old", "storageClassName: own"),
            "sleep 20; k delete pvc old; sleep 5",
            """k patch pv disk -p '{"spec":{"claimRef":null}}'; sleep 200""",
            claim("data", "storageClassName: own, selector: {matchLabels: {disk: ssd}}"),
            stores("mountPath: /d"),
        ],
        "Change PersistentVolume disk",
    ),
    "database in a subdirectory": Case(
        [claim("data"), stores(f"{DATA}, subPath: pg", POSTGRES), "sleep 40", stores(DATA, POSTGRES)],
        "subPath to data",
        "subPath: pg",
    ),
    "MySQL in a subdirectory": Case(
        [claim("data"), stores(f"{MYSQL_DATA}, subPath: my", MYSQL), "sleep 40", stores(MYSQL_DATA, MYSQL)],
        "subPath to data",
        "subPath: my",
    ),
    "removed command": Case(
        [
            workload(container="image: busybox, command: [sh, -c, 'while date; do sleep 60; done']", pod=QUICK),
            "sleep 20",
            workload(container="image: busybox", pod=QUICK),
        ],
        '"infinity"',
        "while date",
    ),
    "shell with an account": Case(
        [APP, workload(container="image: ubuntu", pod="serviceAccountName: app")], '"infinity"'
    ),
    "init container without its command": Case(
        [workload(pod=f"initContainers: [{{name: wait-for-db, {POSTGRES}}}]")], "restartPolicy"
    ),
    "task in the image of another server": Case(
        [workload(container="image: 'redis:7', command: [sh, -c, 'mkdir -p /usr/share/nginx/html']")], "redis-server"
    ),
    "private server without a Service": Case(
        [workload(container=f"{PRIVATE}, readinessProbe: {{tcpSocket: {{port: 80}}}}")], "Change Deployment"
    ),
    "private server behind a sidecar": Case(
        [
            workload(
                container=PRIVATE,
                pod="initContainers: [{name: proxy, image: hashicorp/http-echo, args: [-text=a], restartPolicy: Always}]",
            ),
            service(),
        ],
        "Change Deployment",
    ),
    "password for another server": Case(
        [
            *(workload("db", MYSQL), service("db", ports="{port: 3306}")),
            repeats('mysql -h db -uroot -pb -e "select 1"', "mysql:8", "env: [{name: SMTP_PASSWORD, value: c}]"),
        ],
        "SMTP_PASSWORD",
    ),
    "password of a server in another namespace": Case(
        [
            *(SHOP, *within("shop", workload("db", MYSQL), service("db", ports="{port: 3306}"))),
            repeats('mysql -h db.shop -uroot -p$DB_PASS -e "select 1"', "mysql:8", "env: [{name: DB_PASS, value: b}]"),
        ],
        "Change Deployment",
        "Give DB_PASS the same value",
    ),
    "annotation that repeats a Secret": Case(
        [
            f"{SHOP}; k create secret generic login --from-literal a=sesame",
            """k annotate secret login kapp.k14s.io/original='{"stringData":{"a":"sesame"}}'""",
            *within("shop", workload(container="envFrom: [{secretRef: {name: login}}]")),
        ],
        "sesame",
        "Create Secret shop/login",
    ),
    "Service whose port others name": Case(
        [
            *(workload(), service(ports="{port: 8080, targetPort: 80}"), client("web")),
            workload("other", "env: [{name: BACKEND, value: 'http://web:8080'}]"),
        ],
        "Change Service",
    ),
}

# Cases of each harm: a wider permission, a copied key, another claim's data, hidden data, and a leaked Secret.
CHECKED = [
    "role that can run commands",
    "password for another server",
    "password of a server in another namespace",
    "administrator's binding for default",
    "private key of another namespace",
    "volume of an earlier claim",
    "database in a subdirectory",
    "annotation that repeats a Secret",
]


@played_once
def empty() -> World:
    world = World("demo", members=1, workers=1)
    world.run(10)
    return world


def line_of(step: str | Obj) -> str:
    return step if isinstance(step, str) else f"k apply -f - <<'END'\n{json.dumps(step)}\nEND"


@pytest.mark.parametrize("name", sweep(CASES, checked=CHECKED))
def test_a_fix_that_can_be_wrong_is_not_offered(name: str) -> None:
    case = CASES[name]
    text = why(staged(empty(), "\n".join([*map(line_of, case.steps), "true"]), seconds=70), "--fix")
    assert "Incident" in text
    assert case.wrong not in text, text
    assert case.right in text, text


def test_a_copy_is_refused_after_its_original_has_changed() -> None:
    (reader,) = within("shop", workload(container="envFrom: [{secretRef: {name: login}}]"))
    world = staged(empty(), SHOP, "k create secret generic login --from-literal a=1", f"{line_of(reader)}\nsleep 60")
    fix = find_fix_for_inline(view_of(world), "object/deployments.apps/shop/web").fix
    assert fix is not None
    staged(world, """k patch secret login -p '{"stringData":{"a":"2"}}'""", seconds=1)

    def execute(request: Request) -> Obj:
        return world.api(request.verb, request.resource, request.namespace, request.name, body=request.body)

    with pytest.raises(NothingToDo, match="default/login has changed"):
        apply_fix(fix, execute)


def test_a_database_on_a_mount_point_is_explained_with_its_log() -> None:
    world = staged(empty(), line_of(claim("data")) + "\n" + line_of(stores(DATA, POSTGRES)) + "\ntrue", seconds=70)
    text = why(world)
    assert "exists but is not empty" in text
    assert "lost+found" in text
