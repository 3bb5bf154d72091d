"""The metrics of etcd's members follow elections, and agree with etcdctl."""

import json

import pytest

from core.analysis.readmodel.secrecy import INTERNALS, UNTIL_DEBRIEF
from core.kubernetes.apiserver.http.request_metrics import request_families
from core.lib.metrics.exposition import render
from core.models import LabRun
from core.simulator.faults import act
from tests.support.lib.metrics.pages import Page, scrape
from tests.support.linux.programs.node.etcd import etcd_world, succeed
from tests.support.world import World

MEMBERS = ("etcd-0", "etcd-1", "etcd-2")
FSYNC, REQUEST = "etcd_disk_wal_fsync_duration_seconds", "apiserver_request_duration_seconds"
PATH = "/metrics/cluster-viz/etcd"


@pytest.fixture
def world(transactional_db):
    return World(workers=0, members=3)


def values(api, name, members=MEMBERS):
    return [scrape(api, f"{PATH}/{member}").value(f"etcd_server_{name}") for member in members]


def fault(world, *words):
    act(world.cluster, *words, now=world.clock.now)
    world.run(5)


def test_an_election_is_counted_and_a_restart_resets_the_count(world, api):
    assert (values(api, "is_leader"), values(api, "leader_changes_seen_total")) == ([1, 0, 0], [1, 1, 1])
    fault(world, "kill", "etcd-0")
    down = api.get(f"{PATH}/etcd-0")
    assert (down.code, down.json["message"]) == (503, "the etcd member etcd-0 is stopped, so it serves no metrics")
    assert sum(values(api, "is_leader", MEMBERS[1:])) == 1
    fault(world, "restart", "etcd-0")
    assert (values(api, "has_leader"), values(api, "leader_changes_seen_total")) == ([1, 1, 1], [1, 2, 2])
    assert api.get(f"{PATH}/etcd-9").code == 404


def test_a_drill_hides_running_and_stopped_members_alike(world, api):
    fault(world, "kill", "etcd-0")
    run = LabRun.objects.create(cluster=world.cluster, lab="drill", fog={INTERNALS: UNTIL_DEBRIEF})
    assert [api.get(f"{PATH}/{member}").code for member in MEMBERS] == [403, 403, 403]
    run.delete()
    assert [api.get(f"{PATH}/{member}").code for member in MEMBERS] == [503, 200, 200]


def test_a_member_that_is_cut_off_has_no_leader_and_falls_behind(world, api):
    fault(world, "partition", "etcd-2", "etcd-0")
    fault(world, "partition", "etcd-2", "etcd-1")
    world.create("namespaces", {"metadata": {"name": "new"}})
    assert values(api, "has_leader") == [1, 1, 0]
    first, second, third = values(api, "proposals_committed_total")
    assert first == second > third


def test_the_metrics_are_served_without_a_quorum(world, api):
    fault(world, "kill", "etcd-1")
    fault(world, "kill", "etcd-2")
    assert values(api, "has_leader", ["etcd-0"]) == [0]


def test_port_2381_of_a_control_plane_node_agrees_with_etcdctl(transactional_db):
    line = "etcdctl endpoint status -w json; curl -sf http://127.0.0.1:2381/metrics"
    first, _, text = succeed(etcd_world(1), line).partition("\n")
    status, page = json.loads(first)[0]["Status"], Page(text)
    assert page.value("etcd_server_id", server_id=f"{status['leader']:x}") == page.value("etcd_server_is_leader") == 1
    assert page.value("etcd_mvcc_db_total_size_in_bytes") == status["dbSize"]
    assert page.value("etcd_server_quota_backend_bytes") == status["dbSizeQuota"]
    assert page.value("etcd_server_proposals_committed_total") == status["raftIndex"]
    assert page.value("etcd_debugging_mvcc_current_revision") == status["header"]["revision"]


def test_a_slow_disk_shows_in_the_durations_of_fsyncs_and_of_requests(world, api):
    def slower(page, name, bound, **labels):
        return page.value(f"{name}_count", **labels) - page.value(f"{name}_bucket", le=bound, **labels)

    fault(world, "slow", "etcd-0", "300ms")
    world.create("namespaces", {"metadata": {"name": "new"}})
    world.run(5)
    slow, healthy = (scrape(api, f"{PATH}/{member}") for member in MEMBERS[:2])
    assert slow.types[f"{FSYNC}_bucket"] == "histogram"
    assert (slower(slow, FSYNC, "0.512"), slower(healthy, FSYNC, "0.001")) == (0, 0)
    assert 0 < slow.value(f"{FSYNC}_sum") == pytest.approx(0.3 * slower(slow, FSYNC, "0.256"))

    page = Page(render(request_families(world.host.server)))
    labels = {"verb": "POST", "resource": "serviceaccounts", "subresource": ""}
    assert (slower(page, REQUEST, "0.2", **labels), slower(page, REQUEST, "1", **labels)) == (1, 0)
    assert 0.3 <= page.value(f"{REQUEST}_sum", **labels) <= 1
    assert page.value(f"{REQUEST}_count", **labels) == page.value("apiserver_request_total", **labels)

    fault(world, "kill", "etcd-1")
    fault(world, "restart", "etcd-1")
    assert scrape(api, f"{PATH}/etcd-1").value(f"{FSYNC}_count") < healthy.value(f"{FSYNC}_count")
