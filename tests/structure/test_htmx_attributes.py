"""htmx 4 inherits an attribute only with `:inherited`, so one on the wrong element has no effect."""

import re

import pytest

from core.lib.instance.paths import ROOT

pytestmark = pytest.mark.quick

SYNCHRONIZED_TAG = re.compile(r"<\w+\s[^<]*?\shx-sync=[^<]*")
SENDS_REQUESTS = re.compile(r'hx-(get|post|boost)=|id="(lab|manifest-editor)"')  # scripts use these two


def test_hx_sync_is_on_an_element_that_sends_requests():
    tags = [tag for path in (ROOT / "templates").rglob("*.html") for tag in SYNCHRONIZED_TAG.findall(path.read_text())]
    assert tags
    assert [tag for tag in tags if not SENDS_REQUESTS.search(tag)] == []
