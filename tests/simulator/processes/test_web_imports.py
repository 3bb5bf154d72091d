"""The web process starts with the modules that only a setting names, and without those that it rarely needs."""

import os
import subprocess
import sys

from tests.support.machine import ROOT

SCRIPT = """
import sys, django
django.setup()
from core.simulator.processes.prefork import import_for_web, settings
import_for_web()
paths = [settings.CLUSTER_AUTHORITY, settings.WAKEUPS["state"]]
print(*{settings.KEYS, *(path.rpartition(".")[0] for path in paths)} - sys.modules.keys())
import core.management.commands.up
print(*sys.modules)
"""


def test_web_process_imports_the_modules_of_settings_but_no_tasks_panels_or_terminals(tmp_path):
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path), "DJANGO_SETTINGS_MODULE": "cluster_viz.settings"}
    output = subprocess.check_output([sys.executable, "-c", SCRIPT], cwd=ROOT, env=environment, text=True)
    missing, imported = output.splitlines()
    assert missing == ""
    modules = set(imported.split())
    assert "core.web.dashboard.inspect.registry" in modules
    assert not modules & {
        "core.simulator.processes.tasks",
        "jsonschema",
        "core.web.dashboard.inspect.scheduler.panel",
        "core.analysis.why.questions",
    }
    assert not modules & {"core.terminal.kubectl.cli.verbs.table", "core.terminal.workstation.workstation"}
