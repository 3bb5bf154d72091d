"""Tests for `core.analysis.gaps`."""
