"""A fixture that makes the checks of an exam pass."""

import pytest

from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict

CAUSE = "kube-proxy rejected"


@pytest.fixture(autouse=True)
def passing_checks(four_tasks, monkeypatch, settings):
    settings.IS_SHARED = True
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
