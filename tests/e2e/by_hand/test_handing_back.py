"""What the real loops find after you have done their job. `test_many_seeds.py` tries more clusters."""

import pytest

from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.by_hand_runs import (
    decide_badly_and_hand_back,
    follow_advice_and_hand_back,
)

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("role", ManualRole)
def test_the_real_loop_leaves_the_result_of_its_advice_alone(role):
    assert follow_advice_and_hand_back(1, "managed", role)


@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
def test_the_cluster_converges_after_random_decisions_in_all_roles(layout):
    assert decide_badly_and_hand_back(1, layout, list(ManualRole))
