"""Input, startup files and the limits that protect the server."""

import threading

import pytest

from core.models import Home
from core.terminal.workstation import runner
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.events import Mode
from core.terminal.workstation.limits import PASTED_MAX, PROCESSES_MAX, TERMINALS_MAX
from core.terminal.workstation.screen import CLEAR_SCREEN, Screen
from core.terminal.workstation.workstation import TooManyTerminals, _workstations
from tests.support.terminal.workstation.learner import Shell, learner_at
from tests.support.world import World


@pytest.fixture
def shell(transactional_db):
    with learner_at(World(workers=0)) as opened:
        yield opened
    assert not _workstations


def test_a_program_gets_typed_lines_but_not_the_pasted_commands_after_it(shell):
    assert (shell.run("cat > note\necho next"), shell.mode) == (("", None), Mode.INPUT)
    shell.run("$ typed")
    assert shell.end_input() == ("next\n", 0)
    assert (shell.run("echo 'a"), shell.mode) == (("", None), Mode.CONTINUATION)
    assert shell.run("b'; cat note").out == "a\nb\n$ typed\n"
    assert shell.loop.run(shell.terminal.history())[-3:] == ["cat > note", "echo next", "echo 'a\nb'; cat note"]
    shell.run("cat\necho dropped")
    assert shell.interrupt() == ("\n", 130)
    assert shell.run("cat <<EOF | wc -l\n" + "key: value\n" * 20_000 + "EOF").out == "20000\n"
    assert "at most 2 MiB" in shell.run("x" * (PASTED_MAX + 1)).out


def test_each_tab_reads_bashrc_and_a_broken_one_locks_nobody_out(shell):
    shell.run("x=1; echo 'alias hi=\"echo hello\"; kubectl get ns default -o name' > ~/.bashrc")
    tab = shell.new_tab()
    assert (tab.greeting, tab.run("hi $x").out) == ("namespace/default\n", "hello\n")
    shell.run("echo exit > ~/.bashrc")
    tab = shell.new_tab()
    assert "~/.bashrc ended the shell" in tab.greeting
    assert tab.run("rm ~/.bashrc").status == 0


def test_jobs_survive_ctrl_c_and_end_with_their_tab(shell):
    tab = shell.new_tab()
    tab.run("kubectl get pods -w > /dev/null 2>&1 &\nnohup sleep 1000 > /dev/null &")
    tab.interrupt()
    assert shell.run("pgrep -c kubectl; pgrep -c sleep").out == "1\n1\n"
    shell.tabs.pop().close()
    assert shell.run("pgrep -c kubectl; pgrep -c sleep").out == "0\n0\n"


def test_endless_work_delays_neither_another_tab_nor_another_workstation(shell, monkeypatch):
    monkeypatch.setattr(runner, "BUSY_SECONDS", 0.05)
    shell.run("yes | cat > /dev/null &")
    tab = shell.new_tab()
    while not shell.terminal.workstation.runner.is_busy:
        tab.run("true")
    assert tab.run("echo here").out == "here\n"
    release = threading.Event()
    runner._busy_thread.submit(release.wait)
    try:
        home = Home.objects.create(owner="other").pk
        monkeypatch.setattr(runner, "BUSY_SECONDS", 0.5)
        shell.tabs.append(other := Shell(shell.loop, shell.bridge, home, 0))
        assert other.run("echo here").out == "here\n"
    finally:
        release.set()


def test_processes_and_tabs_are_limited(shell):
    bomb = shell.new_tab()
    limit = f"a workstation can run {PROCESSES_MAX} processes"
    assert limit in bomb.run("f() { f | f & sleep 1000; }; f", until=limit).out
    shell.tabs.pop().close()
    assert shell.run("ps -e | wc -l").out in ("3\n", "4\n")
    for _ in range(TERMINALS_MAX - 1):
        shell.new_tab()
    with pytest.raises(TooManyTerminals):
        shell.new_tab()


def test_a_bucket_makes_its_user_wait_for_the_debt():
    now = [0.0]
    bucket = TokenBucket(2, lambda: now[0])
    assert [bucket.take(1, 0.5) for _ in range(4)] == [0, 0, 2, 4]
    now[0] = 1000
    assert bucket.take(3, 0.5) == 2


@pytest.mark.parametrize(
    ("pieces", "is_raw", "shown"),
    [
        (["a\x1b]52;c;ZXZpbA==\x07\xc2\x9b31m\x08\tb\n"], False, "a␛]52;c;ZXZpbA==␇\ufffd31m␈\tb\n"),
        (["\x1b[1;3", "1mred\x1b", "[0m"], False, "\x1b[1;31mred\x1b[0m"),
        (["\x1b[8mhidden\x1b[2J\x1b[A"], False, "␛[8mhidden␛[2J␛[A"),
        (["true\rfalse\r", "\n\xc3", "\xa4"], False, "true\nfalse\nä"),
        (["\xee\x80\x80", CLEAR_SCREEN], False, "\ue000\x1b[H\x1b[J"),
        (["a\x08\x1b[K\r\n\x1b[H\x1b[J"], True, "a\x08\x1b[K\r\n\x1b[H\x1b[J"),
        (["\x1b[6", "n\x1b[c\x1b[?1049h\x1bP$q"], True, "␛[6n␛[c␛[?1049h␛P$q"),
    ],
)
def test_output_cannot_control_the_terminal(pieces, is_raw, shown):
    screen = Screen()
    assert "".join(screen.show(piece, is_raw=is_raw) for piece in pieces) == shown
