"""Applies the extension recipes of a manual to a copy of the source."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from core.moved import new_path
from tests.support.machine import ROOT

STEP = re.compile(r"(Create|Edit)\s`([^`]+)`:\n\n```\w+\n(.*?)^```$", re.MULTILINE | re.DOTALL)
DOTTED_PATH = re.compile(r"\bcore(?:\.\w+)+")


def copy_source(root: Path) -> None:
    for folder in ("cluster_viz", "core", "templates", "tests"):
        shutil.copytree(ROOT / folder, root / folder, ignore=shutil.ignore_patterns("*.png"))
    shutil.copy(ROOT / "manage.py", root)
    for name in ("static", "docs", "pyproject.toml", "README.md", "CHANGELOG.md", "requirements.txt"):
        (root / name).symlink_to(ROOT / name)


def patched(text: str, diff: str) -> str:
    """Return `text` with each hunk of `diff` applied. The old lines of a hunk must occur exactly once."""
    for hunk in diff.split("@@\n"):
        lines = hunk.splitlines(keepends=True)
        old = "\n" + "".join(line[1:] for line in lines if line[0] != "+")
        new = "\n" + "".join(line[1:] for line in lines if line[0] != "-")
        assert text.count(old) == 1, f"these lines must occur once:{old}"
        text = text.replace(old, new)
    return text


def apply_step(root: Path, verb: str, name: str, block: str) -> None:
    path = root / name
    assert path.exists() == (verb == "Edit"), name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(patched(path.read_text(), block) if verb == "Edit" else block)


def merge_step(root: Path, verb: str, name: str, block: str) -> None:
    """Apply an earlier release's step as a merge does: a new file stays in place, and an edit follows its file."""
    if verb == "Edit":
        name = current_file(name)
        text = (root / name).read_text()
        block = "".join(current_line(line, text) for line in block.splitlines(keepends=True))
    apply_step(root, verb, name, block)


def current_file(name: str) -> str:
    module = name.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
    path = (new_path(module) or module).replace(".", "/")
    return f"{path}.py" if (ROOT / f"{path}.py").exists() else f"{path}/__init__.py"


def current_line(line: str, text: str) -> str:
    """Return a diff's line of context as `text` has it now. The user's own lines never change."""
    if not line.startswith(" "):
        return line
    line = DOTTED_PATH.sub(lambda found: new_path(found[0]) or found[0], line)
    if line.startswith(" from "):
        start = f"from {line.split()[1]} import "
        return next(f" {each}\n" for each in text.splitlines() if each.startswith(start))
    return line


def run_tests(root: Path, *arguments: str) -> str:
    """Return the output of pytest in the copy. It must succeed."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")}
    command = [sys.executable, "-m", "pytest", "-q", "--no-migrations", *arguments]
    done = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
