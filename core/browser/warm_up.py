"""Prepares what the build stores: the empty database, the imports and caches in the snapshot, and the parsed exercises.

The warm-up sees neither the manual nor the site's lessons, so that an edit of those leaves the snapshot as it is. It
plays the samples in `tools/site/play/samples`, and then clears every cache that knows them.
"""

from core.browser import server  # isort: skip - it sets Django up

import gc
import pickle
import sys
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules

from django.db import connection

from core.browser import proofs, saves
from core.models.schema import update_schema
from core.simulator.engine.memory import GC_THRESHOLDS
from core.teaching.demos.script_registry import demo_scripts
from core.teaching.drills import warm_up as drills
from core.teaching.exercise_format.loading import registry
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from core.teaching.exercise_format.loading.summary import builtin_summaries
from core.teaching.labs import lab_references
from core.teaching.parsing.problems import BadLab
from core.web.dashboard.manual.files import attachment_names, page_names

PACKAGES = ("core.web.dashboard.application", "core.web.dashboard.marks", "core.web.dashboard.terminal")
MODULES = ("core.web.dashboard.outlook",)
"""What a lab's page and sockets import on first use."""
PAGES = ("/", "/labs/", "/drills/", "/learn/")
CACHES_OF_FILES = (
    attachment_names,
    builtin_summaries,
    demo_scripts,
    lab_references._lab_numbered,
    page_names,
    registry._is_copy,
    registry._read,
)


def print_empty_database() -> None:
    """Write a migrated database to standard output. CPython runs this, so the snapshot holds no migrations."""
    update_schema()
    connection.connection.execute("UPDATE django_migrations SET applied = '2020-01-01 00:00:00'")  # for equal builds
    connection.connection.execute("VACUUM")
    sys.stdout.buffer.write(connection.connection.serialize())


def warm_up() -> str:
    """Do what a first visit does. Return the files of the imported modules, which the download can leave out."""
    gc.set_threshold(*GC_THRESHOLDS)
    saves.load_database()
    for package in PACKAGES:
        for module in iter_modules(import_module(package).__path__):
            import_module(f"{package}.{module.name}")
    for name in MODULES:
        import_module(name)
    for page in PAGES:
        _get(page)
    for folder in registry.builtin_folders():
        head, _ = server.request("/link/exercise", {"kind": "lab", "name": lab_name(folder)})
        _get(head["headers"]["location"])
        list(proofs.prove(folder))
    drills.warm_up()
    saves.load_database()
    for cache in CACHES_OF_FILES:
        cache.cache_clear()
    registry._lookups.clear()
    gc.collect()
    gc.freeze()
    files = (str(getattr(module, "__file__", "")) for module in list(sys.modules.values()))
    return "\n".join(file for file in files if file.endswith(".pyc") and "__init__" not in file)


def parse_exercise(folder: str) -> str:
    """Return the file for `load_parsed` in hexadecimal, or an empty string if the exercise is invalid."""
    try:
        return pickle.dumps(read_lab(Path(folder), is_strict=False)).hex()
    except BadLab:
        return ""


def _get(url: str) -> None:
    head, _ = server.request(url)
    if head["status"] >= 400:
        raise RuntimeError(f"{url} responds with status {head['status']}")
