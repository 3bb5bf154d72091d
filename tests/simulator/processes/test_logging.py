"""What a worker has to say, it says once."""

import os
import subprocess
import sys
from pathlib import Path

from tests.support.machine import ROOT

AS_A_WORKER = """
import logging, django
from core.simulator.processes.celery_app import app
django.setup()
app.log.setup("WARNING")
logging.getLogger("core.simulator.engine").warning("a loop rests")
"""


def test_warning_is_one_line(tmp_path: Path) -> None:
    environment = os.environ | {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": str(tmp_path)}
    said = subprocess.check_output(
        [sys.executable, "-c", AS_A_WORKER], cwd=ROOT, env=environment, stderr=subprocess.STDOUT, text=True
    )
    assert said == "WARNING core.simulator.engine: a loop rests\n"
