"""Tests for `core.analysis.by_hand`."""
