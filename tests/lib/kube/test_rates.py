"""Request rates, and the annotation that declares users."""

import pytest

from core.lib.kube.rates import parse_rate, rate_at
from core.lib.kube.users import USERS, users_of, users_warnings

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "rates"), [("7", [7, 7, 7]), ("0-120/2m", [0, 70, 120]), ("50/1m,800/30s,0", [50, 800, 0])]
)
def test_a_rate_follows_its_stages(text, rates):
    assert [rate_at(parse_rate(text), seconds) for seconds in (0, 70, 500)] == rates


@pytest.mark.parametrize("text", ["", "0", "-1", "1.5", "1000001", "5,6", "5-6", "5/30s", "5/0s,6", "1/1s," * 40 + "1"])
def test_an_invalid_rate_has_no_stages(text):
    assert parse_rate(text) == []


@pytest.mark.parametrize(
    ("value", "paths"),
    [("5", ["/"]), ("5 /a; 6 /b?c", ["/a", "/b?c"]), ("many", []), ("5 /a\r\nHost: b", []), ("1;" * 8 + "1", [])],
)
def test_an_annotation_declares_users_or_gets_a_warning(value, paths):
    obj = {"metadata": {"annotations": {USERS: value}}}
    assert [each.path for each in users_of(obj)] == paths
    assert bool(users_warnings("services", obj)) is not bool(paths)
    assert users_warnings("deployments.apps", obj)
