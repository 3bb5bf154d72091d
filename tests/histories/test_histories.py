"""A few histories, and the completeness of their steps. `make histories` runs a thousand."""

import itertools

import pytest

from core.engine.injection.dispatch import VERBS
from core.engine.roles import CONTROL_PLANE
from tests.histories import faults
from tests.histories.history import history_of
from tests.histories.instance import Kill
from tests.histories.operations import WEIGHTS

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]


def play(seed):
    with history_of(seed) as history:
        history.play()
        return list(history.instance.cluster.revisions.order_by("id").values_list("revision", "key", "time"))


@pytest.mark.parametrize("seed", [3, 7, 14])
def test_a_history_passes(seed):
    assert play(seed)


def test_a_seed_repeats_its_history():
    assert play(0) == play(0)


def test_a_cluster_converges_after_every_operation():
    with history_of(0) as history:
        for operation in WEIGHTS:
            history.operate(operation)
            history.run(0.5)
            history.client.write()
        history.converge()
        history.verify()


def test_histories_draw_every_verb():
    assert {verb for _, verb in faults.FAULTS} == set(VERBS)
    assert set(faults.ARGUMENTS) == set(VERBS), "give a new verb its arguments in tests/histories/faults.py"
    with history_of(0) as history:
        for kind, verb in faults.FAULTS:
            assert faults.draw(history.instance.cluster, history.random, kind, verb), f"no target of the kind {kind}"


@pytest.mark.parametrize(
    ("shares_commit", "after_commit", "replicas", "pods"),
    [(False, False, 2, 2), (False, True, 3, 2), (True, False, 2, 2), (True, True, 3, 3)],
)
def test_a_killed_worker_leaves_its_transaction_only_if_it_has_committed(shares_commit, after_commit, replicas, pods):
    """With group commit, the transaction that scales the ReplicaSet also creates its Pod."""
    with history_of(0) as history:
        instance = history.instance
        instance.shares_commit = itertools.repeat(shares_commit)
        history.client.send("patch", "deployments.apps", "web", {"spec": {"replicas": 3}})
        instance.kills[CONTROL_PLANE] = Kill(1, after_commit)
        history.run(0.5)
        (replica_set,) = history.snapshot().all("replicasets.apps")
        assert CONTROL_PLANE not in instance.drivers
        assert replica_set["spec"]["replicas"] == replicas
        assert len(history.snapshot().pods(app="web")) == pods
