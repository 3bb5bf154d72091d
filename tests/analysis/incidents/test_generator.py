"""A sample of `make incidents`: one harmful seed for each application and layout."""

import pytest

from tests.support.analysis.incidents.generator import run_trial
from tests.support.analysis.incidents.readers import agreed_incidents

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]


@pytest.mark.parametrize(
    "seed", [364052346, 364052401, 8, 15, 10, 29, 795543760, 795543809, 408020748, 408020768, 408020855, 408020869]
)
def test_all_readers_name_the_one_harmful_change(seed: int) -> None:
    trial = run_trial(seed)
    assert trial.verdict == "named", trial.change
    assert len(agreed_incidents(trial.world)) == 1


def test_a_slow_rollout_does_not_count_as_harm() -> None:
    trial = run_trial(44403372)
    assert ("periodSeconds" in trial.change, trial.verdict) == (True, "harmless")
