"""A rollout ends after `kill -9` of any process, even if no later write wakes the workers."""

import pytest

from bench.manifests import deployment
from tests.support.kills.victims import BEAT, REDIS, WEB, WORKER, kill
from tests.support.machine import Machine, eventually

pytestmark = pytest.mark.timeout(300)


@pytest.mark.parametrize("victim", [WORKER, REDIS, BEAT, WEB])
@pytest.mark.soak
def test_rollout_finishes_after_kill_of(victim: str, empty_machine: Machine):
    cluster = empty_machine.create_cluster(f"kill-{victim}", workers=4, profile="instant")
    eventually(lambda: len(cluster.get("/api/v1/nodes")["items"]) == 4, 60)
    acknowledged = cluster.post("/apis/apps/v1/namespaces/default/deployments", deployment(120))
    assert acknowledged.status_code == 201
    eventually(lambda: cluster.pods(), 30, 0.02)
    kill(empty_machine, victim, 0)
    eventually(empty_machine.answers, 30)
    eventually(lambda: len(cluster.ready_pods()) == 120, 60, 0.3)
    assert len(cluster.pods()) == 120, "no duplicate pods"
    cluster.delete()
