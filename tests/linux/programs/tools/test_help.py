"""`--help`, and the difference between a typo and an option that is not simulated."""

import pytest

from core.linux.kernel.inodes import EXECUTABLE
from core.linux.programs.manual import pages
from core.linux.programs.manual.man import BUILTINS
from core.linux.programs.registry import PROGRAMS
from tests.support.linux.programs.tools.container import BUSYBOX, GNU, container


@pytest.mark.quick
@pytest.mark.parametrize("image", [BUSYBOX, GNU])
def test_every_program_with_a_page_prints_it(image):
    box, wrong = container(image), {}
    for name in sorted(pages().keys() & PROGRAMS.keys() - set(BUILTINS)):
        box.write(f"/tmp/{name}", EXECUTABLE + name, 0o755)
        result = box.sh(f"/tmp/{name} --help </dev/null 2>&1 | head -1")
        if not result.out.startswith(f"Usage: {name}"):
            wrong[name] = result.out
    assert not wrong, str(wrong)


@pytest.mark.parametrize(
    ("image", "line", "part", "status"),
    [
        (BUSYBOX, "wget -q0- web", "wget: invalid option -- '0'\nBusyBox", 1),
        ("alpine", "wget -q0- web", "wget: unrecognized option: 0\nBusyBox", 1),
        (GNU, "ls -j", "ls: invalid option -- 'j'\nTry 'ls --help' for more information.\n", 2),
        (GNU, "grep --ignor-case a", "grep: unrecognized option '--ignor-case'", 2),
        ("nginx", "curl --slient web", "curl: option --slient: is unknown", 2),
        ("nginx", "curl --no-ssl web", "is not simulated", 125),
        (GNU, "ls --auth", "is not simulated", 125),
        (GNU, "mkdir --par /tmp/a/b && ls /tmp/a", "b\n", 0),
        (GNU, "man grep", "  -i, --ignore-case\n", 0),
        (GNU, "bash -c 'echo --help; cd --help'", "--help\nUsage: cd", 2),
        (GNU, "man gerp", "No manual entry for gerp", 16),
        (GNU, r"printf 'a,bb,c\n\nlong,,d\n' | column -ts,", "a     bb  c\nlong      d\n", 0),
    ],
)
def test_options(image, line, part, status):
    result = container(image).sh(f"exec 2>&1; {line}")
    assert (part in result.out, result.status) == (True, status), result.out
