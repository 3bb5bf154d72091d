"""Each test starts with new rate limits, and without the console's results for earlier clusters."""

import pytest

from core.teaching.classes.console import cluster_health
from tests.support.teaching.classroom.rate_limits import nobody_was_here
from tests.support.teaching.classroom.shared_results import cached_catalog, cached_set_ups, repeated_draws

__all__ = ["cached_catalog", "cached_set_ups", "nobody_was_here", "repeated_draws"]  # fixtures


@pytest.fixture(autouse=True)
def unexamined_clusters():
    """A test's database gives the same IDs again."""
    cluster_health._result_of.cache_clear()
