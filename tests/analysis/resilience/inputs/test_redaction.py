"""Hiding a value must not reveal it."""

import pytest

from core.analysis.resilience.redaction import Redactor


@pytest.mark.parametrize("value", ["admin", "kubernetes", "kubernetes-admin-7"])
def test_the_name_of_the_administrator_stays_whole(value):
    redact = Redactor.of([{"kind": "Secret", "stringData": {"password": value}}])
    assert redact(f"kubernetes-admin set {value}") == "kubernetes-admin set [redacted]"


def test_the_name_of_an_image_stays_whole():
    pod = {"metadata": {"name": "db"}, "spec": {"containers": [{"image": "images.acme.example/db:1"}]}}
    redact = Redactor.of([pod, {"kind": "Secret", "stringData": {"user": "acme"}}])
    assert redact("images.acme.example/db:1 refuses acme") == "images.acme.example/db:1 refuses [redacted]"
