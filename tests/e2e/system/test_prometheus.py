"""A real Prometheus scrapes a running cluster, with the files and commands of docs/reference/metrics.md."""

import os
import re
import subprocess
import textwrap
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest
import requests

from tests.support.machine import ROOT, ClusterClient, Machine, eventually
from tests.support.ports import free_port

pytestmark = [pytest.mark.system, pytest.mark.timeout(180)]

MANUAL = (ROOT / "docs/reference/metrics.md").read_text().partition("## Scrape")[2]
ACCESS, SET_UP, CONFIGURATION, ALERTS, CRASH = map(textwrap.dedent, re.findall(r"```\w+\n(.*?) *```", MANUAL, re.S))


@pytest.fixture
def cluster(empty_machine: Machine) -> Iterator[ClusterClient]:
    cluster = empty_machine.create_cluster("scraped", members=1, workers=1, profile="instant")
    yield cluster
    cluster.delete()


@contextmanager
def prometheus(folder: Path) -> Iterator[Callable[[str], list[dict]]]:
    """Run Prometheus in `folder`, and yield a function that evaluates a query."""
    address = f"127.0.0.1:{free_port()}"

    def query(expression: str) -> list[dict]:
        with suppress(requests.RequestException):  # it is still starting
            response = requests.get(f"http://{address}/api/v1/query", {"query": expression}, timeout=10)
            return response.json()["data"]["result"]
        return []

    command = ["prometheus", f"--web.listen-address={address}"]
    with subprocess.Popen(command, cwd=folder, env={"PATH": os.environ["PATH"]}) as process:
        try:
            yield query
        finally:
            process.kill()


def test_prometheus_scrapes_every_source_and_alerts_on_a_crashing_pod(cluster: ClusterClient, tmp_path: Path) -> None:
    configuration = CONFIGURATION.replace("6443", str(cluster.machine.api_port)).replace("demo", cluster.name)
    configuration = configuration.replace("15s", "1s")
    files = {"prometheus-access.yaml": ACCESS, "prometheus.yml": configuration, "alerts.yml": ALERTS}
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    eventually(lambda: cluster.get("/api/v1/namespaces/default/serviceaccounts/default")["kind"] == "ServiceAccount")
    environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "KUBECONFIG": str(cluster.kubeconfig)}
    subprocess.run(["sh", "-ec", SET_UP + CRASH], cwd=tmp_path, env=environment, check=True, timeout=60)
    cluster.kubectl("create", "deployment", "web", "--image=nginx")

    with prometheus(tmp_path) as query:
        eventually(lambda: len(query("up == 1")) == 6, every=0.5)
        (alert,) = eventually(lambda: query('ALERTS{alertstate="firing"}'), every=0.5)
        assert (alert["metric"]["alertname"], alert["metric"]["pod"]) == ("ContainerKeepsCrashing", "crash")
        for expression in (
            'apiserver_request_total{verb="POST",resource="deployments",group="apps",code="201"} == 1',  # kubectl
            'apiserver_request_total{verb="POST",resource="replicasets",code="201"} == 1',  # the control plane's worker
            'apiserver_request_total{resource="pods",subresource="status"}',  # the nodes' worker
            'etcd_server_has_leader{instance="etcd-0"} == 1',
            'kubelet_running_pods{instance="worker-1"} == 2',
            'container_memory_working_set_bytes{metrics_path="/metrics/resource",container="nginx"} > 0',
            'rate(container_cpu_usage_seconds_total{metrics_path="/metrics/cadvisor"}[1m]) * on(pod) kube_pod_info',
        ):
            eventually(lambda expression=expression: query(expression), every=0.5)
        assert query("resets(apiserver_request_total[5m]) > 0") == []

        cluster.fault("kill", "kubelet/worker-1")
        eventually(lambda: len(query('up{job="kubelet"} == 0')) == 3, every=0.5)
