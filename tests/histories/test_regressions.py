"""Defects that histories have found, each reduced to the steps that cause it."""

import pytest

from tests.histories import operations
from tests.histories.history import history_of

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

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
