"""Tests that span several layers of `core`: whole clusters, real instances and released data."""
