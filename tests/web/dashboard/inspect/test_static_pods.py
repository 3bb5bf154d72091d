"""The panels of control plane components in the kubeadm layout."""

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.simulator.faults import act
from core.web.dashboard.inspect.apiserver.panel import apiserver
from core.web.dashboard.inspect.node.panel import node as node_panel
from core.web.dashboard.inspect.scheduler.panel import scheduler
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db


def test_the_api_runs_while_any_server_does_and_each_has_its_buttons() -> None:
    world = World(layout="kubeadm", workers=1)
    act(world.cluster, "kill", "apiserver", now=world.clock.now)
    panel = apiserver(moment_of(world), "")
    assert ("state", "running") in panel.figures
    assert [each.text for each in panel.acts][:3] == ["Restart apiserver", "Kill apiserver-2", "Pause apiserver-2"]
    assert "runs this component as a static Pod: apiserver on control-plane-1, apiserver-2 on" in panel.notes[0]


@pytest.mark.soak
def test_a_single_node_cannot_start_a_standby() -> None:
    panel = scheduler(moment_of(World(layout="kubeadm", members=1, workers=1)), "")
    assert "replicate" not in [each.verb for each in panel.acts]
    assert "moves the manifest to /etc/kubernetes/kube-scheduler.yaml" in panel.notes[0]


@pytest.mark.soak
def test_a_node_says_whether_it_holds_the_control_plane():
    view = ClusterView.of(World(layout="kubeadm", members=1, workers=1).cluster)
    assert [node_panel(view, name).kick for name in ("control-plane-1", "worker-1")] == [
        "control plane node",
        "worker node",
    ]
