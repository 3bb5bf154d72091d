"""Hiding a value must not reveal it."""

import pytest

from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.results import Options, Report

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("value", ["admin", "kubernetes", "kubernetes-admin-7"])
def test_the_name_of_the_administrator_stays_whole(value):
    redact = Redactor.of([{"kind": "Secret", "stringData": {"password": value}}])
    assert redact(f"kubernetes-admin set password={value}") == "kubernetes-admin set password=[redacted]"


def test_the_name_of_an_image_stays_whole():
    pod = {"kind": "Pod", "metadata": {"name": "db"}, "spec": {"containers": [{"image": "images.acme.example/db:1"}]}}
    redact = Redactor.of([pod, {"kind": "Secret", "stringData": {"password": "acme"}}])
    assert redact("images.acme.example/db:1 with PASSWORD=acme") == "images.acme.example/db:1 with PASSWORD=[redacted]"


def test_a_password_in_a_name_gets_an_alias():
    service = {"kind": "Service", "metadata": {"name": "web-correcthorse"}}
    redact = Redactor.of([service, {"kind": "Secret", "stringData": {"password": "correcthorse"}}])
    report = redact.names(Report(Options(), services=("default/web-correcthorse", "default/db")))
    assert report.services[0].startswith("default/web-hidden-")
    assert report.services[1] == "default/db"
    assert "correcthorse" not in str(report.to_json())
