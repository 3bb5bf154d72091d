"""Each test starts with new rate limits."""

from tests.support.teaching.classroom.rate_limits import nobody_was_here

__all__ = ["nobody_was_here"]  # fixtures
