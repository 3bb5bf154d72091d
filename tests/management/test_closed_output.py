"""A command ends quietly when its reader, such as `head`, closes the pipe."""

import os
import subprocess
import sys

from tests.support.machine import ROOT


def test_a_closed_pipe_prints_no_traceback(tmp_path):
    reader, writer = os.pipe()
    os.close(reader)
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path)}
    command = [sys.executable, ROOT / "manage.py", "version"]
    with os.fdopen(writer) as output:
        result = subprocess.run(command, stdout=output, stderr=subprocess.PIPE, env=environment, check=False)
    assert (result.returncode, result.stderr) == (141, b"")
