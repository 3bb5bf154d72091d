"""The text tools print what BusyBox prints, and end as it does."""

import shlex
import subprocess
from pathlib import Path

import pytest

from core.linux.kernel.encoding import from_bytes, to_bytes
from tests.support.linux.kernel.node import Node

FILES = {
    "table": "NAME   STATUS   RESTARTS  IP\n"
    "web-1  Running  0  10.1.2.3\nweb-22 Pending  12 <none>\ndb-0   Running  3  10.1.9.77\n",
    "words": "apple\nbanana\nbanana\nCherry\ncherry\n\nabc\nfig\n",
    "changed": "apple\nbanana\nkiwi\nCherry\ncherry\n\nabc\nfig\nlast",
    "sorted": "a\nb\n",
    "numbers": "10\n9\n-3\n2.5\n100\n",
    "versions": "1.10.0\n1.2.0\n1.9.3\n",
    "passwd": "root:x:0:0:/root\nnginx:x:101:101:/none\ndaemon:x:2:2:/sbin\n",
    "open": "no\tnewline\nat the end",
    "encoded": "aGVsbG8g\nd29ybGQK\n",
    "folder/inner/words": "cherry\n",
}
COMMANDS = [line for line in Path(__file__).with_name("commands.txt").read_text().splitlines() if line[0] != "#"]
GNU_ONLY = ("comm", "paste")  # Debian's BusyBox lacks them


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    root = tmp_path_factory.mktemp("text")
    for name, content in FILES.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content)
    return root


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.system
def test_output_and_status(folder, command):
    argv = shlex.split(command)
    real_argv = argv if argv[0] in GNU_ONLY else ["busybox", *argv]
    real = subprocess.run(real_argv, cwd=folder, input=to_bytes(FILES["table"]), capture_output=True, timeout=30)
    box = Node().idle(cwd="/tmp", files={f"/tmp/{name}": content for name, content in FILES.items()})
    result = box.exec(*argv, stdin=FILES["table"])
    assert (result.out, result.status, bool(result.err)) == (
        from_bytes(real.stdout),
        real.returncode,
        bool(real.stderr),
    )
