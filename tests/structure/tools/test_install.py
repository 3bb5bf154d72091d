"""The installer goes on after a failure, and names everything that is left in one message."""

import os

import pytest

from tests.support.tools import install, table


@pytest.fixture
def bare_machine(tmp_path, monkeypatch):
    """An ordinary user's machine without any tool. Its conda-forge has only jq. Returns the downloaded packages."""
    downloaded = []

    async def download(tool):
        if tool.package != "jq":
            raise OSError("connection refused\nwith details")
        downloaded.append(tool.package)
        (tool.prefix / "bin").mkdir(parents=True)
        (tool.prefix / "bin" / "jq").touch(mode=0o755)

    for module in (install, table):
        monkeypatch.setattr(module, "FOLDER", tmp_path)
        monkeypatch.setattr(module, "LINKS", tmp_path / "bin")
    monkeypatch.setattr(install, "system_path", lambda: str(tmp_path / "bin"))
    monkeypatch.setattr(install, "download", download)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    monkeypatch.setenv("PIP_FIND_LINKS", str(tmp_path))
    return downloaded


def test_one_message_names_every_tool_that_is_left(bare_machine):
    with pytest.raises(SystemExit) as stop:
        install.main([])
    message = str(stop.value)
    assert [name for name in table.TOOLS if name not in message] == ["jq"]
    assert "Helm (kubernetes-helm 4.* from conda-forge): connection refused\n" in message
    assert (
        "`sudo apt install chromium-headless-shell pgbouncer busybox dash git iptables iproute2 util-linux`" in message
    )


def test_a_tool_is_installed_again_only_when_its_version_changes(bare_machine, monkeypatch):
    install.main(["jq"])
    install.main(["jq"])
    assert bare_machine == ["jq"]
    monkeypatch.setitem(table.TOOLS, "jq", table.CondaTool("jq", "1.7", ("jq",)))
    install.main(["jq"])
    assert bare_machine == ["jq", "jq"]
