"""The page gets each estimate as soon as it exists, and keeps the last one when the look ahead is cancelled."""

import time
from types import SimpleNamespace

from core.processes import looks, oracle


def test_an_estimate_is_stored_at_once_and_survives_a_cancelled_extension(monkeypatch):
    stored = []

    def estimates(*arguments, **options):
        yield {"until": 360}
        assert stored == [{"until": 360}]
        raise oracle.NoForecast(oracle.SILENT)

    monkeypatch.setattr(oracle, "estimates", estimates)
    monkeypatch.setattr(looks.predictions, "told", lambda prediction, bill: stored.append(bill))
    monkeypatch.setattr(looks.connections, "close_all", lambda: None)
    monkeypatch.setattr(looks, "_asked", {1: time.monotonic()})
    looks._look(SimpleNamespace(pk=1, verb="kill", target="node/worker-1", peer="", cluster=None))
    assert stored == [{"until": 360}]
    assert not looks.is_on(1)
