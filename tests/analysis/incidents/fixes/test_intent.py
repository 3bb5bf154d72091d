"""A fix changes only the fields that it needs, and keeps what the user meant."""

import pytest

from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.grouping import incidents
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import claim, client, service, workload
from tests.support.linux.kernel.load.shop import fault
from tests.support.machine import ROOT
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

EXTRAS = "env: [{name: COLOR, value: blue}], resources: {limits: {memory: 200Mi}}"
TERM = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}"
APART = f"affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{TERM}]}}}}"
READS_KEY = "{name: A, valueFrom: {secretKeyRef: {name: login, key: password}}}"
LOGIN = "create secret generic login --from-literal=password=sesame"
HEADLESS = "create service clusterip db --clusterip=None --tcp=80"
PROBE = "readinessProbe: {tcpSocket: {port: 80}}"
LOOKUP = "run a --image=busybox -- sh -c 'while sleep 5; do nslookup {}.default.svc.cluster.local; done'"
MOUNT = "volumeMounts: [{name: v, mountPath: /data}]"
VOLUME = "spec.template.spec.volumes[v]"

CORRECTIONS = {
    "typo": ([workload(container=f"image: 'ngnix:1.28', {EXTRAS}", spec="replicas: 3")], {"image": "nginx:1.28"}),
    "unit": (["set resources deploy/web --limits=memory=300m,cpu=1"], {"resources.limits.memory": "300Mi"}),
    "kind": (
        [LOGIN, workload(container="envFrom: [{configMapRef: {name: login}}]")],
        {"envFrom[0].configMapRef.name": None, "envFrom[0].secretRef.name": "login"},
    ),
    "service-name": (
        [workload("db", kind="StatefulSet", spec="serviceName: other"), HEADLESS, client("db-0.db")],
        {"spec.serviceName": "db"},
    ),
    "lookup-of-pod": (
        [workload("db", kind="StatefulSet", spec="serviceName: other"), HEADLESS, LOOKUP.format("db-0.db")],
        {"spec.serviceName": "db"},
    ),
    "secret-volume": (
        [LOGIN, workload(container=MOUNT, pod="volumes: [{name: v, configMap: {name: login}}]")],
        {f"{VOLUME}.configMap.name": None, f"{VOLUME}.configMap.defaultMode": None}
        | {f"{VOLUME}.secret.secretName": "login", f"{VOLUME}.secret.defaultMode": "420"},
    ),
    "projected-volume": (
        [
            "create configmap site",
            workload(container=MOUNT, pod="volumes: [{name: v, projected: {sources: [{secret: {name: site}}]}}]"),
        ],
        {f"{VOLUME}.projected.sources[0].secret.name": None, f"{VOLUME}.projected.sources[0].configMap.name": "site"},
    ),
    "exclusive-volume": (
        [
            claim("data", "accessModes: [ReadWriteOncePod]"),
            workload("db", MOUNT, "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"),
            *(60, "set image deploy/db main=nginx:1.28"),
        ],
        {"spec.strategy.rollingUpdate.maxUnavailable": "1", "spec.strategy.rollingUpdate.maxSurge": "0"},
    ),
    "new-port": (
        [
            *(workload("db", PROBE), 60),
            workload("db", "image: 'redis:7', readinessProbe: {tcpSocket: {port: 6380}}"),
        ],
        {"readinessProbe.tcpSocket.port": "6379"},
    ),
    "anti-affinity": (
        [workload("db", pod=APART, spec="replicas: 2"), 60, "set image deploy/db main=nginx:1.28"],
        {"spec.strategy.rollingUpdate.maxUnavailable": "1"},
    ),
    "quota": (
        ["scale deploy web --replicas=2", "create quota q --hard=pods=2", 60, "set image deploy/web main=nginx:1.28"],
        {"spec.strategy.rollingUpdate.maxUnavailable": "1"},
    ),
}
ROLLBACKS = {
    "version": ([workload(container=f"image: 'nginx:1.277', {EXTRAS}", spec="replicas: 3")], {"image": "nginx:1.27"}),
    "secret": (
        [
            *(LOGIN, workload(container=f"env: [{READS_KEY}]"), 60),
            """patch secret login -p '{"data":{"password":null,"other":"eA=="}}'""",
            "rollout restart deploy/web",
        ],
        {"data.password": "•••"},
    ),
    "right-probe": (
        [workload(container=f"command: [sleep, '999'], {PROBE}, {EXTRAS}"), 60],
        {"command[0]": None, "command[1]": None},
    ),
    "known-request": (
        ["set resources deploy/web --requests=memory=1Gi", 60, "set resources deploy/web --requests=memory=64Gi,cpu=1"],
        {"resources.requests.memory": "1Gi"},
    ),
}


@played_once
def running() -> World:
    return play(World("demo", members=1, workers=2), workload(), service(), 60)


def fix_in(world):
    view = view_of(world)
    result = find_fix_inline(view, incidents(view)[0])
    assert result.fix, result
    return result.fix


def new_values(fix):
    return {path.rpartition("[main].")[2]: new for each in fix.diff for path, _, new in each.rows}


@pytest.mark.parametrize("name", sweep(CORRECTIONS | ROLLBACKS, checked=["unit", "exclusive-volume", "secret"]))
def test_only_the_needed_fields_change(name):
    steps, expected = (CORRECTIONS | ROLLBACKS)[name]
    fix = fix_in(play(running(), *steps, 70))
    assert new_values(fix) == expected
    assert fix.is_rollback == (name in ROLLBACKS)
    assert not any(value in repr(fix) for value in ("sesame", "c2VzYW1l"))


def test_the_command_keeps_a_variable_that_was_added_after_the_search():
    world = play(running(), workload(container=f"env: [{READS_KEY}]"), 60)
    (command,) = fix_in(world).commands
    play(world, "set env deploy/web LATER=1", command.removeprefix("kubectl "))
    (container,) = world.get("deployments.apps", "default", "web")["spec"]["template"]["spec"]["containers"]
    assert container["env"] == [{"name": "LATER", "value": "1"}]


def test_the_command_fails_if_it_would_erase_a_later_item_of_a_list():
    world = play(running(), "taint node --all a=b:NoSchedule", "rollout restart deploy/web", 70)
    command = fix_in(world).commands[0]
    play(world, "taint node --all later=1:PreferNoSchedule")
    with pytest.raises(AssertionError, match="rejected"):
        play(world, command.removeprefix("kubectl "))


@pytest.mark.soak
def test_a_server_among_busy_neighbors_requests_cpu_and_keeps_its_users():
    world = play(
        World("demo", members=1, workers=1), workload(container="image: registry.k8s.io/hpa-example"), service()
    )
    fault(play(world, 30), "load", "service/default/web", "8")
    jobs = (f"create job batch{number} --image=polinux/stress -- stress --cpu 2" for number in range(12))
    assert new_values(fix_in(play(world, 180, *jobs, 60))) == {"resources.requests.cpu": "1"}


@pytest.mark.soak
def test_more_replicas_come_before_removing_the_load():
    world = play(running(), workload(container="image: registry.k8s.io/hpa-example, resources: {limits: {cpu: 500m}}"))
    fault(play(world, 120), "load", "service/default/web", "7")
    fix = fix_in(play(world, 60))
    assert new_values(fix) == {"spec.replicas": "3"}
    assert "keep no data" in fix.result


@pytest.mark.soak
def test_an_ingress_without_a_class_gets_the_only_one():
    world = World("demo", members=1, workers=1, without=("ingress",))
    world.apply(ROOT / "tests/linux/programs/addons/ingress.yaml")
    play(world, workload(), service(), 40, "create ingress web --rule=a.example/=web:80", 70)
    assert new_values(fix_in(world)) == {"spec.ingressClassName": "nginx"}
