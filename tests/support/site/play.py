"""Builds `play/` for tests and benchmarks, and starts its snapshot in Node.js."""

import fcntl
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from compression import zstd
from contextlib import closing, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch

import pytest

from tests.support.machine import ROOT
from tests.support.tools.table import system_path
from tools.site.play.files import read_files, write_files
from tools.site.play.node import Pyodide

EXERCISES = ("basics-pods", "service-unreachable", "admin-helm")
"""A lab, a drill, and a lab that cannot be offered."""


def build_play(site: Path, *arguments: str, tree: Path = ROOT) -> Path:
    """Another source tree needs its own `.venv`."""
    python = sys.executable if tree == ROOT else tree / ".venv/bin/python"
    command = [python, "-m", "tests.support.site.play_only", site, *arguments]
    subprocess.run(command, cwd=tree, env=os.environ | {"PATH": system_path()}, stdout=2, check=True)
    return site / "play"


@pytest.fixture(scope="session")
def play_folder(request, tmp_path_factory) -> Path:
    """A small `play/` with the demo `node`. One test worker builds it for the whole run, so do not change its files."""
    run_folder = tmp_path_factory.getbasetemp()
    is_worker = hasattr(request.config, "workerinput")
    if is_worker:
        run_folder = run_folder.parent
    site = run_folder / "small-site"
    with site.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not site.exists():
            build_play(site, "node", "--quick-compression", "--exercises", *EXERCISES)
    return site / "play"


def inflate(play: Path, kind: str) -> bytes:
    parts = json.loads((play / "manifest.json").read_bytes())[kind]
    return b"".join(zstd.decompress((play / part["name"]).read_bytes()) for part in parts)


def deferred_part_of(play: Path, name: str) -> str:
    index = json.loads((play / "manifest.json").read_bytes())["files"][-1]
    entries = json.loads(zstd.decompress((play / index["name"]).read_bytes()))
    return next(part for each, _, part in entries if each == name)


@contextmanager
def started(play: Path) -> Iterator[Pyodide]:
    with TemporaryDirectory() as folder:
        write_files(Path(folder), read_files(play, "runtime.js", "pyodide/*"))
        write_files(Path(folder), {kind: inflate(play, kind) for kind in ("memory", "files")})
        deferred = (part["name"] for part in json.loads((play / "manifest.json").read_bytes())["deferred"])
        write_files(Path(folder), {name: zstd.decompress((play / name).read_bytes()) for name in deferred})
        with patch.dict(os.environ, PATH=system_path()):
            python = Pyodide(Path(folder))
        with closing(python):
            yield python
