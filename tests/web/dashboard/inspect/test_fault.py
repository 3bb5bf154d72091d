"""The panels of a fault, before and after it was done: what is asked, foretold, and what it came to."""

from dataclasses import replace
from typing import Any

import pytest

from core.analysis.incidents.impact import measure
from core.analysis.incidents.impact.serialization import ImpactReport, report_of
from core.analysis.incidents.predictions.prediction_requests import PROBLEM
from core.analysis.readmodel.cluster_view import NothingThere
from core.analysis.readmodel.fault_records import FaultRecords
from core.journal.events import Intervened
from core.models import Prediction
from core.web.dashboard.inspect.fault.panel import fault, predict
from core.web.dashboard.inspect.panel import Act
from tests.support.analysis.incidents.impact.spans import DEAD_NODE, ELECTED, span
from tests.support.web.dashboard.scene import NOW, past, scene

pytestmark = pytest.mark.quick

WISH = "kill/node/worker-1"
KILLED = Intervened("kill", "node/worker-1")


def moment(bill: ImpactReport | None = None, prediction: Prediction | None = None, **more: Any) -> Any:
    """A scene in which the fault with `bill` was the last thing that happened."""
    journal = [past(Intervened(*(bill["fault"][name] for name in ("verb", "target", "peer"))), seq=1)] if bill else []
    if bill:
        bill["fault"]["at"] = NOW - bill["until"]
    trials = FaultRecords(report=lambda seq: bill if seq == 1 else None, expected=lambda wish, before: prediction)
    return replace(scene(journal=journal, **more), trials=lambda: trials)


def bill(*happened: Any, verb: str = "kill", target: str = "node/worker-1", until: float = 500.0) -> ImpactReport:
    return report_of(measure(span(verb, target, *happened, until=until)))


def rows(panel: Any) -> dict[str, Any]:
    return {row.key: row for row in panel.rows["aspects"]}


def test_before_it_is_done_its_questions_are_asked():
    panel = predict(moment(), WISH)
    assert panel.title == "Kill node/worker-1?"
    assert [key for key, row in rows(panel).items() if row.ask] == ["noticed", "moved", "services"]
    assert [key for key, row in rows(predict(moment(), "kill/etcd-0")).items() if row.ask] == ["noticed", "writes"]


def test_what_is_foretold_ends_the_guessing():
    prediction = Prediction(guess={"moved": "1"}, bill=bill(*DEAD_NODE))
    found = rows(predict(moment(prediction=prediction), WISH))
    assert not any(row.ask for row in found.values())
    assert (found["moved"].guessed, found["moved"].predicted) == ("1", "1, the first after 5 min 40 s")
    assert found["moved"].happened == ""


def test_fact_stands_beside_prediction_and_guess_with_a_link_to_its_moment():
    prediction = Prediction(guess={"noticed": "soon", "moved": "1"}, bill=bill(*DEAD_NODE))
    found = rows(predict(moment(bill(*DEAD_NODE), prediction), WISH))
    noticed = found["noticed"]
    assert noticed.predicted == noticed.happened == "after 40 s, by the node-controller"
    assert (noticed.was_right, found["moved"].was_right) == (False, True)
    assert noticed.address.startswith("?at=")


def test_no_guess_is_judged_before_it_is_over():
    prediction = Prediction(guess={"noticed": "never", "moved": "1"})
    found = rows(fault(moment(bill(*DEAD_NODE[:1], until=150.0), prediction), "1"))
    assert (found["noticed"].was_right, found["moved"].was_right) == (False, None)


def test_a_guess_about_moving_pods_is_not_judged_while_pods_are_missing():
    waiting = bill(*DEAD_NODE[:1], until=500.0)
    assert rows(fault(moment(waiting, Prediction(guess={"moved": "1"})), "1"))["moved"].was_right is None


def test_a_prediction_is_called_an_estimate():
    panel = predict(moment(prediction=Prediction(bill=bill(*DEAD_NODE))), WISH)
    assert panel.why.text.startswith("What will happen? This is an estimate")


def test_what_is_missing_is_trouble_until_it_is_back():
    early = fault(moment(bill(until=110.0), states={"node/worker-1": "stopped"}), "node/worker-1")
    assert early.why.is_wrong
    assert [act.verb for act in early.acts] == ["restart"]
    assert rows(early)["writes"].happened == "not yet; still missing: 1 of 3 Pods of default/web"
    late = fault(moment(bill(*DEAD_NODE)), "1")
    assert not late.why.is_wrong
    assert "The cluster returned to its desired state after 5 min 43 s." in late.why.text


def test_how_services_answered_is_drawn_and_said():
    (((name, stretches, said), source),) = fault(moment(bill(*DEAD_NODE)), "1").rows["strips"]
    assert source == "estimated"
    assert name == "default/web"
    assert [(one.x, one.width, one.tone) for one in stretches] == [(0, 100, "wait"), (100, 900, "ok")]
    assert said == "33 % of connections fail for 40 s; 2 of 2 endpoints respond for 6 min"


def test_an_election_is_a_pause_for_writes():
    prediction = Prediction(guess={"writes": "pause"})
    found = rows(fault(moment(bill(*ELECTED, target="etcd-0", until=105.0), prediction), "etcd-0"))
    assert found["writes"].was_right
    assert found["writes"].happened == "after 1.3 s; missing until then: an etcd leader"


def test_why_there_is_no_prediction_is_said():
    panel = predict(moment(prediction=Prediction(bill={PROBLEM: "the server is busy"})), WISH)
    assert (panel.facts.problem, panel.facts.predicted) == ("the server is busy", None)


@pytest.mark.parametrize("subject", ["", "kill", "kill/", "restart/etcd-0", "sing/etcd-0"])
def test_an_address_that_breaks_nothing_is_refused(subject):
    with pytest.raises(NothingThere):
        predict(moment(), subject)


@pytest.mark.parametrize("subject", ["7", "etcd-2", "9" * 40])
def test_what_is_forgotten_is_said(subject):
    with pytest.raises(NothingThere, match=r"this fault was not found|no fault is recorded for"):
        fault(moment(), subject)


def test_a_fault_whose_history_is_gone_has_no_bill():
    """The journal still names it."""
    with pytest.raises(NothingThere, match="this fault was not found: it does not exist, or it is older than"):
        fault(scene(journal=[past(KILLED, seq=1)]), "node/worker-1")


def test_bill_says_who_did_it():
    done = bill(verb="pause", target="scheduler", until=160.0)
    done["fault"]["by"] = "grace"
    assert "The fault was injected 1 min ago by grace." in fault(moment(done), "scheduler").why.text


def test_what_was_never_missed_cost_nothing():
    panel = fault(moment(bill(verb="pause", target="scheduler", until=160.0)), "scheduler")
    assert panel.why == (
        "What was the impact? The fault was injected 1 min ago. The cluster has stayed in its desired state.",
        False,
    )


def test_what_else_was_done_meanwhile_is_named():
    others = [(120.0, Intervened("partition", "etcd-0", "etcd-1")), (130.0, Intervened("add", "etcd-3"))]
    healed = (140.0, Intervened("heal", "etcd-0", "etcd-1"))
    panel = fault(moment(bill(*DEAD_NODE, *others, healed)), "1")
    first, simulated = panel.rows["remarks"]
    named = "etcd-0 (partitioned), etcd-3 (added)"
    assert first == f"This report also includes the impact of other faults in the same period: {named}."
    assert fault(moment(bill(*DEAD_NODE, healed)), "1").rows["remarks"] == (simulated,)


def test_only_what_mends_a_fault_leads_to_its_bill() -> None:
    assert [Act(verb, "scheduler").impact_panel for verb in ("restart", "replicate", "kill")] == [
        "fault/scheduler",
        "",
        "",
    ]
