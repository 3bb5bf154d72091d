"""Exports demos in every language, with one process for each core."""

import multiprocessing
import os
import posixpath
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed

from core.lib.language import LANGUAGES
from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script import Script
from core.teaching.demos.script_registry import UnknownScript, checked_scripts, script_named
from core.teaching.demos.virtual import DemoFailed
from core.teaching.parsing.fields import BadLab
from tools.site.environment import set_up_worker
from tools.site.folder import BuildError
from tools.site.pages import FEATURED, language_folder

WORKERS_MAX = 4  # limits the memory on a machine with many cores


def select_demos(names: Sequence[str]) -> list[Script]:
    """Return the named demos and that of the first page, or all if none is named. Raises BuildError."""
    try:
        if not names:
            return list(checked_scripts())
        return [script_named(name) for name in dict.fromkeys([FEATURED, *names])]
    except (BadLab, UnknownScript) as error:
        raise BuildError(str(error)) from None


def demo_files(scripts: Sequence[Script], live: Sequence[str], scratch: str) -> dict[str, bytes]:
    """Return the exports by their paths in the site, and print a line for each demo. Raises BuildError."""
    workers = min(os.cpu_count() or 1, WORKERS_MAX)
    pool = ProcessPoolExecutor(workers, multiprocessing.get_context("spawn"), set_up_worker, (scratch,))
    files: dict[str, bytes] = {}
    try:
        names = {pool.submit(_export, script.name, script.name in live): script.name for script in scripts}
        for count, future in enumerate(as_completed(names), 1):
            files |= future.result()
            print(f"[{count}/{len(names)}] {names[future]}", flush=True)
    finally:
        pool.shutdown(cancel_futures=True)
    return files


def _export(name: str, is_live: bool) -> dict[str, bytes]:
    play = {code: posixpath.relpath("play/index.html", f"{language_folder(code)}demos") for code in LANGUAGES}
    live = {code: f"{path}?lang={code}#demo={name}" for code, path in play.items() if is_live}
    try:
        pages = export_demo(script_named(name), list(LANGUAGES), home="../index.html#demos", live=live)
    except DemoFailed as error:
        raise BuildError(str(error)) from None
    return {f"{language_folder(code)}demos/{name}.html": page for code, page in pages.items()}
