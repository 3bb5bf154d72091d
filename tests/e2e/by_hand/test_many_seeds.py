"""The tests of `test_handing_back.py` with more seeds, in both layouts."""

import random

import pytest

from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.by_hand_runs import (
    decide_badly_and_hand_back,
    follow_advice_and_hand_back,
)

pytestmark = [pytest.mark.django_db, pytest.mark.soak]
LAYOUTS = ("managed", "kubeadm")


@pytest.mark.parametrize("role", ManualRole)
@pytest.mark.parametrize("seed", range(60))
def test_the_real_loop_leaves_the_result_of_its_advice_alone(seed, role):
    follow_advice_and_hand_back(seed, LAYOUTS[seed % 2], role)


@pytest.mark.parametrize("seed", range(150))
def test_the_cluster_converges_after_random_decisions(seed):
    draw = random.Random(seed)
    roles = draw.sample(list(ManualRole), draw.choice([1, 1, 2, 4]))
    decide_badly_and_hand_back(seed, LAYOUTS[seed % 2], roles)
