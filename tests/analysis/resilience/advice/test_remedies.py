"""A remedy is tried only where it would also be right on a real cluster."""

import pytest

from core.analysis.resilience.findings.weaknesses import WEAKNESSES
from tests.support.analysis.resilience.advice.examples import all_candidates, budget, named_web, web

CLAIM = {"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "web"}}]}
EMPTY_DIR = {"volumes": [{"name": "v", "emptyDir": {}}]}
STORES = ("postgres:16", "bitnami/redis", "host:5000/acme/orders-db:1", "mariadb", "quay.io/minio/minio", "registry:2")


def remedies(objects):
    return {key for candidate in all_candidates(objects) for key in candidate.remedies}


def claim(mode):
    return named_web("v1", "PersistentVolumeClaim", accessModes=[mode])


def mounted_at(path):
    return web(pod=EMPTY_DIR, container={"volumeMounts": [{"name": "v", "mountPath": path}]})


@pytest.mark.parametrize("image", STORES)
def test_a_data_store_never_gets_a_second_pod(image):
    assert remedies(web(container={"image": image}, strategy={"type": "Recreate"})) == set()
    assert remedies(web(container={"image": image})) == set()


@pytest.mark.parametrize(
    "objects",
    [
        web(claim("ReadWriteOnce"), pod=CLAIM),
        web(pod=CLAIM),
        web(pod={"volumes": [{"name": "v", "hostPath": {"path": "/srv"}}]}),
        web(kind="StatefulSet"),
    ],
)
def test_a_pod_that_cannot_simply_move_gets_no_second_one(objects):
    assert remedies(objects) <= {"recreate"}


def test_a_workload_that_may_have_to_run_alone_gets_no_remedy():
    controller, exporter = web(), web()
    controller[0]["metadata"]["name"] = "shop-controller"
    exporter[1]["spec"]["ports"][0]["name"] = "http-metrics"
    for objects in (web()[:1], controller, exporter, web(strategy={"type": "Recreate"})):
        assert remedies(objects) == set()


def test_shared_and_scratch_volumes_allow_replicas_but_local_data_does_not():
    assert "replicas" in remedies(web(claim("ReadWriteMany"), pod=CLAIM))
    assert "replicas" in remedies(mounted_at("/tmp"))
    assert "replicas" not in remedies(mounted_at("/app/data"))


@pytest.mark.parametrize(
    ("value", "is_embedded"),
    [("sqlite3", True), ("h2", True), ("jdbc:h2:mem:a", True), ("/app/shop.db", True), ("postgres://main.db", False)],
)
def test_an_embedded_database_rules_out_replicas(value, is_embedded):
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "web"}, "data": {"DB": value}}
    reference = {"configMapKeyRef": {"name": "web", "key": "DB"}}
    for container in (
        {"args": [f"--db={value}"]},
        {"env": [{"name": "DB", "value": value}]},
        {"env": [{"name": "DB", "valueFrom": reference}]},
        {"envFrom": [{"configMapRef": {"name": "web"}}]},
    ):
        assert ("replicas" not in remedies(web(settings, container=container))) == is_embedded


@pytest.mark.parametrize("most", [2, 3])
def test_the_replicas_of_an_autoscaled_workload_go_into_its_autoscaler(most):
    target = {"kind": "Deployment", "name": "web"}
    objects = web(named_web("autoscaling/v2", "HorizontalPodAutoscaler", scaleTargetRef=target, maxReplicas=most))
    (change,) = next(each.changes for each in all_candidates(objects) if each.remedies == ("replicas",))
    assert change.patch() == {"spec": {"minReplicas": 2}}


@pytest.mark.parametrize(("replicas", "is_loosened"), [(1, False), (2, False), (3, True)])
def test_the_budget_of_a_database_keeps_a_majority(replicas, is_loosened):
    objects = web(budget(maxUnavailable=0), kind="StatefulSet", replicas=replicas)
    assert ("loosen-budget" in remedies(objects)) == is_loosened


def test_a_hook_comes_only_with_a_probe():
    assert all("readiness-probe" in each.remedies for each in WEAKNESSES if "pre-stop" in each.remedies)


def test_a_budget_of_several_workloads_is_left_alone():
    other = web(replicas=3)[0] | {"metadata": {"name": "canary"}}
    assert "loosen-budget" not in remedies(web(other, budget(maxUnavailable=0), replicas=3))
