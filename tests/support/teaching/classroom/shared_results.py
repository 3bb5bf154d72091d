"""Fixtures that let the tests of one process share results that no test changes."""

import pickle
import random
import shutil
from copy import copy
from functools import cache
from pathlib import Path
from types import SimpleNamespace

import pytest

from core.kubernetes.apiserver.http import certificates
from core.teaching.catalog import ARCHIVED, CATALOG
from core.teaching.classes.class_settings import courses
from core.teaching.drills import jobs
from core.teaching.exams import class_draws
from core.teaching.exercise_format.loading import editions, registry

_broken_clusters = {}


def cached_for_built_in(read):
    """Wrap a function of a folder, so that it reads each built-in folder once."""
    read_once = cache(read)
    prefix = f"{CATALOG}/"

    def cached(folder, *arguments):
        is_built_in = str(folder).startswith(prefix)
        return copy(read_once(folder, *arguments)) if is_built_in else read(folder, *arguments)

    return cached


list_exercises = cached_for_built_in(registry.list_exercises)
written = cached_for_built_in(registry._written)
files_of = cached_for_built_in(editions.files_of)
read_edition = editions.stored_files
read_released_edition = cache(read_edition)


def stored_files(name):
    return dict(read_released_edition(name)) if name in ARCHIVED else read_edition(name)


@pytest.fixture(autouse=True)
def cached_catalog(monkeypatch):
    """Read the built-in and the released exercises once. The product looks at their files whenever it lists or pins them."""
    monkeypatch.setattr(registry, "list_exercises", list_exercises)
    monkeypatch.setattr(registry, "_written", written)
    monkeypatch.setattr(registry, "files_of", files_of)
    monkeypatch.setattr(editions, "files_of", files_of)
    monkeypatch.setattr(editions, "stored_files", stored_files)


@pytest.fixture(autouse=True)
def cached_set_ups(monkeypatch):
    """Run the set-up of each variant of a drill once."""
    set_up = jobs.set_up

    def set_up_once(drill):
        key = pickle.dumps((drill.lab.beginning, drill.scripts.setup, drill.card.seed))
        if key not in _broken_clusters:
            _broken_clusters[key] = set_up(drill)
        return _broken_clusters[key]

    monkeypatch.setattr(jobs, "set_up", set_up_once)


@pytest.fixture(autouse=True)
def repeated_draws(monkeypatch):
    """Give each test the same sequence of class codes and draws. Its students then get variants that are already set up."""
    chance = random.Random(1)
    secrets = SimpleNamespace(token_hex=lambda: chance.randbytes(32).hex(), randbelow=chance.randrange)
    monkeypatch.setattr(courses, "secrets", secrets)
    monkeypatch.setattr(class_draws, "secrets", secrets)


def use_data_folder(settings, folder: Path) -> None:
    """Move to a new data folder, and keep the CA. With another CA, the product would prepare its clusters again."""
    authority = Path(settings.DATA_DIR) / certificates.FOLDER
    certificates.authority_in(authority)
    shutil.copytree(authority, folder / certificates.FOLDER)
    settings.DATA_DIR = folder
