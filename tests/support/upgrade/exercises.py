"""Reads the exercises that a release shipped from the Git history."""

import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import django

from core.lib.instance.paths import ROOT


def git(*arguments: str) -> bytes:
    """Return the output of a Git command in this repository."""
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout


def shipped_folders(commit: str) -> list[Path]:
    """Return the folders of a commit's labs, drills, tasks and game days."""
    paths = git("ls-tree", "-r", "--name-only", commit, "core").decode().splitlines()
    return [path.parent for path in map(Path, paths) if path.name == "lab.yaml"]


@contextmanager
def temporary_data_folder() -> Iterator[None]:
    """Set up Django with an empty data folder."""
    with tempfile.TemporaryDirectory() as data:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": data, "DATABASE_URL": ""}
        django.setup()
        from core.models.schema import update_schema

        update_schema()
        yield
