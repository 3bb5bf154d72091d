"""Common patterns of charts and first projects get the finding for their real cause, or none."""

import pytest

from core.analysis.resilience.results import Verdict
from tests.support.analysis.resilience.designs import (
    CONTAINER,
    DESIGNS,
    DISK,
    POD,
    avoidable,
    changed,
    named,
    report_of,
    server,
    store,
)

pytestmark = pytest.mark.django_db(transaction=True)

APP = "Deployment"
SINGLE = {"spec.replicas": 1}
MOUNT = {f"{CONTAINER}.volumeMounts": [{"name": "data", "mountPath": "/data"}]}
REDIS = server("kv", "redis:7", 6379)[:2]


def binding(role):
    return {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "RoleBinding",
        "metadata": {"name": "app"},
        "roleRef": {"kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": "default"}],
    }


def weaknesses(objects, fault):
    return [each.weakness for each in avoidable(report_of(objects, fault))]


@pytest.mark.soak
def test_an_autoscaler_that_is_not_simulated_is_named():
    scaler = named("keda.sh/v1alpha1", "ScaledObject", "web", scaleTargetRef={"name": "web"}, minReplicaCount=2)
    assert weaknesses([*changed(server("web"), APP, SINGLE), scaler], "crash") == ["unknown-replicas"]


@pytest.mark.soak
def test_the_services_of_single_members_get_no_users():
    label = "statefulset.kubernetes.io/pod-name"
    members = [
        named("v1", "Service", name, selector={label: name}, ports=[{"port": 2181}]) for name in ("zk-0", "zk-1")
    ]
    assert weaknesses([*DESIGNS["quorum"], *members], "rollout") == []


@pytest.mark.soak
def test_a_controller_has_no_users_and_an_unknown_failover():
    objects = changed(server("sync"), "Service", {"spec.ports": [{"name": "metrics", "port": 8080}]})
    report = report_of([*objects, binding("edit")], "crash")
    assert (report.services, report.findings, report.rows[0].verdict) == ((), (), Verdict.NOT_JUDGED)


@pytest.mark.soak
def test_redis_with_sentinel_keeps_its_majority_without_the_first_primary():
    probe = {"exec": {"command": ["sh", "-c", "[ $HOSTNAME = kv-0 ] || redis-cli -h kv-0.kv ping"]}}
    objects = store("kv", "redis:7", 6379, "/data", readinessProbe=probe)
    objects[0]["spec"]["template"]["spec"]["containers"].append({"name": "sentinel", "image": "acme/redis-sentinel:7"})
    (finding,) = report_of(objects, "node").findings
    assert finding.weakness == "unavoidable"
    assert finding.cost.endswith("A failover can change that.")


def test_a_host_path_behind_a_claim_leaves_the_data_behind():
    spec = {"storageClassName": "manual", "accessModes": ["ReadWriteOnce"]}
    volume = named("v1", "PersistentVolume", "data", capacity={"storage": "1Gi"}, hostPath={"path": "/srv/kv"}, **spec)
    claim = named("v1", "PersistentVolumeClaim", "data", **DISK | spec)
    values = SINGLE | MOUNT | {f"{POD}.volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
    assert weaknesses([*changed(REDIS, APP, values), volume, claim], "drain") == ["host-path-data", "one-replica"]


@pytest.mark.soak
def test_independent_database_servers_are_not_replicas():
    assert weaknesses(REDIS, "crash") == ["no-replication"]


@pytest.mark.soak
@pytest.mark.parametrize(("objects", "weakness"), [(REDIS, "stops-first"), (server("wordpress"), "strategy")])
def test_a_defective_release_with_recreate_is_not_blamed_on_replicas(objects, weakness):
    values = SINGLE | {"spec.strategy": {"type": "Recreate"}}
    assert [each.weakness for each in report_of(changed(objects, APP, values), "bad-release").findings] == [weakness]


@pytest.mark.soak
def test_a_missing_hook_explains_the_errors_of_a_stalled_release():
    objects = changed(DESIGNS["zonal"], APP, {f"{CONTAINER}.lifecycle": None})
    assert weaknesses(objects, "bad-release") == ["no-pre-stop"]


@pytest.mark.soak
def test_a_proxy_that_is_named_after_its_store_gets_replicas():
    (finding,) = report_of(changed(server("vault-proxy"), APP, SINGLE), "crash", advice=True).findings
    assert finding.advice.remedy == "replicas"


@pytest.mark.soak
def test_a_service_without_users_also_forwards_to_pods_that_are_not_ready():
    api = changed(server("api"), "Service", {"spec.publishNotReadyAddresses": True})
    web = server("web", env=[{"name": "API_URL", "value": "http://api:8080"}])
    assert weaknesses([*web, *api], "bad-release") == ["unready-addresses"]


@pytest.mark.soak
def test_a_claim_template_replaces_the_volume_of_its_name():
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    objects = changed(DESIGNS["quorum"], "StatefulSet", {f"{POD}.volumes": volumes})
    assert weaknesses(objects[:2], "drain") == ["no-budget"]


@pytest.mark.soak
def test_a_server_that_delegates_authorization_may_need_etcd():
    (row,) = report_of([*server("web", "nginx:1.27", 80), binding("system:auth-delegator")], "quorum").rows
    assert (row.verdict, row.reason) == (Verdict.NOT_JUDGED, "Deployment web may depend on the Kubernetes API.")


@pytest.mark.soak
def test_a_patch_does_not_promise_an_instant_failover():
    controller = changed(server("sync"), APP, {f"{POD}.topologySpreadConstraints": None})[0]
    (finding,) = report_of([controller, binding("edit")], "node", advice=True).findings
    assert "another Pod can take over" in finding.outcome


@pytest.mark.soak
def test_a_hook_that_is_not_simulated_gives_no_finding_in_a_drain():
    objects = server("web", lifecycle={"preStop": {"exec": {"command": ["/app/leave"]}}})
    assert weaknesses(objects, "drain") == []
