"""A checkout has the same bytes with `core.autocrlf=true`, the default of Git for Windows."""

import os
import shutil
import subprocess

import pytest

from tests.support.machine import ROOT

FILES = (
    ".gitattributes",
    "Makefile",
    "bin/setup",
    "manage.py",
    "requirements.txt",
    "docs/pictures/lab.png",
    "tests/e2e/upgrade/fixtures/a43662dc-gradebook.csv",
)


@pytest.mark.system
def test_git_converts_no_file(tmp_path):
    for name in FILES:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    for command in ("init --quiet", "add .", "checkout-index --all --prefix=copy/"):
        arguments = ["git", "-c", "core.autocrlf=true", *command.split()]
        subprocess.run(arguments, cwd=tmp_path, env={"PATH": os.environ["PATH"]}, check=True)
    assert [name for name in FILES if (tmp_path / "copy" / name).read_bytes() != (ROOT / name).read_bytes()] == []
