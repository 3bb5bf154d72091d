"""The text tools work on input as it arrives, and hostile input ends at a limit."""

import pytest

from tests.support.linux.kernel.node import Node


@pytest.mark.parametrize("argv", [("grep", "b"), ("sed", "-n", "/b/p"), ("awk", "/b/"), ("tr", "-d", "a\\n")])
def test_a_filter_answers_before_its_input_ends_and_goes_on_after_a_restart(argv):
    box = Node().start("busybox", *argv, stdin=True)
    for _ in range(2):
        box.task.state.open_files[box.task.state.stdin].buffer += "a\nb\n"
        box.node.kernel.notify(box.task, box.task.state.stdin)
        box.node.run()
        box.node.restart()
    assert box.log().replace("\n", "") == "bb"


def test_tail_follows_a_file_without_a_timer():
    box = Node().start("busybox", "tail", "-n1", "-F", "/tmp/log", files={"/tmp/log": "one\ntwo\n"})
    box.exec("tee", "-a", "/tmp/log", stdin="three\n")
    box.exec("tee", "/tmp/log", stdin="new\n")
    assert box.log() == "two\nthree\ntail: /tmp/log: file truncated\nnew\n"
    assert box.node.kernel.next_due() is None


def test_sed_edits_in_place_and_keeps_a_backup():
    box = Node().idle(files={"/tmp/f": "port 80\n"})
    assert box.exec("sed", "-i.bak", "s/80/81/", "/tmp/f").status == 0
    assert box.exec("cat", "/tmp/f", "/tmp/f.bak").out == "port 81\nport 80\n"


@pytest.mark.parametrize(
    ("argv", "stdin", "message"),
    [
        (("grep", "-E", "^(a|aa)+\\1$"), "a" * 200 + "b\n", "regular expression takes longer"),
        (("grep", "-E", "((a{999}){999}){999}"), "a\n", "Regular expression too big"),
        (("sed", ":a;s/.*/&&/;ba"), "a\n", "can hold 4 MiB"),
        (("sed", ":a;ba"), "a\n", "more computation"),
        (("awk", 'BEGIN {s = "a"; while (1) s = s s}'), "", "can hold 4 MiB"),
        (("awk", "function f() {f()} BEGIN {f()}"), "", "nested too deeply"),
        (("awk", 'BEGIN {printf "%999999999d", 1}'), "", "too wide"),
        (("awk", "BEGIN {$999999999 = 1}"), "", "out of range"),
        (("awk", 'BEGIN {system("id")}'), "", "not simulated"),
        (("sort", "/dev/zero"), "", "can hold 4 MiB"),
        (("shuf", "-i", "1-999999999999"), "", "can hold 4 MiB"),
        (("cut", "--nonsense"), "", "unrecognized option"),
    ],
)
def test_hostile_input_ends_with_a_message(argv, stdin, message):
    result = Node(strict=False).idle().exec(*argv, stdin=stdin)
    assert message in result.err
    assert result.status
