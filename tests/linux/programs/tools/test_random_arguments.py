"""No combination of arguments makes a tool raise an exception or break the rules of replay."""

import random

import pytest

from core.linux.kernel.inodes import EXECUTABLE
from core.linux.programs import files, processes
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.tools.container import BUSYBOX, GNU
from tests.support.soak import cases

pytestmark = pytest.mark.quick

NAMES = sorted(name for name in files.PROGRAMS | processes.PROGRAMS if "/" not in name)
WORDS = [
    *(f"-{letter}" for letter in "acdefhilmnoprstuvxzCILR01"),
    *("", "-", "--", ".", "..", "f", "d", "d/", "d/..", "link", "loop", "absent/x", "f/", "/dev/null"),
    *(
        "/proc/1",
        "/dev/stdin",
        "0",
        "1",
        "-1",
        "9" * 25,
        "\xb2",
        "é",
        "%",
        "+%",
        "{}",
        ";",
        "+",
        "(",
        ")",
        "!",
        ":",
        "=",
    ),
    *(
        "[",
        "*",
        "\\",
        "a=b",
        "root",
        "u+x",
        "1e99",
        "cf",
        "xf",
        "aux",
        "-exec",
        "-name",
        "-size",
        "if=f",
        "of=d",
        "bs=1",
    ),
]


@pytest.mark.parametrize("seed", cases(1, 100))
def test_every_tool_ends_or_waits(seed):
    draw = random.Random(seed)
    for name in NAMES:
        box = Node().idle(draw.choice([BUSYBOX, GNU]), cwd="/w", files={"/w/f": "x\n", "/w/d/g": ""})
        box.write(f"/{name}", EXECUTABLE + name, 0o755)
        for target, link in (("d", "link"), ("loop", "loop")):
            box.task.files_of(box.task.processes[1], 0).symlink(target, link)
        for _ in range(5):
            argv = draw.choices(WORDS, k=draw.randrange(5))
            result = box.exec(f"/{name}", *argv, stdin="y\n'", seconds=3)
            assert not result.status or result.status < 128 or "cluster-viz" not in result.err, (name, argv)
