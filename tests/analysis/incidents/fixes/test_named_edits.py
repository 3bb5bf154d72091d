"""The search finds the edit that an explanation names, also if it must recreate objects."""

import re

import pytest

from core.analysis.incidents.fixes.client import find_fix_for_inline, find_fix_inline
from core.analysis.incidents.grouping import incidents
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import claim, client, manifest, service, workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.typed_calls import typed
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

MOUNT = "volumeMounts: [{name: data, mountPath: /data}]"
CLAIMED = "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"
SCALER = "spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}"
ECHO = "{name: a, image: busybox, command: ['echo done']}"
READ_ONLY = "securityContext: {readOnlyRootFilesystem: true}"
WRITER = f"{{name: a, image: busybox, command: [sh, -c, 'touch /tmp/a && sleep 1d'], {READ_ONLY}}}"
PRIVATE_IMAGE = manifest("ConfigMap", "image.wiki") | {"data": {"image.toml": 'logins = ["a:b"]'}}


def blog(account):
    server = f"{{name: MYSQL_ROOT_PASSWORD, value: sesame}}, {{name: MYSQL_DATABASE, value: wordpress}}, {account}"
    variables = "{name: WORDPRESS_DB_HOST, value: db}, {name: WORDPRESS_DB_PASSWORD, value: sesame}"
    return (
        *(workload("db", f"image: 'mysql:8', env: [{server}]"), service("db", ports="{port: 3306}")),
        *(workload("blog", f"image: 'wordpress:6', env: [{variables}]"), service("blog"), 30, client("blog")),
    )


def with_claims(storage_class, spec=""):
    template = claim("data", f"storageClassName: {storage_class}")
    return workload("db", MOUNT, kind="StatefulSet", spec=f"volumeClaimTemplates: [{template}], {spec}")


CASES = {
    "api-version": (
        [workload(container="resources: {requests: {cpu: 50m}}"), manifest("HorizontalPodAutoscaler", "web", SCALER)],
        ["Change HorizontalPodAutoscaler default/web: apps/v1"],
    ),
    "only-service": (
        [workload(), service("example-svc", "app: web"), "create ingress web --rule=/=example-service:80"],
        ["Change Ingress default/web: example-svc"],
    ),
    "headless": (
        [workload(), manifest("Service", "peers", "spec: {clusterIP: None, selector: {name: web}}")],
        ["Change Service default/peers: None web"],
    ),
    "volume-name": (
        [claim("data", "volumeName: disk"), workload("web", MOUNT, CLAIMED)],
        ["Recreate PersistentVolumeClaim default/data: None"],
    ),
    "claim-template": (
        [with_claims("standrd", "replicas: 2")],
        ["Recreate StatefulSet default/db: standard", "Delete PersistentVolumeClaim default/data-db-0: "],
    ),
    "job": (
        [manifest("Job", "a", f"spec: {{template: {{spec: {{restartPolicy: Never, containers: [{ECHO}]}}}}}}")],
        ["Recreate Job default/a: echo done"],
    ),
    "cron-job": (
        ["create cronjob a --image=busybox '--schedule=* * * * *' -- 'echo done'", 50],
        ["Change CronJob default/a: echo done", *["Recreate Job default/a-N: "] * 2],
    ),
    "bare-pod": (
        [manifest("Pod", "a", f"spec: {{containers: [{WRITER}]}}")],
        ["Recreate Pod default/a: tmp /tmp tmp {}"],
    ),
    "toleration": (
        ["taint node --all team=db:NoSchedule", workload(pod="tolerations: [{key: team, effect: NoExecute}]")],
        ["Change Deployment default/web: NoSchedule db"],
    ),
    "pull-secret": (
        [
            *(
                PRIVATE_IMAGE,
                "create secret docker-registry login --docker-server=acme.example --docker-username=a --docker-password=b",
            ),
            workload(container="image: 'acme.example/wiki:1'", pod="imagePullSecrets: [{name: regcred}]"),
        ],
        ["Change Deployment default/web: None login"],
    ),
    "user": (
        [*blog("{name: MYSQL_USER, value: wp}, {name: MYSQL_PASSWORD, value: sesame}")],
        ["Change Deployment default/blog: WORDPRESS_DB_USER wp"],
    ),
    "root": ([*blog("")], ["Change Deployment default/blog: WORDPRESS_DB_USER root"]),
    "node-name": ([workload(pod="nodeName: minikube")], ["Change Deployment default/web: None"]),
}


@played_once
def empty() -> World:
    return play(World(members=1, workers=1), 10)


def search(world):
    view = view_of(world)
    return find_fix_inline(view, incidents(view)[0])


@pytest.mark.parametrize("name", sweep(CASES, checked=["claim-template", "pull-secret"]))
def test_the_named_edit_is_the_fix(name):
    steps, expected = CASES[name]
    result = search(play(empty(), *steps, 70))
    assert result.fix, result
    lines = [f"{each.title}: {' '.join(str(new) for *_, new in each.rows)}" for each in result.fix.diff]
    assert [re.sub(r"\d{8}", "N", line) for line in lines] == expected


def test_a_missing_node_is_named_with_those_that_exist():
    text = why(play(empty(), workload(pod="nodeName: minikube"), 5))
    assert "has the nodeName minikube, but no node has that name. Found instead: worker-1" in text
    assert "remove it so that the scheduler chooses a node" in text


def test_a_pod_and_the_claim_that_names_no_volume_are_one_incident():
    text = why(play(empty(), *CASES["volume-name"][0], 30))
    assert text.count("Incident:") == 1
    assert "recreate the claim with another volumeName or without that field" in text


@pytest.mark.parametrize(("policy", "is_fixed"), [("Retain", True), ("Delete", False)])
def test_a_bound_claim_outlives_the_correction_of_its_template(policy, is_fixed):
    spec = f"replicas: 2, persistentVolumeClaimRetentionPolicy: {{whenDeleted: {policy}}}"
    result = search(play(empty(), claim("data-db-0"), with_claims("standrd", spec), 90))
    titles = [each.title for each in result.fix.diff] if result.fix else []
    assert titles == ["Recreate StatefulSet default/db", "Delete PersistentVolumeClaim default/data-db-1"] * is_fixed


POLICY = manifest("NetworkPolicy", "web", "spec: {podSelector: {}, ingress: [{ports: [{port: 9000}]}]}")
FROM_POD = "kubectl exec client -- wget -q -T 2 -O- "
TYPED = {
    "service-port": (
        [workload(), service(ports="{port: 9000, targetPort: 80}"), POLICY],
        f"{FROM_POD} web:9000",
        ["80"],
    ),
    "user": (blog("")[:-1], f"{FROM_POD} blog", ["WORDPRESS_DB_USER", "root"]),
}


@pytest.mark.parametrize("name", sweep(TYPED, checked=["service-port"]))
def test_the_edit_for_a_typed_call(name):
    steps, line, expected = TYPED[name]
    world = typed(play(empty(), "run client --image=busybox -- sleep 1d", *steps, 30), line)
    fix = find_fix_for_inline(view_of(world), "call/").fix
    assert fix
    assert [new for each in fix.diff for *_, new in each.rows] == expected
