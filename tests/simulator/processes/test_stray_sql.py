"""Ordinary work causes no autoflush, which would make a slice take the write lock early and commit again.

If this fails, write with `store.write`, read the row with `store.cluster`, or defer the work with `store.after_slice`.
"""

import logging

import pytest

from bench.manifests import deployment
from bench.scripted_class import START
from bench.scripted_worker import TICK, ScriptedWorker
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, Failure, unit_of_work
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.loop.host import Host
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = """
token=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
while true; do
  curl -s -m 1 web | tee /data/page
  curl -sk -H "Authorization: Bearer $token" https://kubernetes/api/v1/pods
  sleep 2
done
"""
CLIENT = {
    "name": "client",
    "image": "curlimages/curl",
    "command": ["sh", "-c", SCRIPT],
    "volumeMounts": [{"name": "data", "mountPath": "/data"}],
}
CRASHING = {"name": "crashing", "image": "busybox", "command": ["sh", "-c", "echo failed; exit 1"]}
WEB = deployment(3, image="nginx:1.27", readinessProbe={"httpGet": {"port": 80}})
SPECS = {
    "deployments.apps": WEB["spec"],
    "services": {"selector": WEB["spec"]["selector"]["matchLabels"], "ports": [{"port": 80}]},
    "persistentvolumeclaims": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    "pods": {
        "containers": [CLIENT, CRASHING],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "web"}}],
    },
}


def run(worker, seconds):
    for _ in range(round(seconds / TICK)):
        worker.tick()


def send(cluster, verb, resource, name="", body=None):
    (response,) = server_of(cluster.pk).execute([Request(verb, resource, "default", name, body=body, user=ADMIN)])
    assert not isinstance(response, ApiError), response
    return response


def stray_statements(caplog, layout):
    worker = ScriptedWorker(START)
    with worker.installed():
        cluster = clusters.create("lab", layout=layout, has_kubeconfig=False)
        Cluster.objects.update(watched_until=START + 3600)
        run(worker, 20)
        caplog.set_level(logging.DEBUG, unit_of_work.logger.name)
        for resource, spec in SPECS.items():
            send(cluster, "create", resource, body={"metadata": {"name": "web"}, "spec": spec})
        run(worker, 70)
        assert send(cluster, "get", "pods", "web")["status"]["containerStatuses"][0]["ready"]
        for resource in SPECS:
            send(cluster, "delete", resource, "web")
        run(worker, 40)
    assert not Failure.objects.exists()
    return [record.args[0] for record in caplog.records if record.name == unit_of_work.logger.name]


@pytest.mark.parametrize("layout", sweep(Cluster.Layout.values, checked=["managed"]))
def test_an_application_runs_without_stray_sql(caplog, layout):
    assert stray_statements(caplog, layout) == []


def test_stray_sql_is_reported(caplog, monkeypatch):
    def save(host, transaction, save=Host.save):
        save(host, transaction)
        Cluster.objects.update(touched=1)

    monkeypatch.setattr(Host, "save", save)
    assert any("touched" in sql for sql in stray_statements(caplog, "managed"))
