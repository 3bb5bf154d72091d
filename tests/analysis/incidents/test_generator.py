"""A sample of `make bench NAME=incidents`: one harmful seed for each application and layout, and for each other kind."""

import pytest

from tests.support.analysis.incidents.generator import run_trial
from tests.support.analysis.incidents.mistakes import MISTAKES, run_mistake
from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.analysis.incidents.report import columns_of, restores_service
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
@pytest.mark.parametrize(
    "seed", [364052346, 364052401, 8, 15, 10, 29, 795543760, 795543809, 408020748, 408020768, 408020855, 408020869]
)
def test_all_readers_name_the_one_harmful_change(seed: int) -> None:
    trial = run_trial(seed)
    assert trial.verdict == "named", trial.change
    assert len(agreed_incidents(trial.world)) == 1


@pytest.mark.soak
def test_a_slow_rollout_does_not_count_as_harm() -> None:
    trial = run_trial(44403372)
    assert ("periodSeconds" in trial.change, trial.verdict) == (True, "harmless")


@pytest.mark.parametrize("kind", sweep(MISTAKES, checked=["combined"]))
def test_each_kind_of_mistake_harms_the_client_and_is_named(kind: str) -> None:
    assert columns_of(run_mistake(kind, 1)) == ["seeds", "harmful", "raised", "cause named"]


def test_harm_does_not_depend_on_detection(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tests.support.analysis.incidents.mistakes.incidents", lambda view: [])
    assert run_mistake("combined", 1).verdict == "undetected"


@pytest.mark.soak
def test_commands_are_right_only_if_the_client_is_served() -> None:
    world = run_mistake("combined", 1).world
    assert not restores_service(world, ["kubectl scale deployment web --replicas=1"])
    assert restores_service(world, ["kubectl set selector service web app=web"])
