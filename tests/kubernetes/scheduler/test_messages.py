"""The message of an unschedulable Pod."""

import pytest

from core.kubernetes.scheduler.messages import fit_error

pytestmark = pytest.mark.quick


def test_reasons_are_sorted_as_text() -> None:
    reasons = {"Insufficient cpu": 3, "node(s) had untolerated taint {key: a, b}": 12, "Too many pods": 1}
    assert fit_error(16, reasons).startswith("0/16 nodes are available: 1 Too many pods, 12 node(s)")
