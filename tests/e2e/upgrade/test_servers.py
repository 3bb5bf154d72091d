"""Servers that a release stored while they ran go on where they were, in a database and in a file."""

import io
import json
from importlib import import_module

import pytest
from django.apps import apps

from core.linux.kernel.scheduler import Kernel
from core.models import Cluster, ClusterObject, Container, Revision
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import read, reading
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.upgrade_servers import ALL_NODES, NODE_BINDING_KEY, upgrade_node_binding
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.upgrade.clusters import FIXTURES, containers, log, resume, run
from tests.support.world import World

MIGRATION = import_module("core.migrations.0098_upgrade_servers")
TOUCH_CERTIFICATES = "ssh control-plane-1 sudo touch /etc/kubernetes/pki/note"


@pytest.fixture
def started_over(monkeypatch):
    """The programs whose recorded calls could not be replayed."""
    programs, replay_failed = [], Kernel.replay_failed

    def record(kernel, process):
        programs.append(process.program)
        replay_failed(kernel, process)

    monkeypatch.setattr(Kernel, "replay_failed", record)
    return programs


def import_file(name):
    return forks.unpack(io.BytesIO((FIXTURES / name).read_bytes()), "old")


def import_and_migrate(name):
    """Store the rows as the release wrote them, and leave their conversion to the migration."""
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(reading.upgrade_servers, "FILE_VERSION", 0)
        cluster = import_file(name)
    MIGRATION.upgrade_containers(apps, None)
    return cluster


def api_server_process(cluster):
    tasks = (row.data["task"] for row in Container.objects.filter(cluster=cluster, name="kube-apiserver"))
    (process,) = (each for task in tasks for each in task["processes"] if each["program"] == "kube-apiserver")
    return process


@pytest.mark.django_db
@pytest.mark.parametrize("open_cluster", [import_file, import_and_migrate])
@pytest.mark.parametrize("name", ["aea12f78-rich.cvz", "versions/cluster.cvz"])
def test_an_api_server_replays_its_calls_and_keeps_its_connection(open_cluster, name, started_over):
    cluster = open_cluster(name)
    descriptors = api_server_process(cluster)["fds"]
    world = resume("old")
    before = containers(world)
    assert on_workstation(world, TOUCH_CERTIFICATES).status == 0
    run(world, 10)
    assert "kube-apiserver" not in started_over
    assert api_server_process(cluster)["fds"] == descriptors
    assert containers(world).items() >= {key: value for key, value in before.items() if "kube-" in key[1]}.items()


def with_converted_process(world, is_wanted, change):
    """Give the matching process its old form, and return a copy of the cluster after the migration."""
    run(world, 5)
    for row in Container.objects.filter(cluster=world.cluster):
        for process in filter(is_wanted, row.data["task"]["processes"]):
            change(process)
            row.save()
    MIGRATION.upgrade_containers(apps, None)
    return World.as_it_was(checkpoint.take(world.cluster, now=world.now), "copy")


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("directive", "is_valid"), [("gzip on", True), ("gzip yes", False)])
def test_nginx_exits_with_its_own_error_if_it_ran_with_an_invalid_configuration(directive, is_valid):
    world, site = World(workers=1), "/etc/nginx/conf.d/default.conf"
    text = f"server {{ listen 80; {directive}; }}"
    on_workstation(world, "kubectl run web --image nginx --restart Never; sleep 10")
    assert on_workstation(world, f"kubectl exec web -- sh -c \"echo '{text}' > {site}\"").status == 0

    def load_site(process):
        process["state"]["loaded"]["files"][site] = text

    world = with_converted_process(world, lambda process: process["program"] == "nginx", load_site)
    run(world, 5)
    assert world.get("pods", "default", "web")["status"]["phase"] == ("Running" if is_valid else "Failed")
    assert ('[emerg] 1#1: invalid value "yes" in "gzip" directive' in "".join(log(world, "web"))) != is_valid


@pytest.mark.django_db(transaction=True)
def test_a_stand_in_for_the_conversion_webhook_keeps_running():
    world = World(workers=1)
    on_workstation(world, "kubectl run hook --image example.com/hook:1 --port 443; sleep 10")

    def make_agnhost(process):
        process.update(program="agnhost", argv=["agnhost", "crd-conversion-webhook"])

    world = with_converted_process(world, lambda process: process["program"] == "stand-in/server", make_agnhost)
    task = Container.objects.get(cluster=world.cluster, name="hook").data["task"]
    assert [process["program"] for process in task["processes"] if not process["hidden"]] == ["stand-in/server"]


def subjects_of_node_binding(rows):
    return [json.loads(value).get("subjects") for value in rows]


def test_a_file_loses_the_binding_of_all_nodes():
    with (FIXTURES / "6d0b96d3-rich.cvz").open("rb") as file:
        parts = read(file)[1].parts
    values = [
        row["value"] for model in (ClusterObject, Revision) for row in parts[model] if row["key"] == NODE_BINDING_KEY
    ]
    assert subjects_of_node_binding(values) == [None, None]


@pytest.mark.usefixtures("migrated_database")
@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_a_database_loses_the_binding_of_all_nodes():
    values = ClusterObject.objects.filter(key=NODE_BINDING_KEY).values_list("value", flat=True)
    assert subjects_of_node_binding(values) == [None] * Cluster.objects.count()


@pytest.mark.parametrize(
    "metadata",
    [
        {"managedFields": [{"manager": "kubectl", "fieldsV1": {"f:subjects": {}}}]},
        {"annotations": {"rbac.authorization.kubernetes.io/autoupdate": "false"}},
    ],
)
def test_a_binding_that_a_client_wrote_or_protected_stays(metadata):
    text = json.dumps({"metadata": metadata, "subjects": ALL_NODES})
    assert upgrade_node_binding(text) == text
