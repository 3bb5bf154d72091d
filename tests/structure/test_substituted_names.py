"""In `play/`, a substitute replaces orjson, so it needs every name that the program reads from that library."""

import re

from django.conf import settings

from core.browser.substitutes import orjson as substitute

NAME = re.compile(r"\borjson\.(?!py\b)(\w+)")


def test_the_substitute_has_each_name_of_orjson_that_the_program_uses():
    sources = (path.read_text() for path in (settings.BASE_DIR / "core").rglob("*.py"))
    used = {name for source in sources for name in NAME.findall(source)}
    assert "dumps" in used
    assert {name for name in used if not hasattr(substitute, name)} == set()
