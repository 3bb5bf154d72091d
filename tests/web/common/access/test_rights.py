"""The table that people read is the one that holds."""

from pathlib import Path

import pytest
from django.conf import settings

from core.web.common.access.rights import MAY, Permission

pytestmark = pytest.mark.quick


def test_documentation_shows_the_table() -> None:
    text = (Path(settings.BASE_DIR) / "docs" / "security.md").read_text()
    text = text.partition("# Logins and permissions")[2].partition("\n#")[0]
    rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in text.splitlines() if line.startswith("|")]
    head, _, *roles = rows
    told = {name: {act for act, cell in zip(head[2:], cells, strict=True) if cell} for name, _, *cells in roles}
    assert told == {role: set(acts) - {Permission.ENTER} for role, acts in MAY.items()}
