"""`install_clients` puts kubectl and Helm where the settings find them, and a failure loses nothing."""

import os
import subprocess
import sys

import pytest
from django.core.management import CommandError, call_command

from core.hosting import clients
from tests.support.machine import ROOT

pytestmark = pytest.mark.quick


@pytest.fixture
def offer(settings, tmp_path, monkeypatch):
    """Return a function that sets the script of each package's program. Without a script, the download fails."""
    settings.CLIENTS_DIR = tmp_path / "bin"

    def set_script(script):
        async def download(spec, prefix, cache):
            if not script:
                raise RuntimeError("connection refused\nmore details")
            program = prefix / "bin" / ("helm" if "helm" in spec else "kubectl")
            program.parent.mkdir(parents=True)
            program.write_text(f"#!/bin/sh\n{script}\n")
            program.chmod(0o755)

        monkeypatch.setattr(clients, "download_package", download)

    return set_script


def test_the_settings_find_an_installed_program_unless_a_variable_turns_it_off(offer, tmp_path, monkeypatch, capsys):
    monkeypatch.delenv("CLUSTER_VIZ_KUBECTL", raising=False)
    monkeypatch.setenv("CLUSTER_VIZ_HELM", "")
    offer("echo 'Client Version: v1.37.3'")
    call_command("install_clients")
    printed = capsys.readouterr()
    assert "Installed kubectl v1.37.3" in printed.out
    assert printed.err == "The terminal uses this helm only if you unset CLUSTER_VIZ_HELM.\n"
    code = "from cluster_viz.settings import HELM, KUBECTL; print([KUBECTL, HELM])"
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path)}
    found = subprocess.check_output([sys.executable, "-c", code], env=environment, text=True)
    assert found.strip() == str([str(tmp_path / "bin/kubectl"), ""])


@pytest.mark.parametrize(("script", "reason"), [("", "connection refused$"), ("exit 3", ".*exit status 3")])
def test_a_failure_keeps_the_earlier_programs(offer, settings, script, reason):
    offer("echo v1")
    call_command("install_clients")
    before = {path: path.read_text() for path in settings.CLIENTS_DIR.iterdir()}
    offer(script)
    with pytest.raises(CommandError, match=f"cannot install kubectl: {reason}"):
        call_command("install_clients")
    assert {path: path.read_text() for path in settings.CLIENTS_DIR.iterdir()} == before


@pytest.mark.parametrize("is_installed", [False, True])
def test_a_program_that_the_host_put_there_is_not_replaced(offer, settings, is_installed):
    offer("echo v1")
    settings.CLIENTS_DIR.mkdir()
    if is_installed:
        call_command("install_clients")
    (settings.CLIENTS_DIR / "helm").write_text("my own build")
    before = {path: path.read_text() for path in settings.CLIENTS_DIR.iterdir()}
    offer("echo v2")
    with pytest.raises(CommandError, match=r"bin/helm exists and is not .*; move or delete it first"):
        call_command("install_clients")
    assert {path: path.read_text() for path in settings.CLIENTS_DIR.iterdir()} == before
    (settings.CLIENTS_DIR / "helm").unlink()
    call_command("install_clients")
    assert "v2" in (settings.CLIENTS_DIR / "kubectl").read_text()


def test_rattler_is_no_run_time_dependency_and_has_the_tested_version():
    run_time, _, tools = (ROOT / "requirements.txt").read_text().partition("\n\n")
    assert "rattler" not in run_time
    assert clients.RATTLER in tools.splitlines()


@pytest.mark.parametrize(("version", "warnings"), [("v1.34.3", 1), ("v1.35.0-dirty", 1), ("v1.36.0", 0)])
def test_a_kubectl_outside_the_supported_skew_is_installed_with_a_warning(offer, settings, capsys, version, warnings):
    offer(f"echo 'Client Version: {version}'")
    call_command("install_clients")
    assert capsys.readouterr().err.count("to a kubectl 1.36 to 1.38") == warnings
    assert (settings.CLIENTS_DIR / "kubectl").exists()
