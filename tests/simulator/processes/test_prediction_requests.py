"""The page gets each estimate as soon as it exists, and keeps the last one when the look ahead is cancelled."""

import time
from types import SimpleNamespace

import pytest

from core.analysis.incidents.predictions import prediction_client, prediction_requests

pytestmark = pytest.mark.quick


def test_an_estimate_is_stored_at_once_and_survives_a_cancelled_extension(monkeypatch):
    stored = []

    def estimates(*arguments, **options):
        yield {"until": 360}
        assert stored == [{"until": 360}]
        raise prediction_client.NoForecast("canceled")

    monkeypatch.setattr(prediction_client, "estimates", estimates)
    monkeypatch.setattr(prediction_requests.storage, "store_estimate", lambda _, report: stored.append(report))
    monkeypatch.setattr(prediction_requests.connections, "close_all", lambda: None)
    monkeypatch.setattr(prediction_requests, "_polled", {1: time.monotonic()})
    prediction_requests._compute(SimpleNamespace(pk=1, verb="kill", target="node/worker-1", peer="", cluster=None))
    assert stored == [{"until": 360}]
    assert not prediction_requests.is_running(1)
