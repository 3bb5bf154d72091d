"""What a real shell in a temporary directory cannot show: PID 1, virtual time, terminals and restarts."""

import pytest

from core.kubernetes.runtime.records import User
from core.linux.kernel.errors import Signal
from core.linux.kernel.outside import signal_session
from core.linux.kernel.terminal import Terminal as Driver
from tests.support.linux.kernel.node import START, Node, run

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("image", "shell", "first"), [("busybox", "sh", "sleep"), ("debian", "bash", "sleep"), ("debian", "sh", "sh")]
)
def test_ash_and_bash_replace_themselves_with_their_last_command(image, shell, first):
    assert Node().start(image, shell, "-c", "echo a; sleep 100").task.processes[1].argv[0] == first


@pytest.mark.parametrize(
    ("script", "seconds", "status", "log"),
    [
        ("sleep 5 & sleep 2; echo two; wait; echo all", 5, 0, "two\nall\n"),
        ("sleep 50 & echo gone", 0, 0, "gone\n"),
        ("while :; do :; done & sleep 3; echo end", 3, 0, "end\n"),
        ("exec sleep 3; echo never", 3, 0, ""),
        ("date; sleep 90; date +%T", 90, 0, "Thu Jan  1 00:00:00 UTC 2026\n00:01:30\n"),
        ("sleep 9 | { read -t 2 x; date +%S; }; exit 4", 9, 4, "02\n"),
        ("(sleep 1; kill 1) & sleep 5; echo deaf", 5, 0, "deaf\n"),
    ],
)
def test_a_script_takes_virtual_time_and_survives_restarts(script, seconds, status, log):
    node = Node()
    box = node.start("busybox", "sh", "-c", script)
    for step in (1.5, 1, 100):
        node.restart()
        node.run(step)
    assert (box.record.exits_at, box.record.code, box.log()) == (pytest.approx(START + seconds, abs=0.1), status, log)


def test_an_error_starts_with_the_name_that_started_the_shell():
    assert run("/bin/sh", "-c", "echo > /x", read_only=True) == (
        "",
        "/bin/sh: can't create /x: Read-only file system\n",
        1,
    )
    denied = run("/bin/sh", "-c", "echo > /x", image="debian", user=User(1000, 1000, (1000,)))
    assert denied == ("", "/bin/sh: 1: cannot create /x: Permission denied\n", 2)


@pytest.mark.parametrize("image", ["busybox", "debian"])
def test_builtins_are_also_executables(image):
    script = "env echo -e 'a\\tb'; env printf '%03d\\n' 7; env [ a = b ] || env false || env test -d / && env pwd"
    assert run("sh", "-c", script, image=image) == ("a\tb\n007\n/\n", "", 0)


def test_bash_connects_through_dev_tcp():
    node = Node()
    server, client = node.start("nginx"), node.idle("debian")
    node.run(5)
    script = f"exec 3<>/dev/tcp/{server.address}/80; printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; head -n 1 <&3"
    assert client.exec("bash", "-c", script) == ("HTTP/1.1 200 OK\r\n", "", 0)
    refused = client.exec("bash", "-c", f"echo > /dev/tcp/{server.address}/81")
    assert (refused.status, refused.err.split("\n")[0]) == (1, "bash: connect: Connection refused")


class Terminal:
    def __init__(self, image="busybox", shell="sh"):
        self.node, self.driver = Node(), Driver()
        self.box = self.node.idle(image)
        self.command = self.box.command(shell, tty=True)

    def type(self, keys="", seconds=0.0):
        """Return what appears."""
        task, (echo, events) = self.box.task, self.driver.type(keys)
        for event in events:
            if isinstance(event, Signal):
                signal_session(self.node.kernel, task, self.command.process.session, event)
            else:
                self.command.stdin.write(event)
        self.node.run(seconds)
        return echo + self.command.stdout.read()


@pytest.mark.parametrize(
    ("image", "shell", "prompts"),
    [
        ("busybox", "sh", ("/ # ", "/tmp # ")),
        ("debian", "sh", ("# ", "# ")),
        ("debian", "bash", ("root@pod-0:/# ", "root@pod-0:/tmp# ")),
    ],
)
def test_a_terminal_shows_the_prompt_of_the_image(image, shell, prompts):
    terminal = Terminal(image, shell)
    assert (terminal.type(), terminal.type("cd /tmp\r")) == (prompts[0], f"cd /tmp\n{prompts[1]}")


def test_an_interactive_shell_continues_lines_and_survives_errors():
    terminal = Terminal()
    terminal.type()
    assert terminal.type("for i in 1 2\r") == "for i in 1 2\n> "
    assert terminal.type("do echo $i; done\r") == "do echo $i; done\n1\n2\n/ # "
    assert terminal.type("fi\r") == 'fi\nsh: syntax error: unexpected "fi"\n/ # '
    assert terminal.type("echo ${x?}; echo never\r").endswith("\nsh: x: parameter not set\n/ # ")
    assert terminal.type("times\r").endswith("is not simulated\n/ # ")
    terminal.type("exit 3\r")
    assert terminal.command.status == 3


@pytest.mark.parametrize(
    "line",
    [
        "sleep 100; echo never\r",
        "while :; do :; done\r",
        "while :; do sleep 1; done\r",
        "read x\r",
        "wait\r",
        "if :\r",
        "",
    ],
)
def test_ctrl_c_returns_to_the_prompt_and_spares_background_jobs(line):
    terminal = Terminal()
    terminal.type("sleep 1000 &\r")
    terminal.type(line, 10.01)
    assert terminal.box.task
    assert terminal.type("\x03") == "^C\n/ # "
    assert terminal.type("echo $?; kill -0 $! && echo alive\r").endswith("\n130\nalive\n/ # ")
    terminal.type("\x04")
    assert terminal.command.status == 0
