"""The simulated control plane has the outcomes that `make compare NAME=faults` finds on a real one."""

import pytest

from tests.support.compare.faults.outcomes import FAULTS, apply, outcome_of
from tests.support.compare.faults.simulated import SimulatedControlPlane
from tests.support.soak import sweep

CHECKED = ("lost-quorum", "no-space", "restore")


@pytest.mark.django_db
@pytest.mark.parametrize("name", sweep(FAULTS, CHECKED))
def test_a_fault_has_the_outcome_of_a_real_control_plane(name):
    fault = FAULTS[name]
    assert outcome_of(apply(fault, SimulatedControlPlane(fault.expires))) == fault.expect
