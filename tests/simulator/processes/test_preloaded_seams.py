"""The processes of `up` share the modules that only a setting names."""

import os
import subprocess
import sys

from tests.support.machine import ROOT

PROGRAM = """
import sys, django
django.setup()
from core.simulator.processes.prefork import import_for_web, settings
import_for_web()
paths = [settings.CLUSTER_AUTHORITY, settings.WAKEUPS["state"]]
print(*{settings.KEYS, *(path.rpartition(".")[0] for path in paths)} - sys.modules.keys())
"""


def test_they_are_imported_before_the_fork(tmp_path):
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path), "DJANGO_SETTINGS_MODULE": "cluster_viz.settings"}
    assert subprocess.check_output([sys.executable, "-c", PROGRAM], cwd=ROOT, env=environment, text=True).split() == []
