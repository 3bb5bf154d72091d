"""A fixture that resets the rate limits and the counts of failed attempts."""

import pytest

from core.kubernetes.apiserver.http.rates import Rates
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import student_views
from core.web.common.guards import rate_limits
from core.web.common.guards.attempts import Tries


@pytest.fixture(autouse=True)
def nobody_was_here(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(student_views, "_tries", Tries(60))
    monkeypatch.setattr(student_views, "_joins", Tries(600))
    monkeypatch.setattr(roster, "_guesses", Tries(10))
    monkeypatch.setattr(rate_limits, "rates", Rates())
    monkeypatch.setattr(rate_limits, "allowances", rate_limits.Allowances())
