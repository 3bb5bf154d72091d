"""Shares the slow set-up of a drill between tests."""

import pytest

from core.teaching.drills import jobs

_results = {}


@pytest.fixture(autouse=True)
def set_ups(monkeypatch):
    """Run each drill's set-up once, whatever the seed. Return the drills that a test has set up."""
    calls, set_up = [], jobs.set_up

    def cached(drill):
        calls.append(drill)
        if drill.lab.name not in _results:
            _results[drill.lab.name] = set_up(drill)
        return _results[drill.lab.name]

    monkeypatch.setattr(jobs, "set_up", cached)
    return calls
