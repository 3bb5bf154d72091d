"""Applies the extension recipes of the manual to a copy of the source."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from tests.support.machine import ROOT

Step = tuple[str, str, str]
"""`Create` or `Edit`, a file's path, and its text or a diff."""

RECIPES = ("controller", "scheduler plugin", "fault", "impairment", "panel", "route", "lab")
STEP = re.compile(r"(Create|Edit)\s`([^`]+)`:\n\n```\w+\n(.*?)^```$", re.MULTILINE | re.DOTALL)
FORMAT_IN_DIFF = re.compile(r"^-FORMAT = (\d+)$", re.MULTILINE)
FORMAT_IN_SOURCE = re.compile(r"^FORMAT = (\d+)$", re.MULTILINE)
FORMAT_NUMBER = re.compile(r"(FORMAT = |format_number < )(\d+)")
REMEDY = "\nUpdate the recipe in docs/internals/extending.md."


def manual_steps(recipe: str) -> list[Step]:
    """Return the steps of a recipe in the current manual."""
    page = (ROOT / "docs/internals/extending.md").read_text()
    section = re.split(f"\n## Add an? {recipe}\n", page)[1].partition("\n## ")[0]
    steps = STEP.findall(section)
    assert 2 * len(steps) == section.count("```"), f"a block of the {recipe} recipe names no file"
    return steps


def copy_source(root: Path) -> None:
    for folder in ("cluster_viz", "core", "templates", "tests"):
        shutil.copytree(ROOT / folder, root / folder, ignore=shutil.ignore_patterns("*.png", "node_modules"))
    shutil.copy(ROOT / "manage.py", root)
    for name in ("static", "docs", "pyproject.toml", "README.md", "CHANGELOG.md", "requirements.txt"):
        (root / name).symlink_to(ROOT / name)


def patched(text: str, diff: str) -> str:
    """Return `text` with each hunk of `diff` applied, except for those that it already has."""
    for hunk in diff.split("@@\n"):
        if has_hunk(text, hunk):
            continue
        assert text.count(old_lines(hunk)) == 1, f"these lines must occur once:{old_lines(hunk)}{REMEDY}"
        text = text.replace(old_lines(hunk), new_lines(hunk))
    return text


def old_lines(hunk: str) -> str:
    return "\n" + "".join(line[1:] for line in hunk.splitlines(keepends=True) if line[0] != "+")


def new_lines(hunk: str) -> str:
    return "\n" + "".join(line[1:] for line in hunk.splitlines(keepends=True) if line[0] != "-")


def has_hunk(text: str, hunk: str) -> bool:
    """Return whether the source already has the hunk's new lines, because a contributor has kept the example."""
    added = "".join(line[1:] for line in hunk.splitlines(keepends=True) if line[0] == "+")
    return bool(added) and f"\n{added}" in text


def with_next_format(text: str, diff: str) -> str:
    """Return the diff with the next free snapshot format. Each controller that was added has taken a number."""
    printed, current = FORMAT_IN_DIFF.search(diff), FORMAT_IN_SOURCE.search(text)
    if not (printed and current):
        return diff
    offset = int(current[1]) - int(printed[1])
    return FORMAT_NUMBER.sub(lambda found: f"{found[1]}{int(found[2]) + offset}", diff)


def apply_step(root: Path, verb: str, name: str, block: str) -> None:
    """Create or edit a file. It may exist already, because a contributor has followed the recipe."""
    path = root / name
    if verb == "Edit":
        text = path.read_text()
        path.write_text(patched(text, with_next_format(text, block)))
    else:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(block)


def run_tests(root: Path, *arguments: str) -> str:
    """Return the output of pytest in the copy. It must succeed."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    command = [sys.executable, "-m", "pytest", "-q", "--no-migrations", *arguments]
    done = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
