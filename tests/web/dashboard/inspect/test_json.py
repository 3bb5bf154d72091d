"""An object as highlighted JSON: it is the same JSON, and nothing of it is markup."""

import json
import re
from html import unescape

import pytest

from core.web.dashboard.inspect.widgets.json import highlighted

pytestmark = pytest.mark.quick

LINES = {
    "a text": ({"cwd": "/"}, '<span class="key">&quot;cwd&quot;</span>: <span class="text">&quot;/&quot;</span>'),
    "a number": ({"uid": 7, "gid": 8}, '<span class="number">7</span>,'),
    "a truth": ({"readonly": True}, '<span class="number">true</span>'),
    "markup": ({"args": "<script>"}, "&lt;script&gt;"),
}


@pytest.mark.parametrize(("obj", "line"), LINES.values(), ids=LINES)
def test_line(obj: dict, line: str) -> None:
    assert line in highlighted(obj)


def test_it_can_be_read_again() -> None:
    shared = ["ro"]
    obj = {"mounts": [{"options": shared}, {"options": shared}], "args": ["sh", "-c", 'echo "a: b",'], "none": {}}
    assert json.loads(unescape(re.sub("<[^>]+>", "", highlighted(obj)))) == obj
