"""Follows the recipes of docs/internals/extending.md literally, in a copy of the source, and runs their tests."""

import shutil

import pytest

from tests.support.machine import ROOT
from tests.support.structure.recipes import RECIPES, apply_step, copy_source, manual_steps, patched, run_tests

STEPS = [step for recipe in RECIPES for step in manual_steps(recipe)]


@pytest.mark.soak
def test_each_recipe_works_as_written(tmp_path):
    copy_source(tmp_path)
    for step in STEPS:
        apply_step(tmp_path, *step)
    tests = [name for verb, name, _ in STEPS if verb == "Create" and "/test_" in name]
    # These tests use no shared fixture, and the conftest files take seconds to import the browser's tools.
    assert f"\n{len(RECIPES)} passed" in run_tests(tmp_path, "--noconftest", *tests)


def copy_edited_files(root, steps):
    for name in {name for verb, name, _ in steps if verb == "Edit"}:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, root / name)


def renamed(step):
    """Return the step with other names, as a contributor would follow it."""
    verb, name, block = step
    for example in ("welcome", "Welcome", "aintenance", "eboot", "ongest", "lease", "members", "cordon"):
        block = "".join(
            line.replace(example, f"{example}_2") if line.startswith("+") else line
            for line in block.splitlines(keepends=True)
        )
    return verb, name, block


@pytest.mark.quick
@pytest.mark.parametrize("followed", [[], STEPS, [*map(renamed, STEPS)]], ids=["new", "as written", "renamed"])
def test_every_recipe_applies_before_and_after_a_contributor_has_followed_the_manual(followed, tmp_path):
    copy_edited_files(tmp_path, [*followed, *STEPS])
    for step in (*followed, *STEPS):
        apply_step(tmp_path, *step)


def test_a_hunk_that_does_not_apply_names_the_remedy():
    with pytest.raises(AssertionError, match=r"extending\.md"):
        patched("\nchanged\n", " original\n+added\n")
