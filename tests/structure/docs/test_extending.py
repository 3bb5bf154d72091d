"""Follows the recipes of docs/internals/extending.md literally, in a copy of the source, and runs their tests."""

import re

import pytest

from tests.support.machine import ROOT
from tests.support.upgrade.recipes import STEP, apply_step, copy_source, run_tests

pytestmark = pytest.mark.slow

PAGE = (ROOT / "docs" / "internals/extending.md").read_text()
RECIPES = ("controller", "scheduler plugin", "fault", "impairment", "panel", "route", "lab")


def follow(recipe, root):
    """Make the changes of one recipe below `root`, and return the paths of its files."""
    section = re.split(f"\n## Add an? {recipe}\n", PAGE)[1].partition("\n## ")[0]
    steps = STEP.findall(section)
    assert 2 * len(steps) == section.count("```"), f"a block of the {recipe} recipe names no file"
    for step in steps:
        apply_step(root, *step)
    return [name for _, name, _ in steps]


def test_each_recipe_works_as_written(tmp_path):
    copy_source(tmp_path)
    files = [name for recipe in RECIPES for name in follow(recipe, tmp_path)]
    tests = [name for name in files if name.startswith("tests/")]
    # These tests use no shared fixture, and the conftest files take seconds to import the browser's tools.
    assert f"\n{len(RECIPES)} passed" in run_tests(tmp_path, "--noconftest", *tests)
