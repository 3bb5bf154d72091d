"""The command reference in docs/reference/cli.md. tests/structure/test_manuals.py checks that it is current."""

import pytest

from tools.docs import cli

pytestmark = pytest.mark.quick


def test_reference_lists_actions_and_their_arguments():
    reference = cli.as_reference()
    assert "`./manage.py cluster import PATH… [--as NAME]`" in reference
    assert "`./manage.py lab compare FILE FILE`" in reference
    assert "`./manage.py lab check [LAB…]`" in reference
    assert "| `--json` | print JSON, for scripts |" in reference
    assert "--verbosity" not in reference


def test_an_argument_without_help_is_reported(monkeypatch):
    parsers = cli.parsers()
    parsers["status"].add_argument("--wide")
    monkeypatch.setattr(cli, "parsers", lambda: parsers)
    with pytest.raises(ValueError, match="`status` has no help text for wide"):
        cli.as_reference()
