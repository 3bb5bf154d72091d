"""Restores the backup of a release."""

import os
import subprocess
import sys
from pathlib import Path

from core.lib.instance.environment import DATABASE
from core.lib.instance.paths import ROOT
from tests.support.upgrade.clusters import FIXTURES


def restore(name: str, folder: Path) -> Path:
    """Let the `restore` command unpack and migrate a backup in a new data folder. Return the path of its database."""
    command = [sys.executable, ROOT / "manage.py", "restore", FIXTURES / name, "--data", folder]
    settings = {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "DATABASE_URL": ""}
    subprocess.run(command, env=os.environ | settings, check=True)
    return folder / DATABASE
