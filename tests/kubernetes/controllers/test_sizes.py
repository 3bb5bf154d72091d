"""The arithmetic of a rollout: its two promises, whatever pods do."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.controllers.workloads.deployment.sizes import (
    Limits,
    limits,
    proportional_sizes,
    replica_annotations,
    size_of_new,
    sizes_of_old,
)
from core.kubernetes.controllers.workloads.replicas import scaled


def replica_set(name, replicas, available=0, age=0, **annotations):
    return {
        "metadata": {"name": name, "creationTimestamp": f"2026-01-{28 - age:02}T00:00:00Z", "annotations": annotations},
        "spec": {"replicas": replicas},
        "status": {"availableReplicas": available},
    }


def deployment(replicas, **rolling):
    return {"spec": {"replicas": replicas, "strategy": {"type": "RollingUpdate", "rollingUpdate": rolling}}}


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        (deployment(10), (10, 3, 2)),
        (deployment(10, maxSurge="100%", maxUnavailable=0), (10, 10, 0)),
        (deployment(2, maxSurge=0, maxUnavailable="25%"), (2, 0, 1)),
        (deployment(2, maxSurge=0, maxUnavailable=5), (2, 0, 2)),
        ({"spec": {"strategy": {"type": "Recreate"}}}, (1, 0, 0)),
    ],
    ids=["a quarter, up and down", "twice as many", "of few pods one at least", "no more than there are", "recreate"],
)
def test_a_strategy_allows(spec, expected):
    assert limits(spec) == expected


COUNTS = st.integers(0, 12)


@given(st.integers(1, 12), COUNTS, COUNTS, st.integers(0, 3), st.randoms(use_true_random=False))
def test_a_rollout_keeps_its_promises_and_ends(replicas, surge, unavailable, broken, random):
    """Pods become available in any order; `broken` pods of the old version never are."""
    limit = limits(deployment(replicas, maxSurge=surge, maxUnavailable=unavailable))
    old = [replica_set("old", replicas, replicas - min(broken, limit.unavailable, replicas), age=1)]
    new = replica_set("new", 0)
    sets = [*old, new]
    for _ in range(20 * replicas + 20):
        total = sum(entry["spec"]["replicas"] for entry in sets)
        new["spec"]["replicas"] = size_of_new(limit, new["spec"]["replicas"], total)
        assert sum(entry["spec"]["replicas"] for entry in sets) <= limit.max_total
        for name, size in sizes_of_old(limit, new, old).items():
            (shrunk,) = (entry for entry in old if entry["metadata"]["name"] == name)
            gone = shrunk["spec"]["replicas"] - size
            sick = shrunk["spec"]["replicas"] - shrunk["status"]["availableReplicas"]
            shrunk["spec"]["replicas"] = size
            shrunk["status"]["availableReplicas"] -= max(0, gone - sick)
        assert sum(entry["status"]["availableReplicas"] for entry in sets) >= limit.min_available
        waiting = new["spec"]["replicas"] - new["status"]["availableReplicas"]
        new["status"]["availableReplicas"] += random.randint(min(1, waiting), waiting)
        if not old[0]["spec"]["replicas"] and new["status"]["availableReplicas"] == replicas:
            break
    assert (new["spec"]["replicas"], old[0]["spec"]["replicas"]) == (replicas, 0)


def test_what_does_not_work_anyway_goes_first():
    old = [replica_set("older", 3, 3, age=2), replica_set("broken", 3, 0, age=1)]
    assert sizes_of_old(Limits(4, 2, 1), None, old) == {"broken": 0}


@pytest.mark.parametrize(
    ("replicas", "sizes", "expected"),
    [
        (20, {"old": 8, "new": 2}, {"old": 16, "new": 4}),
        (5, {"old": 8, "new": 2}, {"old": 4, "new": 1}),
        (0, {"old": 8, "new": 2}, {"old": 0, "new": 0}),
        (10, {"old": 8, "new": 2}, {"old": 8, "new": 2}),
    ],
    ids=["twice as many", "half as many", "none", "as many"],
)
def test_a_deployment_scaled_in_a_rollout_keeps_its_shares(replicas, sizes, expected):
    before = replica_annotations(Limits(10, 0, 0))
    active = [replica_set(name, size, size, age=name == "old", **before) for name, size in sizes.items()]
    assert proportional_sizes(deployment(replicas), Limits(replicas, 0, 0), active) == expected


@given(st.integers(0, 50), st.lists(st.integers(1, 9), min_size=1, max_size=4))
def test_shares_never_fall_below_what_is_wanted(replicas, sizes):
    """Going down, the largest set may have too few to make up for the rounding; the next look takes them."""
    before = replica_annotations(Limits(sum(sizes), 0, 0))
    active = [replica_set(f"set-{at}", size, size, age=at, **before) for at, size in enumerate(sizes)]
    shares = proportional_sizes(deployment(replicas), Limits(replicas, 0, 0), active)
    assert replicas <= sum(shares.values()) <= max(replicas, sum(sizes))
    assert sum(shares.values()) == replicas or 0 in shares.values()


@pytest.mark.parametrize(("value", "up", "pods"), [(3, True, 3), ("25%", True, 3), ("25%", False, 2), ("0%", True, 0)])
def test_a_share_is_rounded(value, up, pods):
    assert scaled(value, 10, up=up) == pods
