"""What the real loops find after you have done their job. `test_many_seeds.py` has more seeds."""

import pytest

from core.analysis.by_hand.model import Verb
from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.by_hand_runs import (
    decide_badly_and_hand_back,
    follow_advice_and_hand_back,
)
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("role", "seed", "layout", "needed"),
    [
        in_soak(ManualRole.REPLICA_SET, 2, "managed", Verb.ADOPT_POD),
        in_soak(ManualRole.REPLICA_SET, 11, "kubeadm", Verb.UPDATE_STATUS),
        (ManualRole.SCHEDULER, 0, "managed", Verb.BIND),
        (ManualRole.ENDPOINT_SLICE, 2, "managed", Verb.UPDATE_SLICES),
        in_soak(ManualRole.NODE_LIFECYCLE, 3, "kubeadm", Verb.MARK_NODE_UNKNOWN),
    ],
)
def test_the_real_loop_leaves_the_result_of_its_advice_alone(role, seed, layout, needed):
    assert needed in {action.verb for action in follow_advice_and_hand_back(seed, layout, role)}


@pytest.mark.soak
@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
def test_the_cluster_converges_after_random_decisions_in_all_roles(layout):
    assert decide_badly_and_hand_back(1, layout, list(ManualRole))
