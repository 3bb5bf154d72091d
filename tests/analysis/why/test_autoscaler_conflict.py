"""Autoscalers that select the same Pods."""

import pytest

from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.analysis.why.outlook import web_cluster
from tests.support.traffic.clusters import kubectl

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_explanation_names_all_three_although_the_controller_names_two():
    world, names = web_cluster(), ("alpha", "beta", "gamma")
    for name in names:
        kubectl(world, f"autoscale deployment web --name={name} --max=5")
    world.run(100)
    [incident] = agreed_incidents(world)
    text = incident["story"]["steps"][0]["text"]
    assert text.startswith("Several autoscalers control the same Pods, so none of them scales: ")
    assert all(name in text for name in names)
