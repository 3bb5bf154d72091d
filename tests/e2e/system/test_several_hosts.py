"""A class on two hosts behind nginx, as docs/reference/deployment.md describes it. `several_hosts.py` has the steps."""

import os
import subprocess
import sys

import pytest

from tests.support.machine import ROOT

pytestmark = [pytest.mark.system, pytest.mark.soak, pytest.mark.timeout(660)]


def test_a_class_survives_the_loss_of_a_host(tmp_path):
    user = [] if os.geteuid() == 0 else ["--map-root-user"]
    # The kernel ends every process of the PID namespace with the first.
    unshare = ["unshare", *user, "--net", "--ipc", "--pid", "--mount-proc", "--kill-child"]
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    environment |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": str(tmp_path / "data")}
    done = subprocess.run(
        [*unshare, sys.executable, "-m", "tests.e2e.system.several_hosts"],
        cwd=ROOT,
        env=environment | {"TMPDIR": str(tmp_path)},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=600,
    )
    print(done.stdout)
    assert done.returncode == 0
