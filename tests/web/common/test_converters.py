"""A cluster's name survives being part of a URL, whatever it is."""

import pytest

from core.web.common.converters import ClusterName

pytestmark = pytest.mark.quick

NAMES = {
    "lab": "lab",
    "a b": "a%20b",
    "a/b": "a%2Fb",
    "..": "%2E%2E",
    "läb": "l%C3%A4b",
    "": "%",
    "%": "%25",
    "a\n": "a%0A",
}


@pytest.mark.parametrize(("name", "quoted"), NAMES.items(), ids=repr)
def test_name_comes_back_as_it_was(name: str, quoted: str) -> None:
    converter = ClusterName()
    assert converter.to_url(name) == quoted
    assert converter.to_python(quoted) == name
    assert "/" not in quoted
