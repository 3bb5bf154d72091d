"""The web process starts without the modules that it rarely or never needs."""

import subprocess
import sys

from tests.support.machine import ROOT

SCRIPT = """
import sys, django
django.setup()
import core.management.commands.up
from core.simulator.processes import prefork
prefork.import_for_web()
print(*sys.modules)
"""


def test_web_process_imports_neither_tasks_nor_panels_nor_terminals():
    done = subprocess.run([sys.executable, "-c", SCRIPT], cwd=ROOT, capture_output=True, text=True, check=True)
    modules = set(done.stdout.split())
    assert "core.web.dashboard.inspect.registry" in modules
    assert not modules & {
        "core.simulator.processes.tasks",
        "jsonschema",
        "core.web.dashboard.inspect.scheduler.panel",
        "core.analysis.why.questions",
    }
    assert not modules & {"core.terminal.kubectl.cli.verbs.table", "core.terminal.workstation.workstation"}
