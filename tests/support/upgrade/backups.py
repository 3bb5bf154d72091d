"""A fixture that restores and migrates the backup of a release."""

import os
import subprocess
import sys

import pytest

from core.lib.instance.environment import DATABASE
from core.lib.instance.paths import ROOT
from tests.support.upgrade.clusters import FIXTURES


@pytest.fixture(scope="module")
def migrated(migrated, tmp_path_factory):
    """Also accept a backup, which the `restore` command unpacks into a new data folder."""
    restored = tmp_path_factory.mktemp("restored")

    def migrate(release):
        if not release.endswith(".zip"):
            return migrated(release)
        folder = restored / release
        if not (folder / DATABASE).exists():
            command = [sys.executable, ROOT / "manage.py", "restore", FIXTURES / release, "--data", folder]
            settings = {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "DATABASE_URL": ""}
            subprocess.run(command, env=os.environ | settings, check=True)
        return folder / DATABASE

    return migrate
