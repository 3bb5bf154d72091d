"""The `kube_*` series describe the cluster's objects as kube-state-metrics does."""

from pathlib import Path

import pytest

from core.lib.kube.definitions import definition_of, resolve
from core.lib.kube.resources import REGISTRY
from core.lib.kube.times import parse_timestamp
from core.lib.metrics import kube_state
from core.lib.metrics.exposition import render
from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.lib.metrics.pages import Page, scrape
from tests.support.world import World, played_once

PATH = "/metrics/cluster-viz/kube-state-metrics"
USED_BY_ALERTS = {
    "daemonset_status": "current_number_scheduled desired_number_scheduled number_available number_misscheduled"
    " updated_number_scheduled",
    "deployment": "metadata_generation spec_replicas status_condition status_observed_generation"
    " status_replicas_available status_replicas_updated",
    "horizontalpodautoscaler": "spec_max_replicas spec_min_replicas status_current_replicas status_desired_replicas",
    "job": "failed status_active status_start_time",
    "pod": "container_status_waiting_reason owner status_phase status_ready status_reason",
    "poddisruptionbudget_status": "current_healthy desired_healthy",
    "statefulset": "metadata_generation replicas status_current_revision status_observed_generation"
    " status_replicas_ready status_replicas_updated status_update_revision",
}
"""The metrics in the group `kubernetes-apps` of kube-prometheus."""


@played_once
def failing_workloads() -> World:
    world = World(workers=1, members=1)
    world.apply(Path(__file__).with_name("workloads.yaml"))
    world.run(65)
    taint = {"key": "team", "value": "a", "effect": "PreferNoSchedule"}
    labels = {"node-role.kubernetes.io/worker": ""}
    world.patch("nodes", "", "worker-1", {"metadata": {"labels": labels}, "spec": {"taints": [taint]}})
    return world


@pytest.fixture
def world(transactional_db):
    return failing_workloads()


def test_the_workload_alerts_find_their_series(api):
    needed = {f"kube_{prefix}_{name}" for prefix, names in USED_BY_ALERTS.items() for name in names.split()}
    assert len(needed) == 32
    assert needed <= set(scrape(api, PATH).types)


@pytest.mark.quick
def test_every_field_that_a_row_reads_is_in_the_schema():
    """A misspelled path would be read as 0."""
    for table in kube_state.TABLES:
        for metric in table.metrics:
            if isinstance(metric.value, str) and metric.value.startswith(("metadata.", "spec.", "status.")):
                schema = definition_of(REGISTRY[table.resource])
                for name in metric.value.removesuffix(".storage").split("."):  # that is a key of a map
                    assert name in resolve(schema)["properties"], metric
                    schema = resolve(schema)["properties"][name]


def test_failing_workloads_show_in_their_series(world, api):
    page = scrape(api, PATH)
    pod = next(pod for pod in world.all("pods") if pod["metadata"]["name"].startswith("crash"))
    crash = {"namespace": "default", "pod": pod["metadata"]["name"], "uid": pod["metadata"]["uid"]}
    restarts = pod["status"]["containerStatuses"][0]["restartCount"]
    for name, labels, value in (
        ("pod_container_status_waiting_reason", crash | {"container": "app", "reason": "CrashLoopBackOff"}, 1),
        ("pod_container_status_restarts_total", crash, restarts),
        ("pod_container_status_last_terminated_exitcode", crash, 3),
        ("pod_container_status_running", crash, 0),
        ("pod_container_status_running", {"pod": "db-0"}, 1),
        ("pod_container_resource_limits", crash | {"resource": "cpu", "unit": "core", "node": "worker-1"}, 0.25),
        ("pod_container_resource_requests", crash | {"resource": "ephemeral_storage", "unit": "byte"}, 1 << 30),
        ("pod_init_container_status_last_terminated_reason", {"container": "init", "reason": "Error"}, 1),
        ("pod_status_ready", crash | {"condition": "true"}, 0),
        ("pod_status_ready", crash | {"condition": "false"}, 1),
        ("pod_status_phase", crash | {"phase": "Running"}, 1),
        ("pod_status_phase", crash | {"phase": "Pending"}, 0),
        ("pod_status_reason", {"pod": "gated", "reason": "SchedulingGated"}, 1),
        ("pod_info", crash | {"created_by_kind": "ReplicaSet", "host_network": "false", "node": "worker-1"}, 1),
        ("pod_owner", crash | {"owner_kind": "ReplicaSet", "owner_is_controller": "true"}, 1),
        ("pod_owner", {"pod": "gated", "owner_kind": "", "owner_is_controller": ""}, 1),
        ("deployment_spec_replicas", {"deployment": "crash"}, 2),
        ("deployment_status_replicas_available", {"deployment": "crash"}, 0),
        ("deployment_status_condition", {"condition": "Available", "status": "false"}, 1),
        ("statefulset_status_replicas_ready", {"statefulset": "db"}, 1),
        ("daemonset_status_number_unavailable", {"daemonset": "agent"}, 1),
        ("job_failed", {"job_name": "fails", "condition": "true"}, 1),
        ("horizontalpodautoscaler_spec_max_replicas", {"horizontalpodautoscaler": "crash"}, 5),
        ("poddisruptionbudget_status_desired_healthy", {"poddisruptionbudget": "crash"}, 1),
        ("resourcequota", {"resource": "count/jobs.batch", "type": "hard"}, 9),
        ("persistentvolumeclaim_status_phase", {"persistentvolumeclaim": "data-db-0", "phase": "Bound"}, 1),
        ("node_status_condition", {"node": "worker-1", "condition": "Ready", "status": "true"}, 1),
        ("node_status_capacity", {"resource": "pods", "unit": "integer"}, 110),
        ("node_info", {"internal_ip": "172.18.0.2"}, 1),
        ("node_role", {"role": "worker"}, 1),
        ("node_spec_taint", {"key": "team", "value": "a", "effect": "PreferNoSchedule"}, 1),
    ):
        assert page.value(f"kube_{name}", **labels) == value, name
    assert page.types["kube_pod_container_status_restarts_total"] == "counter"
    assert page.select("kube_pod_container_status_waiting_reason", pod="db-0") == []


def test_times_are_those_that_the_api_serves(api):
    page = scrape(api, PATH)
    job = api.get("/apis/batch/v1/namespaces/default/jobs/fails").json
    assert page.value("kube_job_status_start_time", job_name="fails") == parse_timestamp(job["status"]["startTime"])
    assert page.select("kube_job_status_completion_time", job_name="fails") == []


def test_a_users_text_stays_inside_its_label():
    reason = 'a"} 1\nkube_forged{b="\\'
    pod = make_pod() | {"status": {"containerStatuses": [{"name": "c", "state": {"waiting": {"reason": reason}}}]}}
    page = Page(render(kube_state.families(lambda resource: [pod] if resource == "pods" else [], 0)))
    assert page.value("kube_pod_container_status_waiting_reason", reason=reason) == 1
    assert "kube_forged" not in page.types
