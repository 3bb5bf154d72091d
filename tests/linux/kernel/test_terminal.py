"""The terminal driver, and how processes read from a terminal."""

import pytest

from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import Signal
from core.linux.kernel.terminal import LINE_MAX, Terminal
from tests.support.linux.kernel.node import Node

pytestmark = pytest.mark.quick

UP, DOWN, RIGHT, LEFT = (f"\x1b[{key}" for key in "ABCD")


def shown(echo):
    """The last line of a screen after `echo`."""
    line, cursor = [], 0
    for key in echo.replace("\x1b[K", "\0"):
        if key == "\b":
            cursor -= 1
        elif key == "\0":
            del line[cursor:]
        else:
            line[cursor : cursor + 1], cursor = [key], cursor + 1
        if key == "\n":
            line, cursor = [], 0
    return "".join(line)


@pytest.mark.parametrize(
    ("keys", "line"),
    [
        ("lx\x7fs", "ls"),
        ("\x7f\x7fls", "ls"),
        ("wrong\x15ls", "ls"),
        ("cat one  \x17two", "cat two"),
        (f"ac{LEFT}b{RIGHT}{RIGHT}d", "abcd"),
        ("s\x01l\x05 /", "ls /"),
        (f"abc{LEFT}{LEFT}\x1b[3~", "ac"),
        (f"abc{LEFT}{LEFT}\x0b", "a"),
        ("a\x1b[1;5C\x1bOP\x1bx\x07b", "ab"),
        (f"first\rsecond\r{UP}{UP}{UP}{DOWN}!", "second!"),
        (f"first\r{UP}{DOWN}", ""),
        (f"abc\rabd{UP}", "abc"),
    ],
)
def test_the_screen_shows_the_line_that_the_process_gets(keys, line):
    terminal = Terminal()
    echo = "".join(terminal.type(key).echo for key in keys)
    assert (shown(echo), terminal.type("\r").events) == (line, [f"{line}\n"])


def test_erase_removes_a_whole_character():
    terminal = Terminal()
    for byte in from_text("äö\x7f"):
        terminal.type(byte)
    assert terminal.type("\r\n").events == [from_text("ä\n")]


def test_ctrl_c_drops_the_line():
    assert Terminal().type("ab\x03\r") == ("ab^C\n", [Signal.INT, "\n"])


def test_a_line_and_an_escape_sequence_have_a_limit():
    assert Terminal().type("a" * 10_000 + "\r").events == ["a" * LINE_MAX + "\n"]
    assert Terminal().type("\x1b[" + "1" * 20 + "\r").events == ["1" * 6 + "\n"]


def test_ctrl_d_ends_one_read():
    def reader(system):
        system.print(repr([system.read() for _ in range(5)]))

    node = Node({"reader": reader})
    command = node.idle().command("cat", tty=True)
    command.process.program = "reader"
    command.stdin.write("".join(Terminal().type("one\rtwo\x04\x04three\r\x04").events))
    node.run()
    assert command.stdout.read() == "['one\\n', 'two', '', 'three\\n', '']\n"
