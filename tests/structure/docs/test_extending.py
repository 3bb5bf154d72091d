"""Follows the recipes of docs/internals/extending.md literally, in a copy of the source, and runs their tests."""

import os
import re
import shutil
import subprocess
import sys

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.slow

PAGE = (ROOT / "docs" / "internals/extending.md").read_text()
RECIPES = ("controller", "scheduler plugin", "fault", "impairment", "panel", "route", "lab")
STEP = re.compile(r"(Create|Edit)\s`([^`]+)`:\n\n```\w+\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def patched(text, diff):
    """Return `text` with each hunk of `diff` applied. The old lines of a hunk must occur exactly once."""
    for hunk in diff.split("@@\n"):
        lines = hunk.splitlines(keepends=True)
        old = "\n" + "".join(line[1:] for line in lines if line[0] != "+")
        new = "\n" + "".join(line[1:] for line in lines if line[0] != "-")
        assert text.count(old) == 1, f"these lines must occur once:{old}"
        text = text.replace(old, new)
    return text


def follow(recipe, root):
    """Make the changes of one recipe below `root`, and return the paths of its files."""
    section = re.split(f"\n## Add an? {recipe}\n", PAGE)[1].partition("\n## ")[0]
    steps = STEP.findall(section)
    assert 2 * len(steps) == section.count("```"), f"a block of the {recipe} recipe names no file"
    for verb, name, block in steps:
        path = root / name
        assert path.exists() == (verb == "Edit"), name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(patched(path.read_text(), block) if verb == "Edit" else block)
    return [name for _, name, _ in steps]


def test_each_recipe_works_as_written(tmp_path):
    for folder in ("cluster_viz", "core", "templates", "tests"):
        shutil.copytree(ROOT / folder, tmp_path / folder, ignore=shutil.ignore_patterns("*.png"))
    for name in ("static", "pyproject.toml"):
        (tmp_path / name).symlink_to(ROOT / name)
    files = [name for recipe in RECIPES for name in follow(recipe, tmp_path)]
    tests = [name for name in files if name.startswith("tests/")]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    # These tests use no shared fixture, and the conftest files take seconds to import the browser's tools.
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", "--noconftest", "--no-migrations", *tests],
        cwd=tmp_path,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert f"\n{len(RECIPES)} passed" in done.stdout
