"""A cluster file has the edits of each node without credentials, and an import checks them."""

import gzip
from io import BytesIO

import pytest

from core.models import Cluster, KernelTable
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import BadFile
from tests.support.analysis.incidents.generator import ssh
from tests.support.traffic.clusters import kubectl
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def export(world: World) -> bytes:
    with in_virtual_time(world):
        return forks.pack(Cluster.read(world.cluster.pk))


def test_the_earlier_content_of_a_file_loses_its_token():
    world = World(members=1)
    world.run(5)
    token = kubectl(world, "create token default").strip()
    for line in (f"echo {token} > /etc/token", "rm /etc/token"):
        ssh(world, "worker-1", line)
        world.run(15)
    signed, _, signature = token.rpartition(".")
    file = export(world)
    assert signed.encode() in gzip.decompress(file)
    assert signature.encode() not in gzip.decompress(file)
    assert KernelTable.objects.filter(cluster=forks.unpack(BytesIO(file), "copy"), name="edits").exists()


@pytest.mark.parametrize(
    ("count", "fields"),
    [
        (101, {}),
        (1, {"path": "motd"}),
        (1, {"time": -1e300}),
        (1, {"before": {"kind": "unknown"}}),
        (1, {"path": "/etc/" + "x" * 300_000}),
    ],
)
def test_an_import_refuses_edits_that_no_node_records(count, fields):
    world = World(members=1)
    ssh(world, "worker-1", "echo hello > /etc/motd")
    world.run(15)
    note = KernelTable.objects.get(name="edits")
    note.data["files"] = [note.data["files"][0] | fields] * count
    note.save()
    with pytest.raises(BadFile, match="the record is invalid"):
        forks.unpack(BytesIO(export(world)), "copy")
