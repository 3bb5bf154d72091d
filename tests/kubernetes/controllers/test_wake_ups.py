"""Each controller reacts at once to the objects that it reads, and on time to the clock. None waits for a resync."""

import pytest

from core.kubernetes.controllers.nodes.nodettl import ANNOTATION
from core.kubernetes.controllers.workloads import history
from core.lib.kube.errors import NotFound
from core.lib.kube.hostpaths import MINIKUBE
from core.lib.kube.objects import controller_of, is_true, key_of, owner_reference
from core.lib.kube.requests import node_user
from core.lib.kube.storage import CSI_DRIVERS, DISK_DRIVER, PROVISIONERS
from core.lib.kube.wellknown import SERVICE_NAME, ZONE
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.certificates.requests import pem, request
from tests.support.kubernetes.controllers.stage import (
    LABELS,
    deployment,
    make_stage,
    pod,
    replica_set,
    service,
    template,
)
from tests.support.kubernetes.controllers.workloads.builders import CLAIM, daemon_set, stateful_set
from tests.support.volumes import (
    ATTACHMENTS,
    CLAIMS,
    CLASSES,
    VOLUMES,
    claiming,
    make_claim,
    make_class,
    make_volume,
    phase,
)
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SLICES = "endpointslices.discovery.k8s.io"
CSRS = "certificatesigningrequests.certificates.k8s.io"
RBAC = "rbac.authorization.k8s.io"


def make(kind, name, api_version="v1", namespace="default", **fields):
    meta = {"name": name} | ({"namespace": namespace} if namespace else {})
    return {"apiVersion": api_version, "kind": kind, "metadata": meta | fields.pop("metadata", {}), **fields}


def node(name, **labels):
    return make("Node", name, namespace="", metadata={"labels": labels})


def limit_pods(stage, count):
    stage.create("resourcequotas", make("ResourceQuota", "few", spec={"hard": {"pods": str(count)}}))


def test_a_job_meets_its_deadline_while_its_pods_are_refused(stage):
    limit_pods(stage, 0)
    spec = {"activeDeadlineSeconds": 100, "template": template(restartPolicy="Never")}
    stage.create("jobs.batch", make("Job", "sum", "batch/v1", spec=spec))
    stage.run(101)
    assert stage.condition("jobs.batch", "sum", "Failed")["reason"] == "DeadlineExceeded"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("resource", "workload", "field"),
    [
        ("replicasets.apps", replica_set(minReadySeconds=10), "availableReplicas"),
        ("statefulsets.apps", stateful_set(minReadySeconds=10, podManagementPolicy="Parallel"), "availableReplicas"),
        ("daemonsets.apps", daemon_set(minReadySeconds=10), "numberAvailable"),
    ],
)
def test_a_pod_becomes_available_while_others_are_refused(monkeypatch, resource, workload, field):
    stage = make_stage(monkeypatch, only={"serviceaccount", "replicaset", "statefulset", "daemonset"})
    for name in ("a", "b"):
        stage.create("nodes", node(name))
        stage.patch("nodes", "", name, {"spec": {"taints": None}})
    limit_pods(stage, 1)
    stage.create(resource, workload)
    stage.run(100)
    stage.make_ready(stage.pods())
    stage.run(11)
    assert stage.get(resource, *key_of(workload))["status"].get(field) == 1


@pytest.mark.parametrize(
    ("resource", "workload"), [("daemonsets.apps", daemon_set()), ("statefulsets.apps", stateful_set())]
)
def test_a_workload_adopts_a_restored_revision(stage, resource, workload):
    stage.create(resource, workload)
    stage.run(1)
    data = {"spec": {"template": template("nginx:1.26")}}
    revision = make("ControllerRevision", "restored", "apps/v1", metadata={"labels": LABELS}, data=data, revision=0)
    stage.create(history.RESOURCE, revision)
    stage.run(1)
    assert controller_of(stage.get(history.RESOURCE, "default", "restored"))


@pytest.mark.parametrize(
    ("resource", "workload"), [("daemonsets.apps", daemon_set()), ("statefulsets.apps", stateful_set())]
)
def test_a_workload_recreates_a_revision_that_it_had_released(stage, resource, workload):
    stage.create(resource, workload)
    stage.run(1)
    (revision,) = stage.all(history.RESOURCE)
    key = key_of(revision)
    stage.patch(history.RESOURCE, *key, {"metadata": {"labels": dict.fromkeys(LABELS, "other")}})
    stage.run(1)
    assert controller_of(stage.get(history.RESOURCE, *key)) is None
    stage.api("delete", history.RESOURCE, *key)
    stage.run(1)
    assert controller_of(stage.get(history.RESOURCE, *key))


def test_a_stateful_set_recreates_the_claim_of_a_pending_pod(stage):
    stage.create("statefulsets.apps", stateful_set(1, volumeClaimTemplates=[CLAIM]))
    stage.run(1)
    before = stage.get(CLAIMS, "default", "data-web-0")
    stage.api("delete", CLAIMS, "default", "data-web-0")
    stage.run(1)
    assert stage.get(CLAIMS, "default", "data-web-0")["metadata"]["uid"] != before["metadata"]["uid"]


def test_a_stateful_set_restores_the_owner_of_a_claim(stage):
    policy = {"whenDeleted": "Delete"}
    stage.create(
        "statefulsets.apps", stateful_set(1, volumeClaimTemplates=[CLAIM], persistentVolumeClaimRetentionPolicy=policy)
    )
    stage.run(1)
    stage.patch(CLAIMS, "default", "data-web-0", {"metadata": {"ownerReferences": None}})
    stage.run(1)
    assert stage.get(CLAIMS, "default", "data-web-0")["metadata"].get("ownerReferences")


def test_a_budget_counts_the_deployment_that_adopts_a_replica_set(monkeypatch):
    stage = make_stage(monkeypatch, only={"serviceaccount", "replicaset", "disruption"})
    owner = stage.create("deployments.apps", deployment(replicas=5))
    stage.create("replicasets.apps", replica_set(replicas=2))
    spec = {"maxUnavailable": 1, "selector": {"matchLabels": LABELS}}
    stage.create("poddisruptionbudgets.policy", make("PodDisruptionBudget", "web", "policy/v1", spec=spec))
    stage.run(1)
    stage.patch("replicasets.apps", "default", "web", {"metadata": {"ownerReferences": [owner_reference(owner)]}})
    stage.run(1)
    assert stage.get("poddisruptionbudgets.policy", "default", "web")["status"]["expectedPods"] == 5


def test_a_deleted_quota_frees_its_usage(stage):
    for name in ("first", "second"):
        stage.create("resourcequotas", make("ResourceQuota", name, spec={"hard": {"resourcequotas": "5"}}))
    stage.run(1)
    stage.api("delete", "resourcequotas", "default", "second")
    stage.run(1)
    assert stage.get("resourcequotas", "default", "first")["status"]["used"] == {"resourcequotas": "1"}


@pytest.mark.parametrize("selector", [LABELS, None], ids=["selected", "mirrored"])
def test_a_slice_that_loses_its_label_is_replaced(stage, selector):
    stage.create("services", service(selector=selector))
    if selector is None:
        subsets = [{"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 80}]}]
        stage.create("endpoints", make("Endpoints", "web", subsets=subsets))
    stage.run(1)

    def slices():
        return stage.api("list", SLICES, "default", options={"labelSelector": f"{SERVICE_NAME}=web"})["items"]

    stage.patch(SLICES, *key_of(slices()[0]), {"metadata": {"labels": {SERVICE_NAME: None}}})
    stage.run(1)
    assert len(slices()) == 1


def test_an_endpoint_loses_the_zone_of_a_deleted_node(monkeypatch):
    stage = make_stage(monkeypatch, only={"serviceaccount", "endpointslice"})
    stage.create("nodes", node("a", **{ZONE: "east"}))
    stage.create("services", service())
    stage.make_ready([stage.create("pods", pod(nodeName="a"))])

    def zones():
        stage.run(1)
        endpoints = [each for entry in stage.all(SLICES) for each in entry["endpoints"] or () if "targetRef" in each]
        return [each.get("zone") for each in endpoints]

    assert zones() == ["east"]
    stage.api("delete", "nodes", "", "a")
    assert zones() == [None]


def bind_claim(stage, **source):
    stage.create(VOLUMES, make_volume(**source))
    stage.create(CLAIMS, make_claim(storageClassName=""))
    stage.run(1)


def test_a_bound_claim_takes_back_a_volume_that_lost_its_reference(stage):
    bind_claim(stage)
    stage.patch(VOLUMES, "", "disk", {"spec": {"claimRef": None}})
    stage.run(1)
    assert phase(stage, VOLUMES, "disk") == "Bound"


def test_a_claim_is_lost_when_its_volume_names_another(stage):
    bind_claim(stage)
    stage.patch(VOLUMES, "", "disk", {"spec": {"claimRef": {"name": "other", "uid": None}}})
    stage.run(1)
    assert phase(stage, CLAIMS, "data") == "Lost"


def test_a_volume_is_released_when_its_claim_goes_before_the_binding(stage):
    claim = stage.create(CLAIMS, make_claim(size="10Gi", storageClassName=""))
    reference = {part: claim["metadata"][part] for part in ("namespace", "name", "uid")}
    stage.create(VOLUMES, make_volume(claimRef=reference))
    stage.run(1)
    stage.patch(CLAIMS, "default", "data", {"metadata": {"finalizers": None}})
    stage.api("delete", CLAIMS, "default", "data")
    stage.run(1)
    assert phase(stage, VOLUMES, "disk") == "Released"


def attach_volume(stage):
    stage.create("nodes", node("a"))
    bind_claim(stage, csi={"driver": "disk.example.com", "volumeHandle": "one"})
    user = claiming(make_pod("user"))
    user.spec["nodeName"] = "a"
    stage.create("pods", user.obj())
    stage.run(1)
    assert stage.all(ATTACHMENTS)


def test_a_driver_that_needs_no_attachment_ends_one(stage):
    attach_volume(stage)
    driver = make("CSIDriver", "disk.example.com", "storage.k8s.io/v1", "", spec={"attachRequired": False})
    stage.create(CSI_DRIVERS, driver)
    stage.run(1)
    assert not stage.all(ATTACHMENTS)


def test_a_deleted_volume_is_detached(monkeypatch):
    stage = make_stage(monkeypatch, only={"serviceaccount", "attachdetach"})
    stage.create("nodes", node("a"))
    source = {"driver": "disk.example.com", "volumeHandle": "one"}
    stage.create(CLAIMS, make_claim(storageClassName="", volumeName="disk"))
    stage.create(VOLUMES, make_volume(csi=source, claimRef={"namespace": "default", "name": "data"}))
    stage.create("pods", pod(nodeName="a", volumes=[{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]))
    stage.run(1)
    assert stage.all(ATTACHMENTS)
    stage.patch(VOLUMES, "", "disk", {"metadata": {"finalizers": None}})
    stage.api("delete", VOLUMES, "", "disk")
    stage.run(1)
    assert not stage.all(ATTACHMENTS)


def test_an_ephemeral_volume_gets_its_claim_again(stage):
    volume = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": CLAIM["spec"]}}}
    stage.create("pods", pod(volumes=[volume]))
    stage.run(1)
    stage.api("delete", CLAIMS, "default", "lone-scratch")
    stage.run(1)
    assert [key_of(claim).name for claim in stage.all(CLAIMS)] == ["lone-scratch"]


@pytest.mark.parametrize("provisioner", [DISK_DRIVER, MINIKUBE])
def test_a_restored_claim_is_provisioned_when_its_class_follows(provisioner):
    world = World(workers=1)
    world.create(
        CLAIMS, make_claim(storageClassName="fast", meta={"annotations": dict.fromkeys(PROVISIONERS, provisioner)})
    )
    world.run(1)
    world.create(CLASSES, make_class(provisioner=provisioner))
    world.run(1)
    assert phase(world, CLAIMS, "data") == "Bound"


def test_a_foreground_deletion_also_deletes_the_dependents_that_do_not_block(stage):
    owner = owner_reference(stage.create("configmaps", make("ConfigMap", "owner")))
    held = {"ownerReferences": [owner], "finalizers": ["example.com/hold"]}
    stage.create("configmaps", make("ConfigMap", "blocking", metadata=held))
    stage.create(
        "configmaps", make("ConfigMap", "other", metadata={"ownerReferences": [owner | {"blockOwnerDeletion": False}]})
    )
    stage.run(1)
    stage.api("delete", "configmaps", "default", "owner", options={"propagationPolicy": "Foreground"})
    stage.run(1)
    with pytest.raises(NotFound):
        stage.get("configmaps", "default", "other")


def test_a_request_is_approved_after_its_requester_gets_the_permission(stage):
    usages = ["digital signature", "client auth"]
    csr = request(pem("system:node:other", "system:nodes"), "kubernetes.io/kube-apiserver-client-kubelet", usages)
    stage.api("create", CSRS, body=csr, user=node_user("w"))
    stage.run(10)
    assert not is_true(stage.get(CSRS, "", "alice"), "Approved")
    role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "cluster-admin"}
    subjects = [{"apiGroup": RBAC, "kind": "User", "name": "system:node:w"}]
    binding = make("ClusterRoleBinding", "joiner", f"{RBAC}/v1", "", roleRef=role, subjects=subjects)
    stage.create(f"clusterrolebindings.{RBAC}", binding)
    stage.run(15)
    assert is_true(stage.get(CSRS, "", "alice"), "Approved")


def test_all_nodes_get_the_cache_ttl_of_a_larger_cluster(monkeypatch):
    stage = make_stage(monkeypatch, only={"ttl"})
    stage.create("nodes", node("first"))
    stage.run(1)
    for number in range(100):
        stage.create("nodes", node(f"node-{number}"))
    stage.run(1)
    assert stage.get("nodes", "", "first")["metadata"]["annotations"][ANNOTATION] == "15"


def test_a_readiness_gate_sees_the_current_conditions_of_the_kubelet():
    world = World(workers=1)
    world.create("pods", pod(readinessGates=[{"conditionType": "Initialized"}]))
    world.run(1)
    assert is_true(world.get("pods", "default", "lone"), "Ready")
