"""Hiding a value must not reveal it."""

import pytest

from core.analysis.resilience.redaction import Redactor


@pytest.mark.parametrize("value", ["admin", "kubernetes", "kubernetes-admin-7"])
def test_the_name_of_the_administrator_stays_whole(value):
    redact = Redactor.of([{"kind": "Secret", "stringData": {"password": value}}])
    assert redact(f"kubernetes-admin set {value}") == "kubernetes-admin set [redacted]"
