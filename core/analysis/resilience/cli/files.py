"""Reads an earlier report, and checks the output paths before a run, so that no result and no input is lost."""

import os
from collections.abc import Iterable
from pathlib import Path

import orjson

from core.analysis.resilience.results import Report
from core.lib.instance.outputs import check_replaceable, page_kind
from core.simulator.engine.files import read_text

REPORT_MAX = 16 << 20  # bytes
REPORT_PAGE = page_kind("a resilience report", "report-file")


class BadPath(Exception):
    """The command cannot use a path. The message explains why."""


def unwritable(path: Path, error: OSError) -> BadPath:
    """Return the error for a failed write."""
    return BadPath(f"cannot write {path}: {error.strerror}")


def read_report(path: Path) -> Report:
    """Read the output of `--json`. Raises BadPath."""
    try:
        return Report.from_json(orjson.loads(read_text(path, REPORT_MAX)))
    except OSError as error:
        raise BadPath(f"cannot read {path}: {error.strerror}") from None
    except ValueError as error:
        raise BadPath(f"cannot compare with {path}: {error}; pass the output of --json") from None


def check_html(path: Path, inputs: Iterable[str]) -> None:
    """Raise BadPath or ForeignFile unless the report can be written to `path`."""
    if os.path.isdir(path):
        raise BadPath(f"cannot write {path}: it is a folder")
    if os.path.isfile(path):
        if os.path.realpath(path) in map(os.path.realpath, inputs):
            raise BadPath(f"{path} is an input; choose another file for --html")
        check_replaceable(path, REPORT_PAGE)
    _check_writable(path)


def check_patches(folder: Path) -> None:
    """Raise BadPath unless `folder` is empty or can be created."""
    _check_writable(folder)
    if folder.exists() and (not folder.is_dir() or any(folder.iterdir())):
        raise BadPath(f"{folder} is not an empty folder; choose a new one for --patches")


def _check_writable(path: Path) -> None:
    try:
        if not path.exists() or path.is_file():
            _try_creating(Path(os.path.realpath(path)))
    except OSError as error:
        raise unwritable(path, error) from None
    if path.exists() and not os.access(path, os.W_OK):
        raise BadPath(f"cannot write {path}: it is read-only")


def _try_creating(path: Path) -> None:
    probe = path.with_name(f".{os.getpid()}.tmp") if path.exists() else path
    probe.touch(exist_ok=False)
    probe.unlink()
