"""The programs that render an input leave no copy of it behind, and together have a limit on their time."""

import os
import signal
import time
from pathlib import Path

import pytest

from core.analysis.resilience.manifests import BadInput, clients, contents
from tests.support.analysis.resilience.inputs.samples import read, web


def test_a_killed_job_leaves_no_files_behind():
    reader, writer = os.pipe()
    if not (pid := os.fork()):
        try:
            with clients.offline_sandbox() as sandbox:
                sandbox.stage("secret.yaml", b"password")
                os.write(writer, bytes(sandbox.home))
                os.kill(os.getpid(), signal.SIGKILL)
        finally:
            os._exit(1)
    os.close(writer)
    with open(reader, "rb") as pipe:
        folder = Path(pipe.read().decode())
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == -signal.SIGKILL
    for _ in range(200):
        if folder.exists():
            time.sleep(0.05)
    assert not folder.exists()


@pytest.mark.parametrize("file", ["kustomization.yaml", "Chart.yaml"])
def test_nothing_is_rendered_once_the_input_has_used_its_time(monkeypatch, settings, file):
    settings.KUBECTL = settings.HELM = ""
    monkeypatch.setattr(contents, "SECONDS_MAX", -1)
    with pytest.raises(BadInput, match="pass only the folder of one application"):
        read({"web.yaml": web(), f"other/{file}": "namePrefix: a"})
