"""A remedy is tried only where it would also be right on a real cluster."""

import pytest

from core.analysis.resilience.advice.candidates import candidates
from core.analysis.resilience.results import Row, Verdict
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
    assert remedies(web(container={"image": image}, strategy={"type": "Recreate"})) == {"tolerations"}
    assert remedies(web(container={"image": image})) == {"tolerations"}


@pytest.mark.parametrize(
    "objects",
    [
        web(claim("ReadWriteOnce"), pod=CLAIM),
        web(pod=CLAIM),
        web(pod={"volumes": [{"name": "v", "hostPath": {"path": "/srv"}}]}),
        web(kind="StatefulSet"),
        web(replicas=0),
    ],
)
def test_a_pod_that_cannot_simply_move_gets_no_remedy(objects):
    assert remedies(objects) == set()


def test_a_worker_without_a_service_is_only_replaced_sooner():
    assert remedies(web()[:1]) == {"tolerations"}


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


def test_the_replicas_of_an_autoscaled_workload_go_into_its_autoscaler():
    target = {"kind": "Deployment", "name": "web"}
    objects = web(named_web("autoscaling/v2", "HorizontalPodAutoscaler", scaleTargetRef=target, maxReplicas=2))
    (change,) = next(each.changes for each in all_candidates(objects) if each.remedies == ("replicas",))
    assert change.patch() == {"spec": {"minReplicas": 2}}


@pytest.mark.parametrize(("replicas", "is_loosened"), [(1, False), (2, False), (3, True)])
def test_the_budget_of_a_database_keeps_a_majority(replicas, is_loosened):
    objects = web(budget(maxUnavailable=0), kind="StatefulSet", replicas=replicas)
    assert ("loosen-budget" in remedies(objects)) == is_loosened


def test_no_advice_relies_on_the_fast_start_of_a_simulated_server():
    for candidate in all_candidates(web()):
        assert "drain" not in candidate.faults or "replicas" in candidate.remedies
        assert "pre-stop" not in candidate.remedies or "readiness-probe" in candidate.remedies


def test_a_workload_without_a_part_in_the_failure_is_left_alone():
    assert not list(candidates(web(), [Row("node", "", Verdict.FAILED, workloads=("Deployment/default/other",))]))
