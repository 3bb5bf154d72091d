"""Follows the recipes of docs/internals/extending.md literally, in a copy of the source, and runs their tests."""

import shutil

import pytest

from core.lib.releases import COMMITS
from tests.support.machine import ROOT
from tests.support.upgrade.recipes import (
    RECIPES,
    apply_step,
    copy_source,
    current_file,
    manual_steps,
    merge_step,
    patched,
    released_steps,
    run_tests,
)

STEPS = [step for recipe in RECIPES for step in manual_steps(recipe)]
NODE_PANEL = "core/web/dashboard/inspect/node/panel.py"


@pytest.mark.slow
def test_each_recipe_works_as_written(tmp_path):
    copy_source(tmp_path)
    for step in STEPS:
        apply_step(tmp_path, *step)
    tests = [name for verb, name, _ in STEPS if verb == "Create" and "/test_" in name]
    # These tests use no shared fixture, and the conftest files take seconds to import the browser's tools.
    assert f"\n{len(RECIPES)} passed" in run_tests(tmp_path, "--noconftest", *tests)


def copy_edited_files(root, steps):
    for name in {name for verb, name, _ in steps if verb == "Edit"}:
        name = name if (ROOT / name).exists() else current_file(name)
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


@pytest.mark.consistency
@pytest.mark.parametrize("followed", [[], STEPS, [*map(renamed, STEPS)]], ids=["new", "as written", "renamed"])
@pytest.mark.parametrize("commit", [None, *COMMITS.values()], ids=["current", *COMMITS])
def test_every_recipe_applies_before_and_after_a_contributor_has_followed_the_manual(commit, followed, tmp_path):
    steps = released_steps(commit) if commit else STEPS
    copy_edited_files(tmp_path, [*followed, *steps])
    for step in followed:
        apply_step(tmp_path, *step)
    for step in steps:
        (merge_step if commit else apply_step)(tmp_path, *step)


def test_a_released_hunk_that_no_longer_applies_is_replaced(tmp_path):
    (step,) = (step for step in released_steps(COMMITS["0.4.0"]) if step[1] == NODE_PANEL)
    copy_edited_files(tmp_path, [step])
    panel = tmp_path / NODE_PANEL
    panel.write_text(panel.read_text().replace("acts=acts(found),", "acts=(*acts(found),),"))
    merge_step(tmp_path, *step)
    assert 'Act("reboot", target' in panel.read_text()


def test_a_hunk_that_does_not_apply_names_the_remedy():
    with pytest.raises(AssertionError, match=r"replaced_hunks\.py"):
        patched("\nchanged\n", " original\n+added\n")
