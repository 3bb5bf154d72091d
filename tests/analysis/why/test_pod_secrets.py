"""An explanation keeps the values of a Pod's Secrets out of what it quotes."""

from types import SimpleNamespace

import pytest

from core.analysis.readmodel.pod_secrets import SecretValues

pytestmark = pytest.mark.quick


def test_an_explanation_quotes_no_value_in_base64():
    secrets = SecretValues(lambda *key: [SimpleNamespace(obj={"data": {"a": "aHVudGVyMg=="}})])
    pod = {"metadata": {"name": "app"}, "spec": {"volumes": [{"secret": {"secretName": "login"}}]}}
    assert secrets.masked_output(pod, "bad login aHVudGVyMgo=") == "bad login •••"
