"""A link keeps what a user wrote, in its order with the faults, and its dialog lists what still differs."""

import json
from base64 import b64encode
from html import unescape

import pytest
from django.template.loader import render_to_string

from core.lib.kube.objects import annotations_of
from core.lib.kube.storage import BETA_CLASS
from core.lib.kube.taints import OUT_OF_SERVICE
from core.models import Cluster
from core.teaching.history_scripts import history
from core.teaching.links.trial import Copy
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.teaching.links import cluster_after, copy_and_compare, link_of, opened

pytestmark = pytest.mark.django_db(transaction=True)

APPLICATION = """\
> kubectl create deployment web --image=nginx:1.27 --replicas=3
> kubectl expose deployment web --port=80
> kubectl create deployment shop --image=nginx:1.27
> run 35s
> pod=$(kubectl get pods -l app=web --field-selector spec.nodeName=worker-1 -o name | head -1)
"""
WITHOUT_CONTROLLERS = """\
> kill controller-manager
> kubectl create deployment new --image=nginx:1.27
> kubectl scale deployment web --replicas=1
> kubectl delete deployment shop
> kubectl delete $pod
> run 10s
"""
WITHOUT_KUBELET = """\
> kill kubelet/worker-1
> kubectl delete $pod --wait=false
> kubectl run late --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-1"}}'
> run 10s
"""
STALE_RULES = "> kill kube-proxy/worker-2\n> kubectl scale deployment web --replicas=1\n> run 10s"
INTERRUPTED = "> kubectl scale deployment shop --replicas=4\n> kill kubelet/worker-1\n> run 10s"
HEALED = """\
> kill scheduler
> kubectl scale deployment shop --replicas=4
> kill controller-manager
> restart scheduler
> run 25s
"""
LOST_NAMESPACE = """\
> kubectl create namespace tea
> kubectl -n tea create deployment pot --image=nginx:1.27 --replicas=2
> run 35s
> kill kubelet/worker-1
> kubectl delete namespace tea --wait=false
> kubectl delete deployment web --cascade=orphan
> kubectl set image deployment/shop nginx=nginx:1.26
> drain node/worker-2 force
> run 15s
"""
BY_HAND = """\
> take-over controller/replicaset
> take-over controller/endpoint-slice
> take-over scheduler
> run 20s
> pod=${pod#pod/}
> by-hand remove-endpoint default/web default/$pod
> kubectl scale deployment shop --replicas=2
> by-hand create-pod default/shop-*
> by-hand bind default/shop-* worker-1
> kubectl taint node worker-2 tea=green:NoSchedule
> kubectl cordon worker-1
> run 10s
"""
HANDWRITTEN = """\
> kubectl apply -f -
| apiVersion: v1
| kind: Service
| metadata: {name: legacy}
| spec: {clusterIP: 10.96.7.7, ports: [{port: 80}]}
| ---
| apiVersion: v1
| kind: Endpoints
| metadata: {name: legacy}
| subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 80}]}]
| ---
| apiVersion: v1
| kind: PersistentVolume
| metadata: {name: reserved}
| spec:
|   capacity: {storage: 1Gi}
|   accessModes: [ReadWriteOnce]
|   hostPath: {path: /data}
|   claimRef: {namespace: default, name: other}
| ---
| apiVersion: v1
| kind: PersistentVolumeClaim
| metadata: {name: waits}
| spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
| ---
| apiVersion: coordination.k8s.io/v1
| kind: Lease
| metadata: {name: mine}
| spec: {holderIdentity: ada}
| ---
| apiVersion: v1
| kind: Pod
| metadata: {name: pinned}
| spec: {nodeName: worker-1, containers: [{name: web, image: "nginx:1.27"}]}
> kubectl run free --image=nginx:1.27
> kubectl create deployment web --image=nginx:1.27
> run 10s
> kubectl label pods -l app=web tea=green
> kubectl annotate node worker-1 example.com/rack=7
> kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"registry"}]}'
> kubectl create configmap owned
> uid=$(kubectl get deployment web -o jsonpath='{.metadata.uid}')
> owner='{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"'$uid'"}'
> kubectl patch configmap owned -p '{"metadata":{"ownerReferences":['$owner']}}'
> run 5s
"""


def small_cluster_after(script, workers=2):
    return cluster_after(script, seed=7, members=1, workers=workers)


def named(cluster, resource, name, namespace="default"):
    return next(obj for obj in cluster.all(resource, namespace) if obj["metadata"]["name"].startswith(name))


@pytest.mark.parametrize(
    "script",
    [WITHOUT_CONTROLLERS, WITHOUT_KUBELET, STALE_RULES, INTERRUPTED, HEALED, LOST_NAMESPACE, BY_HAND],
    ids=["controllers", "kubelet", "rules", "interrupted", "healed", "namespace", "by hand"],
)
def test_a_link_repeats_what_you_did_after_a_fault(script):
    copy, differences = copy_and_compare(small_cluster_after(APPLICATION + script))
    assert differences == [], copy.text.partition("---")[0]
    assert (copy.omitted, copy.missing, copy.added, copy.differences) == ([], [], [], [])


def test_a_link_has_no_history_from_before_the_cluster_was_last_healthy():
    script = "> kill scheduler\n> kubectl create configmap gone\n> kubectl delete configmap gone\n> restart scheduler\n"
    with small_cluster_after(f"{script}> run 5s\n> kill kube-proxy/worker-1\n> run 5s", workers=1) as original:
        assert link_of(original).text.endswith("script: |\n  > kill kube-proxy/worker-1\n  > run 5s\n")


def test_without_its_history_a_link_still_has_the_pods_that_wait_for_the_scheduler():
    script = "> kill scheduler\n> run 2s\n> kubectl scale deployment shop --replicas=3\n> run 10s"
    with small_cluster_after(APPLICATION + script, workers=1) as original:
        state = original.state()
    copy, differences = copy_and_compare(VirtualCluster.restore(state))
    assert (differences, copy.omitted) == ([], ["The order of your earlier writes and faults"])


def test_a_link_keeps_the_objects_and_fields_that_a_component_usually_writes():
    with small_cluster_after(HANDWRITTEN, workers=1) as original:
        copy = link_of(original)
    assert (copy.omitted, copy.missing, copy.added, copy.differences) == ([], [], [], [])
    assert copy.text.count("nodeName") == 2  # of the Pod `pinned`, and in the look-up of the labeled Pod
    with opened(copy) as cluster:
        assert named(cluster, "services", "legacy")["spec"]["clusterIP"] == "10.96.7.7"
        assert named(cluster, "endpoints", "legacy")["subsets"][0]["addresses"] == [{"ip": "192.0.2.7"}]
        assert named(cluster, "persistentvolumes", "reserved", "")["spec"]["claimRef"]["name"] == "other"
        assert named(cluster, "persistentvolumeclaims", "waits")["status"]["phase"] == "Pending"
        assert named(cluster, "leases.coordination.k8s.io", "mine")["spec"] == {"holderIdentity": "ada"}
        assert named(cluster, "pods", "web")["metadata"]["labels"]["tea"] == "green"
        assert named(cluster, "nodes", "worker-1", "")["metadata"]["annotations"]["example.com/rack"] == "7"
        assert named(cluster, "serviceaccounts", "default")["imagePullSecrets"] == [{"name": "registry"}]
        (owner,) = named(cluster, "configmaps", "owned")["metadata"]["ownerReferences"]
        assert owner["uid"] == named(cluster, "deployments.apps", "web")["metadata"]["uid"]


def test_a_link_keeps_an_orphaned_replica_set_and_labels_that_a_controller_usually_sets():
    script = """\
> kubectl delete deployment web --cascade=orphan
> kubectl create configmap report
> kubectl label configmap report job-name=nightly
> run 10s
"""
    copy, differences = copy_and_compare(small_cluster_after(APPLICATION + script))
    assert differences == []
    assert (copy.omitted, copy.missing, copy.added, copy.differences) == ([], [], [], [])


def test_a_link_keeps_your_taints_finalizers_and_annotations_that_resemble_those_of_components():
    metadata = {"finalizers": ["external-dns.example.com/keep"], "annotations": {BETA_CLASS: "slow"}}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    manifest = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "old", **metadata}}
    script = f"""\
> kubectl taint node worker-2 {OUT_OF_SERVICE}=nodeshutdown:NoExecute
> echo '{json.dumps(manifest | {"spec": claim})}' | kubectl create -f -
> run 10s
"""
    with small_cluster_after(script) as original:
        copy = link_of(original)
    with opened(copy) as cluster:
        taints = named(cluster, "nodes", "worker-2", "")["spec"].get("taints", ())
        found = named(cluster, "persistentvolumeclaims", "old")["metadata"]
    has_finalizer = "external-dns.example.com/keep" in found["finalizers"]
    storage_class = found.get("annotations", {}).get(BETA_CLASS)
    assert ([each["key"] for each in taints], has_finalizer, storage_class) == ([OUT_OF_SERVICE], True, "slow")


def test_the_dialog_says_that_a_link_has_no_old_revisions():
    dialog = render_to_string("links/dialog.html", {"copy": Copy("workers: 1", [], [], [], [])})
    assert "The old revisions of finished rollouts" in dialog


def test_a_link_keeps_your_annotations_where_a_component_usually_writes_them():
    script = """\
> kubectl annotate deployment web batch.kubernetes.io/note=nightly
> kubectl create configmap report
> kubectl annotate configmap report volume.kubernetes.io/note=slow
> run 10s
"""
    copy, _ = copy_and_compare(small_cluster_after(APPLICATION + script))
    assert (copy.omitted, copy.missing, copy.added, copy.differences) == ([], [], [], [])
    with opened(copy) as cluster:
        assert annotations_of(named(cluster, "deployments.apps", "web")).get("batch.kubernetes.io/note") == "nightly"
        assert annotations_of(named(cluster, "configmaps", "report")).get("volume.kubernetes.io/note") == "slow"


def test_the_repeated_writes_pass_the_filter_for_secrets():
    script = """\
> kubectl create secret generic old --from-literal=password=hunter-1000
> kubectl create deployment web --image=nginx:1.27
> run 35s
> kubectl annotate node worker-1 example.com/login=redis://:hunter-2000@cache
> kill scheduler
> kubectl delete secret old
> kubectl create secret generic db --from-literal=password=hunter-3000
> kubectl patch secret db -p '{"stringData":{"password":"hunter-4000"}}'
> kubectl create configmap notes --from-literal=a=hunter-1000 --from-literal=b=hunter-3000
> kubectl set env deployment/web DB_PASSWORD=hunter-5000
> kubectl set env deployment/web DB_PASSWORD-
> kubectl annotate pods -l app=web note=hunter-4000 url=redis://:hunter-6000@cache
> kubectl delete secret db
> run 5s
"""
    with small_cluster_after(script, workers=1) as original:
        copy = link_of(original)
    assert "hunter" not in repr(copy)
    assert b64encode(b"hunter").decode() not in repr(copy)
    assert "DB_PASSWORD" in copy.text
    assert (copy.omitted, copy.differences) == (["The data of Secrets, which is replaced with placeholders"], [])


def test_the_dialog_lists_the_differences_that_a_full_script_leaves(client, monkeypatch):
    monkeypatch.setattr(history, "WRITE_COMMANDS_MAX", 3)
    script = "> kill controller-manager\n> kubectl delete deployment shop\n> run 2s\n"
    script += "> kubectl create configmap a\n> kubectl create configmap b\n> run 5s"
    with small_cluster_after(APPLICATION + script, workers=1) as original:
        original.save()
        Cluster.objects.update(clock_base=original.now(), paused=True)
        page = unescape(client.get(f"/clusters/{original.cluster.name}/link").text)
    assert "The order of your earlier writes" in page
    assert "Only your cluster has ReplicaSet default/shop-" in page
    assert "Only your cluster has Pod default/shop-" in page
    assert "Undone work that only your cluster has: Deployment default/shop: deleted, but 1 ReplicaSet remains" in page
