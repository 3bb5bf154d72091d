"""An autoscaler's panel: the sum that its controller makes."""

import pytest

from core.web.dashboard.inspect.autoscaler.facts import read, scalers_of
from core.web.dashboard.inspect.autoscaler.panel import autoscaler
from core.web.dashboard.inspect.autoscaler.words import why
from tests.support.builders import make_service
from tests.support.kubernetes.controllers.workloads.autoscalers import make_deployment, make_hpa
from tests.support.web.dashboard.scene import scene

pytestmark = pytest.mark.quick

WEB = make_deployment(4) | {"apiVersion": "apps/v1", "kind": "Deployment"}
SERVICE = make_service("web").selects(app="web").port(80).obj()


def measured(percent, conditions=(), current=4, desired=4, **spec):
    hpa = make_hpa(**spec) | {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler"}
    used = {"type": "Resource", "resource": {"name": "cpu", "current": {"averageUtilization": percent}}}
    told = [{"type": kind, "status": status, "message": text} for kind, status, text in conditions]
    hpa["status"] = {
        "currentReplicas": current,
        "desiredReplicas": desired,
        "currentMetrics": [used],
        "conditions": told,
    }
    return hpa


def test_it_says_how_many_there_should_be():
    found = why(read(scene(measured(50), WEB), "default/web"))
    assert found == ("How many replicas are needed? 4, to keep the average usage per Pod close to the target.", False)


def test_the_sum_can_be_followed_and_the_load_turned_up():
    panel = autoscaler(scene(measured(180), WEB, SERVICE), "default/web")
    assert panel.rows["sums"] == [("cpu", "4 Pods × 180% ÷ 50% = 14.4, rounded up to 15")]
    assert [(act.verb, act.target) for act in panel.acts] == [("load", "service/default/web")]
    assert (
        autoscaler(scene(measured(52), WEB), "default/web")
        .rows["sums"][0][1]
        .endswith("4 Pods × 52% ÷ 50% = 4.2: within tolerance")
    )


def test_a_workload_knows_who_scales_it():
    moment = scene(measured(50), measured(50, name="other", target="other"), WEB)
    assert scalers_of(moment, "deployments.apps", WEB) == ("default/web",)
