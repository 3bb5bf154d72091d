"""Two schedulers: who leads, and what can be done to each."""

import pytest

from core.lib.kube.times import timestamp
from core.web.dashboard.inspect.controller.panel import controllers
from core.web.dashboard.inspect.scheduler.panel import scheduler
from tests.support.web.dashboard.scene import NOW, scene

pytestmark = pytest.mark.quick


def lease(holder: str, age: float = 3) -> dict[str, object]:
    meta = {"name": "kube-scheduler", "namespace": "kube-system"}
    spec = {"holderIdentity": f"{holder}_1234", "renewTime": timestamp(NOW - age)}
    return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": meta, "spec": spec}


def test_a_lone_process_can_get_a_standby_if_its_kind_elects() -> None:
    watch = "Drop next watch event"
    assert [act.text for act in scheduler(scene(), "").acts] == ["Kill", "Pause", "Start a standby", watch]
    assert [act.text for act in controllers(scene(), "cloud-controller-manager").acts] == ["Kill", "Pause", watch]


def test_of_two_the_leader_is_named_and_each_has_its_buttons() -> None:
    panel = scheduler(scene(lease("control-plane-2"), standbys=["scheduler"]), "")
    assert ("leader", "scheduler-2") in panel.figures
    assert [act.text for act in panel.acts] == [
        "Kill scheduler",
        "Pause scheduler",
        "Kill scheduler-2",
        "Pause scheduler-2",
        "Drop next watch event",
    ]
    assert panel.acts[-1].target == "scheduler-2"
    (note,) = panel.notes
    assert "scheduler and scheduler-2 use leader election, so only the leader is active." in note


def test_a_dead_one_is_no_trouble_while_the_other_runs() -> None:
    moment = scene(lease("control-plane-2"), standbys=["scheduler"], states={"scheduler": "stopped"})
    assert not scheduler(moment, "").why.is_wrong
    both = {"scheduler": "stopped", "scheduler-2": "stopped"}
    assert scheduler(scene(standbys=["scheduler"], states=both), "").why.is_wrong
