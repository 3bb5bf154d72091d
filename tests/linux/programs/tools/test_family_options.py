"""A tool has the options of its image's family."""

import pytest

from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.record_busybox import APPLETS, IN_IMAGES, accepted
from tests.support.linux.programs.record_options import OPTION, SHORT, is_rejected, run
from tests.support.linux.programs.tools.container import GNU, container


@pytest.mark.soak
@pytest.mark.system
def test_busybox_rejects_the_simulated_options_that_the_real_one_rejects():
    gnu, busybox, wrong = container(GNU, Node(strict=False)), Node(strict=False).idle(), {}
    for name in (each for each in APPLETS if "unrecognized option" in run("busybox", each, "--no-such")[0]):
        listed = OPTION.findall(gnu.sh(f"{name} --help").out.partition("these options")[2])
        options = sorted(set(listed) - set(IN_IMAGES.get(name, "").split()))
        ours = {each for each in options if not is_rejected(each, busybox.exec(name, each, SHORT, SHORT).err)}
        if differences := ours ^ set(accepted(name, options)):
            wrong[name] = differences
    assert not wrong, str(wrong)


@pytest.mark.parametrize(
    ("image", "line", "part", "status"),
    [
        ("busybox", "echo YQ== | base64 --decode", "base64: unrecognized option '--decode'\nBusyBox", 1),
        ("busybox", "grep -P a /etc/passwd", "grep: invalid option -- 'P'", 2),
        ("busybox", "head --lines=1 /etc/passwd", "head: invalid option -- '-'", 1),
        ("busybox", "base64 --help | grep -c -e --decode", "0", 1),
        ("busybox", "date -D %s", "is not simulated", 125),
        ("debian", "date -D %s", "date: invalid option -- 'D'", 1),
        ("nginx:alpine", "grep --include=a b", "grep: unrecognized option: include=a", 2),
        ("alpine", "apk add -q grep; echo a1 | grep -oP '\\d'", "1\n", 0),
        ("alpine", "apk add -q grep; base64 --decode /dev/null", "unrecognized option", 1),
        ("alpine", "apk add -q coreutils; echo eHl6 | base64 --decode", "xyz", 0),
        ("acme/shop:1", "echo eHl6 | base64 --decode", "xyz", 0),
    ],
)
def test_options(image, line, part, status):
    result = Node().idle(image).sh(f"exec 2>&1; {line}")
    assert (part in result.out, result.status) == (True, status), result.out
