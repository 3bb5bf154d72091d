"""The embedded Redis listens in a private temporary directory."""

import os
import socket
from pathlib import Path

import pytest

from core.lib.instance import environment, sockets
from core.simulator.processes import redis_server

pytestmark = pytest.mark.quick


def test_a_long_data_folder_gets_a_short_socket_that_commands_find(tmp_path, monkeypatch):
    monkeypatch.delenv("REDIS_URL", raising=False)
    data = tmp_path / ("x" * 150)
    data.mkdir()
    _, configuration = redis_server.prepare(data)
    path = environment.redis_url(data).removeprefix("unix://")
    assert f'unixsocket "{path}"' in Path(configuration).read_text()
    assert len(path) < 100
    assert environment.redis_url(tmp_path) != environment.redis_url(data)


@pytest.mark.parametrize("obstacle", ["link", "open directory"])
def test_a_name_that_is_not_private_is_avoided(tmp_path, monkeypatch, obstacle):
    monkeypatch.setattr(sockets, "TEMPORARY", tmp_path)
    usual = sockets.private_directory()
    if obstacle == "link":
        usual.symlink_to(usual.rename(tmp_path / "elsewhere"))
    else:
        usual.chmod(0o777)
    chosen = sockets.private_directory()
    assert chosen != usual
    assert chosen.stat().st_mode & 0o777 == 0o700
    assert sockets.private_directory() == chosen


def test_only_sockets_without_a_server_are_removed(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with socket.socket(socket.AF_UNIX) as live, socket.socket(socket.AF_UNIX) as dead:
        live.bind("live.sock")
        live.listen()
        dead.bind("dead.sock")
        dead.close()
        for name in ("live.sock", "dead.sock"):
            os.utime(name, (0, 0))
        sockets.remove_stale(Path())
    assert [path.name for path in tmp_path.glob("*.sock")] == ["live.sock"]
