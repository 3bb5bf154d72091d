"""Defects that histories have found, each reduced to the steps that cause it."""

import pytest

from core.lib.kube.storage import mounted_on
from tests.support.histories import healing, operations
from tests.support.histories.history import history_of

pytestmark = pytest.mark.django_db(transaction=True)

MANAGED, KUBEADM = 0, 3  # seeds whose clusters have three etcd members


def test_the_kubelet_stops_the_containers_of_a_pod_whose_phase_is_terminal():
    with history_of(MANAGED) as history:
        name = history.snapshot().pods(app="web")[0]["metadata"]["name"]
        history.client.send("patch", "pods", name, {"status": {"phase": "Failed"}}, subresource="status")
        history.converge()
        phases = {pod["metadata"]["name"]: pod["status"]["phase"] for pod in history.snapshot().all("pods")}
        assert phases[name] == "Failed"


def test_a_rewind_to_before_the_first_checkpoint_keeps_volumes_and_manifests():
    with history_of(KUBEADM) as history:
        before = history.instance.now
        history.run(1)
        assert history.apply(("kill", "scheduler", ""))
        history.run(1)
        history.operate(operations.fork)
        operations.rewind(history.instance, history.client, before)
        history.run(1)
        history.converge()


@pytest.mark.parametrize("restarts", [False, True])
def test_the_kubelet_withdraws_a_volume_that_a_late_write_reported(restarts):
    with history_of(MANAGED) as history:
        busy = history.snapshot().pods(app="store")[0]["spec"]["nodeName"]
        name = min({"worker-1", "worker-2"} - {busy})
        late = {"status": {"volumesInUse": ["kubernetes.io/csi/disk^gone"]}}
        assert mounted_on(history.client.send("patch", "nodes", name, late, subresource="status"))
        if restarts:
            history.instance.restart()
        history.run(2)
        assert [node["metadata"]["name"] for node in history.snapshot().all("nodes") if mounted_on(node)] == [busy]


def test_the_faults_of_a_terminated_machine_end():
    with history_of(MANAGED) as history:
        assert history.apply(("exhaust", "node/worker-2", "pids"))
        assert history.apply(("drop", "kubelet/worker-2", ""))
        assert history.apply(("terminate", "node/worker-2", ""))
        assert healing.undo_commands(history.instance.cluster) == []
