"""An explanation names the other rule or object that decides, instead of advice that would not help."""

import pytest

from core.analysis.incidents.explanations import explain
from tests.support.analysis.incidents.manifests import claim, create, manifest, workload
from tests.support.analysis.why.asked import asked
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

WEB = "object/deployments.apps/default/web"
HOSTNAME = "kubernetes.io/hostname"


def rule(kind: str, app: str) -> str:
    term = f"{{labelSelector: {{matchLabels: {{app: {app}}}}}, topologyKey: {HOSTNAME}}}"
    return f"{kind}: {{requiredDuringSchedulingIgnoredDuringExecution: [{term}]}}"


def world_with(*objects: dict, workers: int = 1, seconds: int = 20) -> World:
    world = World(members=1, workers=workers)
    for obj in objects:
        create(world, obj)
    world.run(seconds)
    return world


def test_empty_nodes_need_more_of_the_pods_that_an_affinity_asks_for() -> None:
    rules = f"affinity: {{{rule('podAffinity', 'redis')}, {rule('podAntiAffinity', 'web')}}}"
    redis = workload("redis", pod=f"affinity: {{{rule('podAntiAffinity', 'redis')}}}")
    world = world_with(redis, workload("web", pod=rules, spec="replicas: 2"), workers=3)
    used = world.all("pods", "default")[0]["spec"]["nodeName"]
    empty = sorted({"worker-1", "worker-2", "worker-3"} - {used})
    asked(view_of(world), WEB)
    advice = explain(view_of(world), WEB).advice
    assert advice.startswith("No Pod with app=redis runs on")
    assert [name for name in (used, *empty) if name in advice] == empty
    assert "Run more of those Pods" in advice
    world.patch("deployments.apps", "default", "redis", {"spec": {"replicas": 3}})
    world.run(20)
    assert explain(view_of(world), WEB) is None


@pytest.mark.parametrize(("workers", "advice"), [(2, "keeps the Pod off worker-2. Label"), (1, "add nodes")])
def test_nodes_are_added_only_if_no_label_would_help(workers: int, advice: str) -> None:
    rules = f"nodeSelector: {{{HOSTNAME}: worker-1}}, affinity: {{{rule('podAntiAffinity', 'web')}}}"
    view = view_of(world_with(workload("web", pod=rules, spec="replicas: 2"), workers=workers))
    asked(view, WEB)
    assert advice in explain(view, WEB).advice


def test_a_claim_names_the_volume_that_no_node_can_reach() -> None:
    terms = f"[{{matchExpressions: [{{key: {HOSTNAME}, operator: In, values: [my-node]}}]}}]"
    volume = manifest(
        "PersistentVolume",
        "disk",
        "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}, storageClassName: local, "
        f"local: {{path: /data}}, nodeAffinity: {{required: {{nodeSelectorTerms: {terms}}}}}}}",
    )
    volume["metadata"]["labels"] = {"type": "local"}
    world = world_with(
        manifest(
            "StorageClass", "local", "provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer"
        ),
        volume,
        claim("data", "storageClassName: local, selector: {matchLabels: {type: local}}"),
        workload("web", pod="volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"),
    )
    text, _ = asked(view_of(world), WEB)
    assert "The PersistentVolume disk matches the claim, but requires a node with" in text
    assert "my-node" in text
    assert "spec.nodeAffinity in PersistentVolume disk" in text
    assert explain(view_of(world), WEB).advice.startswith("Recreate the volume with a node affinity")


def test_an_autoscaler_names_the_selector_that_matches_another_workload() -> None:
    database = workload("db", kind="StatefulSet")
    database["spec"]["template"]["metadata"]["labels"] = labels = {"app": "web", "tier": "db"}
    database["spec"]["selector"]["matchLabels"] = labels
    target = "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}"
    web = workload("web", "resources: {requests: {cpu: 100m}}")
    view = view_of(world_with(web, database, manifest("HorizontalPodAutoscaler", "web", target), seconds=60))
    text, _ = asked(view, "autoscaler/default/web")
    assert "The selector app=web of its target also matches the Pod db-0 of StatefulSet db" in text
    chain = explain(view, "autoscaler/default/web")
    assert chain.clauses[0].mismatch.field[:4] == ("deployments.apps", "default", "web", ("spec", "selector"))
    assert chain.clauses[0].mismatch.correction is None
    assert "Set this request" not in chain.advice
