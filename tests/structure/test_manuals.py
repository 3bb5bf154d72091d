"""Each package describes itself, and the generated parts of the manual are current."""

import pytest

from core.teaching.demos.commands import DEMO_WORDS
from tools.docs import script_commands
from tools.docs.packages import CORE, ROOT, manual_of
from tools.docs.written import WRITTEN

pytestmark = pytest.mark.quick

FOLDERS = sorted(path.parent for path in CORE.rglob("__init__.py") if path.parent.name != "migrations")


@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: str(folder.relative_to(ROOT)))
def test_a_package_says_what_it_is_and_where_to_start(folder):
    manual = manual_of(folder)
    assert manual.about
    if folder != CORE:
        assert (folder / manual.start).is_file(), f"Start with: `{manual.start}`"


@pytest.mark.parametrize("path", WRITTEN)
def test_what_is_written_from_the_code_is_up_to_date(path):
    text = (ROOT / path).read_text()
    assert WRITTEN[path](text) == text, "run `make docs`"


def test_a_script_command_needs_a_description(monkeypatch):
    monkeypatch.setitem(DEMO_WORDS, "zoom", DEMO_WORDS["level"])
    with pytest.raises(KeyError, match="zoom in Demo"):
        script_commands.as_table()


def test_the_guide_warns_that_a_check_can_misjudge():
    assert "writing-drills.md#how-often-a-check-misjudges" in (ROOT / "docs/grades.md").read_text()
