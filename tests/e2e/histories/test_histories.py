"""A few histories, and the completeness of their steps. `make histories` runs a thousand."""

import pytest

from core.simulator.engine.injection.dispatch import VERBS
from tests.support.histories import faults
from tests.support.histories.baselines import POOL_SHAPES
from tests.support.histories.history import POOL_EVERY, history_of, play_seed
from tests.support.histories.instance import Kill
from tests.support.histories.operations import WEIGHTS, change_pool
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)


def play(seed):
    with history_of(seed) as history:
        history.play()
        return list(history.instance.cluster.revisions.order_by("id").values_list("revision", "key", "time"))


# A worker is fenced in a control loop (15) and a shell (404).
@pytest.mark.parametrize("seed", sweep([3, 7, 14, 15, 404], checked=[404]))
def test_a_history_passes(seed):
    assert play(seed)


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(200))
def test_a_history_with_a_node_pool_passes(seed):
    with history_of(seed, shapes=POOL_SHAPES) as history:
        for _ in range(2):
            history.operate(change_pool)
            history.step()
        history.play()


@pytest.mark.soak
def test_make_histories_has_seeds_in_which_a_node_pool_fails():
    assert {"fail-create nodepool", "fail-join nodepool"} & play_seed(POOL_EVERY - 1).keys()


@pytest.mark.soak
def test_a_seed_repeats_its_history():
    assert play(0) == play(0)


@pytest.mark.soak
def test_a_cluster_converges_after_every_operation():
    with history_of(0) as history:
        for operation in WEIGHTS:
            history.operate(operation)
            history.run(0.5)
            history.client.write()
        history.converge()
        history.verify()


@pytest.mark.quick
def test_histories_draw_every_verb():
    assert {verb for _, verb in faults.FAULTS} == set(VERBS)
    assert set(faults.ARGUMENTS) == set(VERBS)
    with history_of(0) as history:
        for kind, verb in faults.FAULTS:
            assert faults.draw(history.instance.cluster, history.random, kind, verb), f"no target of the kind {kind}"


@pytest.mark.parametrize(
    ("after_commit", "replicas", "pods"),
    [(False, 2, 2), (True, 3, 3)],
)
def test_a_killed_worker_leaves_its_transaction_only_if_it_has_committed(after_commit, replicas, pods):
    """The slice that scales the ReplicaSet also creates its Pod."""
    with history_of(0) as history:
        instance = history.instance
        history.client.send("patch", "deployments.apps", "web", {"spec": {"replicas": 3}})
        instance.kill = Kill(1, after_commit)
        history.run(0.5)
        (replica_set,) = history.snapshot().all("replicasets.apps")
        assert instance.driver is None
        assert replica_set["spec"]["replicas"] == replicas
        assert len(history.snapshot().pods(app="web")) == pods
