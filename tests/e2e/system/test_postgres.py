"""What differs on PostgreSQL. test_several_hosts.py runs a class on it."""

import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest
import redis
import requests

from bench.manifests import deployment
from bench.pods import DEPLOYMENTS
from tests.support.machine import ROOT, eventually
from tests.support.scaleout import migrate, postgres, run, scaled_out
from tests.support.system.postgres import ONLY_ON_POSTGRESQL

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]

# The command and the page wake a cluster first, and would wait for the writer there.
DELETE = "from core.simulator.engine.creation import clusters; clusters.delete(Cluster.objects.get())"


def test_any_text_can_be_stored_and_slices_commit_once():
    files = ["tests/models/test_fields.py", "tests/models/test_store.py", "tests/simulator/processes/test_slices.py"]
    files.append("tests/analysis/references/test_table.py::test_a_closed_port_is_broken_only_for_a_known_image")
    run_on_postgresql(*files, ONLY_ON_POSTGRESQL)


@pytest.mark.soak
def test_every_route_of_a_live_drill_has_the_same_guards():
    run_on_postgresql("tests/teaching/classes/live_drills/test_every_route.py")


def run_on_postgresql(*files):
    with tempfile.TemporaryDirectory() as folder, postgres(Path(folder)) as url:
        migrate(url)
        run("createdb", f"--maintenance-db={url}", "--template=viz", "test_viz")
        command = [sys.executable, "-m", "pytest", "-q", "-m", "", "--reuse-db", "-p", "no:cacheprovider", *files]
        result = subprocess.run(
            command, cwd=ROOT, env=os.environ | {"DATABASE_URL": url}, capture_output=True, text=True
        )
    assert result.returncode == 0, result.stdout


@pytest.mark.soak
def test_two_workers_divide_the_clusters():
    with scaled_out({"web": "web", "first": "worker", "second": "worker", "beat": "beat"}) as machine:
        with redis.Redis.from_url(machine.environment["REDIS_URL"]) as broker:
            eventually(lambda: len(broker.keys("alive:*")) == 2, 120)
        clusters = [machine.create_cluster(name, workers=1, profile="instant") for name in ("one", "two")]
        for cluster in clusters:
            cluster.post(DEPLOYMENTS, deployment(3)).raise_for_status()
        eventually(lambda: all(len(cluster.ready_pods()) == 3 for cluster in clusters), 120)
        with psycopg.connect(machine.environment["DATABASE_URL"]) as database:
            owners = database.execute("SELECT DISTINCT cluster_id, owner FROM core_rolestate").fetchall()
    assert len(owners) == len({owner for _, owner in owners}) == 2


@pytest.fixture(scope="module")
def web_only():
    with scaled_out({"web": "web"}) as machine:
        yield machine


def test_prediction_runs_in_memory_although_its_server_is_a_fork_of_the_web_process(web_only):
    web_only.create_cluster("one", workers=1)
    assert web_only.control("POST", "/one/predictions", verb="kill", target="etcd-0")
    assert [cluster["name"] for cluster in web_only.control("GET")["clusters"]] == ["one"]
    web_only.delete_clusters()


def test_a_cluster_is_deleted_while_somebody_writes_into_it(web_only):
    machine = web_only
    with ThreadPoolExecutor(1) as thread:
        address = f"http://127.0.0.1:{machine.port}/api/clusters/busy"
        machine.manage("cluster", "create", "busy")
        with psycopg.connect(machine.environment["DATABASE_URL"]) as writer:
            writer.execute("SELECT id FROM core_cluster FOR UPDATE")
            writer.execute(
                "INSERT INTO core_fault (cluster_id, kind, target, peer, since, amount)"
                " SELECT id, '', '', '', 0, 0 FROM core_cluster"
            )
            deleting = thread.submit(machine.manage, "shell", "-c", DELETE)
            eventually(lambda: writer.execute("SELECT 1 FROM pg_locks WHERE NOT granted").fetchone())
        deleting.result()
        assert requests.get(address, timeout=60).status_code == 404
