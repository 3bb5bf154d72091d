"""The fixtures that these tests share with those of the dashboard."""

from tests.support.web.dashboard.fixtures import browser, fresh_process

__all__ = ["browser", "fresh_process"]
