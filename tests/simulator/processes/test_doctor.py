"""`doctor` reports every check, whatever the state of the instance."""

import json
import os
import socket
import subprocess
import sys
import tomllib

import pytest
from django.core.management import CommandError

from core.lib.instance import environment, instances
from core.management.commands import doctor
from core.teaching.demos import script_registry
from tests.support.machine import ROOT
from tests.support.ports import free_port


def run_doctor(data, **variables):
    options = [f"--data={data}", f"--port={free_port()}", f"--api-port={free_port()}"]
    command = [sys.executable, "manage.py", "doctor", *options]
    return subprocess.run(command, cwd=ROOT, env={"PATH": "", **variables}, capture_output=True, text=True, check=False)


@pytest.mark.soak
def test_a_warning_before_the_first_start_is_no_failure(tmp_path):
    done = run_doctor(tmp_path, CLUSTER_VIZ_KUBECTL="/none")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "cannot use /none" in done.stdout
    assert not (tmp_path / environment.DATABASE).exists()


def test_unreachable_servers_fail_without_showing_passwords(tmp_path):
    address = f"u:hunter2@127.0.0.1:{free_port()}/0"
    done = run_doctor(tmp_path, DATABASE_URL=f"postgres://{address}", REDIS_URL=f"redis://{address}")
    assert (done.returncode, done.stderr) == (1, "CommandError: these checks failed: database, Redis\n")
    assert len(done.stdout.splitlines()) == len(doctor.CHECKS)
    assert "hunter2" not in done.stdout


def test_a_mistake_in_a_demo_is_reported_with_its_line(tmp_path, monkeypatch, request):
    (tmp_path / "mine.txt").write_text("# Title\n# About\n\n> cluster --pause-scenes true\n\n# Caption\n")
    monkeypatch.setattr(script_registry, "SHIPPED", tmp_path)
    script_registry.demo_scripts.cache_clear()
    request.addfinalizer(script_registry.demo_scripts.cache_clear)
    with pytest.raises(CommandError, match=r"mine\.txt:4: --pause-scenes must be yes or no"):
        doctor.check_settings()


def test_only_the_running_instance_may_hold_a_port(tmp_path, settings, monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as taken:
        settings.DATA_DIR, settings.WEB_PORT = tmp_path, taken.getsockname()[1]
        monkeypatch.setenv("CLUSTER_VIZ_PORT", str(settings.WEB_PORT))
        (tmp_path / instances.NOTE).write_text(json.dumps({"CLUSTER_VIZ_PORT": settings.WEB_PORT}))
        with os.fdopen(instances.hold(tmp_path)):
            assert f"running instance uses {settings.WEB_PORT}" in doctor.check_ports().message
        with pytest.raises(CommandError, match="cannot listen on"):
            doctor.check_ports()


def test_supported_pythons_match_the_package():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    major, minor = doctor.PYTHON
    assert project["requires-python"] == f">={major}.{minor},<{major}.{minor + 1}"
    assert (ROOT / ".python-version").read_text() == f"{major}.{minor}\n"
