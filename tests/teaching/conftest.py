"""Labs are walked in the browser of the dashboard's tests."""

from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser"]
