"""Each check of a history can fail."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from core.kubernetes.kubelet import PodWorkers
from core.kubernetes.runtime.records import Rules
from core.lib.kube.node_pools import NODE_POOLS
from tests.support.histories import checks
from tests.support.histories.history import Violation, history_of

pytestmark = pytest.mark.django_db(transaction=True)


def web(state):
    return state.pods(app="web")[0]


def client_log(state):
    return state.logs[state.pods(app="client")[0]["metadata"]["name"]]


def misdirect(state):
    disk = state.disks["worker-1"]
    rules = disk.note(Rules)
    disk.notes.put(replace(rules, text=rules.text.replace(web(state)["status"]["podIP"], "10.244.9.9")))


def duplicate(shelf):
    shelf.put(replace(next(iter(shelf)), id="duplicate"))


def add_pool_without_machines(state):
    status = {"readyReplicas": 1, "updatedReplicas": 1, "machines": [{"name": "batch-9"}]}
    pool = {"kind": "NodePool", "metadata": {"name": "batch"}, "spec": {"replicas": 1}, "status": status}
    state.all(NODE_POOLS).append(pool)


DAMAGE = [
    (checks.pools_match_machines, add_pool_without_machines),
    (checks.nodes_are_ready, lambda state: state.all("nodes")[0]["status"]["conditions"].clear()),
    (checks.nodes_are_ready, lambda state: state.all("nodes").pop()),
    (checks.components_run, lambda state: setattr(state.components[0], "state", "stopped")),
    (checks.workloads_are_ready, lambda state: web(state)["status"]["conditions"].clear()),
    (checks.workloads_are_ready, lambda state: state.all("pods").remove(web(state))),
    (checks.members_agree, lambda state: setattr(state.members[0], "term", 99)),
    (checks.members_agree, lambda state: state.members[0].runs.clear()),
    (checks.endpoints_match_pods, lambda state: web(state)["status"].update(podIP="10.244.9.9")),
    (checks.nothing_is_orphaned, lambda state: state.all("replicasets.apps").clear()),
    (checks.nothing_is_orphaned, lambda state: state.all(checks.ATTACHMENTS)[0]["spec"].update(nodeName="gone")),
    (checks.rules_match_pods, misdirect),
    (checks.containers_match_pods, lambda state: duplicate(state.disks["worker-1"].containers)),
    (checks.containers_match_pods, lambda state: duplicate(state.disks["worker-1"].sandboxes)),
    (checks.caches_match_store, lambda state: state.cached_pods["worker"].pop()),
    (checks.data_is_intact, lambda state: state.logs["store-0"].clear()),
    (checks.data_is_intact, lambda state: client_log(state).pop(0)),
    (checks.requests_succeed, lambda state: client_log(state).append(client_log(state).pop()[:-1] + "1")),
]


def test_each_check_finds_its_damage():
    assert {check for check, _ in DAMAGE} == set(checks.CHECKS)
    with history_of(0) as history:
        assert not checks.first_violation(history.snapshot())
        for check, damage in DAMAGE:
            state = history.snapshot()
            damage(state)
            assert checks.first_violation(state).startswith(check.__name__)


def test_a_cluster_that_does_not_converge_fails():
    with history_of(0) as history, patch("tests.support.histories.history.CONVERGENCE_MAX", 10):
        template = {"spec": {"containers": [{"name": "main", "command": ["false"]}]}}
        history.client.send("patch", "deployments.apps", "web", {"spec": {"template": template}})
        with pytest.raises(Violation, match="workloads_are_ready"):
            history.converge()


def test_failing_load_fails():
    with history_of(0) as history:
        history.apply(("fail-http", "service/default/web", "10%"))
        with pytest.raises(Violation, match="steady load failed"):
            history.verify()


def test_a_lost_write_fails():
    with history_of(0) as history:
        history.client.write()
        history.instance.cluster.objects_now.filter(name="write-1").delete()
        with pytest.raises(Violation, match="creation of write-1 was lost"):
            history.verify()


def test_the_model_rejects_a_lost_deletion_and_a_write_that_survives_a_rewind():
    with history_of(0) as history:
        client = history.client
        client.write()
        client.writes.append(replace(client.writes[0], verb="delete"))
        assert "deletion of write-1 was lost" in next(client.violations(["write-1"]))
        client.reconnect(history.instance.started)
        assert "went back to" in next(client.violations(["write-1"]))
        assert not list(client.violations([]))


@pytest.mark.parametrize(
    "defect",
    [
        patch.object(PodWorkers, "reconcile", autospec=True, side_effect=KeyError),
        patch.object(PodWorkers, "start", side_effect=KeyError),
        patch("core.linux.kernel.calls.pacing.PacingCalls.monotonic", side_effect=KeyError),
    ],
    ids=["reconciliation", "loop", "program"],
)
def test_an_internal_error_fails(defect):
    with history_of(0) as history, defect:
        history.instance.restart()
        with pytest.raises(Violation, match="internal error"):
            history.run(25)
