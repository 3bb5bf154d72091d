"""The commands, flags, routes, make targets, examples, exports and modules of every release still exist.

`COMMIT-surface.txt` lists what one release offered, and `modules.txt` has the modules of all releases. Only add to them.
It omits those below `core.browser`, because importing them reconfigures the process for Pyodide.
"""

import re
import subprocess
import sys
from argparse import _SubParsersAction
from importlib import import_module

import pytest
from django.urls import get_resolver

from tests.support.upgrade.clusters import FIXTURES
from tools.docs.cli import parsers
from tools.docs.packages import ROOT

pytestmark = pytest.mark.consistency

MODULES = (FIXTURES / "modules.txt").read_text().split()


def released(kind):
    rows = [row.partition(" ") for path in FIXTURES.glob("*-surface.txt") for row in path.read_text().splitlines()]
    names = {name for prefix, _, name in rows if prefix == kind}
    assert names
    return names


def options(command, parser):
    yield command
    for action in parser._actions:
        yield from (f"{command} {flag}" for flag in action.option_strings)
        if isinstance(action, _SubParsersAction):
            for name, child in action.choices.items():
                yield from options(f"{command} {name}", child)


def routes(patterns, prefix="/"):
    for pattern in patterns:
        path = prefix + re.sub(r"<[^>]*>", "<>", str(pattern.pattern))
        if hasattr(pattern, "url_patterns"):
            yield from routes(pattern.url_patterns, path)
        else:
            yield path


def is_importable(module):
    try:
        import_module(module)
    except ModuleNotFoundError:
        return False
    return True


def test_commands_and_flags():
    present = {option for name, parser in parsers().items() for option in options(name, parser)}
    assert released("command") - present == set()


def test_routes():
    assert released("route") - set(routes(get_resolver().url_patterns)) == set()


def test_make_targets():
    targets = re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE)
    assert released("make") - set(targets) == set()


def test_examples():
    assert [path for path in released("file") if not (ROOT / path).exists()] == []


@pytest.mark.long
@pytest.mark.slow
def test_exported_names():
    """The modules of a test process never get their released names."""
    imports = [f"from {module} import {name}" for module, name in map(str.split, sorted(released("python")))]
    program = "\n".join(["import django", "django.setup()", *imports])
    subprocess.run([sys.executable], input=program, text=True, cwd=ROOT, check=True)


@pytest.mark.long
def test_the_upgrade_notes_name_exactly_the_modules_that_no_longer_import():
    notes = (ROOT / "docs" / "releases/python-modules.md").read_text()
    named = tuple(f"{name}." for name in re.findall(r"`((?:core|cluster_viz)\.[\w.]+)`", notes))
    removed = {module for module in MODULES if f"{module}.".startswith(named)}
    assert {module for module in MODULES if not is_importable(module)} == removed
