"""Safety under random faults, and liveness once they are over."""

from typing import Any

import pytest

from core.kubernetes.etcd.raft import Role
from core.kubernetes.etcd.raft import step as steps
from tests.support.kubernetes.etcd.simulation import STEPS, Simulation
from tests.support.kubernetes.etcd.slow_simulation import SlowSimulation
from tests.support.soak import cases

BLOCK = 30  # seeds


@pytest.mark.parametrize("block", cases(1, 667))
def test_safety_holds_and_healing_brings_progress(block: int) -> None:
    for seed in range(block * BLOCK, (block + 1) * BLOCK):
        simulation = (SlowSimulation if seed % 2 else Simulation)(seed)
        simulation.run(STEPS)
        simulation.heal()


def test_the_same_seed_gives_the_same_run() -> None:
    def trace(seed: int) -> Any:
        simulation = SlowSimulation(seed)
        simulation.run(STEPS)
        return simulation.leaders, simulation.decided, simulation.wire, simulation.random.random()

    assert trace(5) == trace(5)


def test_the_runs_are_eventful() -> None:
    """A schedule of faults under which nobody is ever elected breaks nothing: so what happens is counted."""
    slow = [SlowSimulation(seed) for seed in range(1, 20, 2)]
    runs = [*(Simulation(seed) for seed in range(0, 20, 2)), *slow]
    for simulation in runs:
        simulation.run(STEPS)
    assert sum(len(simulation.leaders) for simulation in runs) > 3 * len(runs), "elections"
    assert sum(simulation.newest for simulation in runs) > 20 * len(runs), "decisions"
    assert sum(len(simulation.reads) for simulation in runs) > 20 * len(runs), "reads"
    assert sum(simulation.newest for simulation in slow) > 20 * len(slow), "decisions despite delays"
    assert sum(simulation.lost_writes for simulation in slow) > len(slow), "crashes during an fsync"
    assert {simulation.pre_vote for simulation in slow} == {True, False}


@pytest.mark.quick
def test_every_role_has_its_handlers() -> None:
    assert set(steps.HANDLERS) == set(Role)
