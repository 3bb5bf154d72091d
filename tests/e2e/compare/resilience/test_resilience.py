"""The rows of a resilience report agree with the recordings of a real cluster."""

from dataclasses import replace

import pytest

from tests.support.compare.resilience import recordings
from tests.support.compare.resilience.agreement import Outcome, difference
from tests.support.compare.resilience.recorder import FAULTS
from tests.support.compare.resilience.simulated import outcomes_of
from tests.support.soak import sweep

OUTAGE = Outcome(failed=100, outage_s=50, outage_share=1.0)
SLOW = replace(OUTAGE, outage_s=100, had_no_ready_pod=True, starts_s=[27], stop_s=27)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("design", sweep(recordings.DESIGNS, ["one-replica"]))
def test_a_design_has_the_outcomes_of_a_real_cluster(design):
    simulated = outcomes_of(design)
    differences = {fault: difference(recordings.read(fault)[design], simulated[fault]) for fault in FAULTS}
    assert differences == dict.fromkeys(FAULTS, "")


@pytest.mark.parametrize(
    ("real", "simulated", "agrees"),
    [
        (OUTAGE, replace(OUTAGE, outage_s=65), True),
        (OUTAGE, replace(OUTAGE, outage_s=66), False),
        (replace(OUTAGE, outage_s=300), replace(OUTAGE, outage_s=270), True),
        (replace(OUTAGE, outage_s=300), replace(OUTAGE, outage_s=269), False),
        (OUTAGE, replace(OUTAGE, outage_share=0.33), False),
        (OUTAGE, replace(OUTAGE, has_recovered=False), False),
        (Outcome(failed=1, outage_s=1), Outcome(), False),
        (Outcome(is_blocked=True), Outcome(), False),
        (SLOW, OUTAGE, True),
        (replace(SLOW, had_no_ready_pod=False), OUTAGE, False),
    ],
)
def test_the_rule_of_agreement(real, simulated, agrees):
    assert (difference(real, simulated) == "") == agrees
