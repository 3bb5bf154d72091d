"""An old Pod does not hide a fault from the test of a cause."""

import pytest

from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.fixes.verification import Outcome
from core.analysis.incidents.undo import try_undo
from core.simulator.jobs.runner import state_of
from tests.support.analysis.incidents.fix_cases import LATENT, base, play
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
def test_the_rollout_that_revealed_a_broken_configmap_is_not_confirmed():
    world = play(base(), *LATENT, 30)
    rollout = ChangeLog(view_of(world)).writes("deployments.apps", "default")[0]
    result = try_undo(state_of(world.cluster, world.now), rollout, ["object/deployments.apps/default/web"])
    assert result.outcome == Outcome.CONTINUES
