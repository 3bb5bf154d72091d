"""The command line loads only what it needs, and only once."""

import subprocess
import sys

import pytest

from cluster_viz import options
from tests.support.machine import ROOT


def run_with_imports(*arguments):
    command = [sys.executable, "-X", "importtime", "manage.py", *arguments]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("line", "variables"),
    [
        ("--port 1 --no-demo --port=2", {"CLUSTER_VIZ_PORT": "2"}),
        ("--api-port 1 --api 2", {"CLUSTER_VIZ_API_PORT": "2"}),
        ("--port 99999", {}),
        ("--port", {}),
        ("--labs=", {}),
        ("--p 1", {}),
    ],
)
def test_only_valid_options_become_variables(line, variables):
    assert options.as_variables(line.split()) == variables


def test_up_with_options_loads_django_once(tmp_path):
    (tmp_path / "empty").mkdir()
    (tmp_path / "link").symlink_to("empty")
    folders = [f"--data={tmp_path}/data", f"--labs={tmp_path}/link", f"--images={tmp_path}/link"]
    others = "--host localhost --port 7 --api-port=7 --public-url none --web-processes 1 --worker-processes 2"
    errors = run_with_imports("up", *folders, *others.split()).stderr
    assert "are both 7" in errors
    assert errors.count(" cluster_viz.secrets\n") == 1


def test_help_does_not_load_the_web_server():
    done = run_with_imports("--help")
    assert "kubeconfig" in done.stdout
    assert "twisted" not in done.stderr
