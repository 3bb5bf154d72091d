"""Pods that have ended are kept for whoever wants to look at them, but not without end."""

import pytest

from core.kubernetes.controllers.pods import podgc
from tests.support.builders import make_pod

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]


def test_of_too_many_ended_pods_the_oldest_go(stage, monkeypatch):
    monkeypatch.setattr(podgc, "ENDED_MAX", 2)
    names = ["z-first", "second", "third", "a-last"]
    for name in names:
        stage.create("pods", make_pod(name).obj())
        stage.run(1)
    stage.make_ready(stage.pods(), ready=False, phase="Succeeded")
    stage.run(podgc.PERIOD)
    assert {pod["metadata"]["name"] for pod in stage.pods()} == set(names[2:])
