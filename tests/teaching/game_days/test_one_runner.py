"""A prediction, a game day and a resilience report agree on the same fault."""

from dataclasses import replace

import pytest

from core.analysis.incidents.impact.serialization import report_of
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.measuring.copies import restored
from core.analysis.resilience.results import Options
from core.analysis.resilience.table import Table
from core.lib.kube.objects import Key
from core.teaching.drills.setup import set_up
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.game_days.budget import Objective
from core.teaching.game_days.measuring import measure
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import START
from tests.support.analysis.incidents.predictions import last_estimate

RATE, SECONDS = 30, 70


@pytest.mark.django_db(transaction=True)
def test_lost_node_fails_the_same_requests():
    lab = lab_named("losing-a-node")
    api = tuple(obj for obj in lab.beginning.objects if obj["metadata"]["name"] == "api")
    beginning = replace(lab.beginning, objects=api)
    script = read_script("test", f"> kubectl scale deployment api --replicas=3\n> load service/default/api {RATE}")
    state = set_up(beginning, script, 1, START).state

    *_, row = Table(Baseline(state, workloads=("Deployment/default/api",)), Options(faults=("node",)), workers=1).run()

    objective = Objective(50, 999, SECONDS, RATE)
    step = replace(
        lab.experiment, objective=objective, tiers=(Key("default", "api"),), faults=f"at 0s kill {row.target}"
    )
    game_day = measure(state, beginning, step)

    impact = report_of(last_estimate(restored(state).state(), PlannedFault("kill", row.target), ahead=SECONDS))
    predicted = sum(piece["failed"] for service in impact["services"] for piece in service["pieces"])

    assert row.figures.outage_s in range(40, 56)
    assert [game_day.outage, impact["noticed"]["after"]] == pytest.approx([row.figures.outage_s] * 2, abs=1)
    assert [game_day.failed, predicted] == pytest.approx([row.figures.failed] * 2, abs=RATE / 3)
