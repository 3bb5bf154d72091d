"""A read waits for no write, and every reader still sees the commands that wait for their batch."""

import asyncio
import threading
from base64 import b64decode
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from types import SimpleNamespace
from unittest import mock

import pytest
from django.db import OperationalError, connection, transaction
from django.test.utils import CaptureQueriesContext

from core.models import Cluster, DrillEvent, Enrollment, FrozenSubmission, Home, HomeFile, LabRun, StudentCommand
from core.simulator.processes import shared_state
from core.teaching.drills.timeline import timeline_of
from core.terminal.kubectl import client, threads
from core.terminal.workstation import command_log, history, line_batches, pending_lines, runner, workstation
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.events import Mode
from core.terminal.workstation.home import HomeDirectory, files_of_student, home_of_student
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.teaching.classroom.assignments import Assigned, folder
from tests.support.teaching.classroom.submissions import hand_in, one_task
from tests.support.teaching.labs.custom_lab import home
from tests.support.terminal.kubectl.programs import run
from tests.support.terminal.workstation.learner import PATIENCE, PROMPT, Shell, learner_at
from tests.support.world import World

__all__ = ["folder", "home", "one_task"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def redis(monkeypatch):
    """Lines are shared, and no batch starts by itself."""
    monkeypatch.setattr(workstation, "BATCH_SECONDS", 3600)
    monkeypatch.setattr(shared_state, "TIMEOUT", PATIENCE)
    monkeypatch.setattr(shared_state, "RETRY_AFTER", 0)
    with redis_server() as url:
        state = shared_state.SharedState(url)
        eventually(lambda: state.add_members([("ready", b"")], 1))
        monkeypatch.setattr(pending_lines, "shared", lambda: state)
        with closing(state._server):
            yield state._server
    assert not pending_lines.own()
    if connection.vendor == "postgresql":  # only other threads use the pool
        with ThreadPoolExecutor(1) as thread:
            thread.submit(lambda: connection.close_pool()).result()


@contextmanager
def write_lock():
    """Another connection holds SQLite's write lock, or the row locks of all home directories."""
    held, release = threading.Event(), threading.Event()

    def hold():
        with closing(connection), transaction.atomic():
            list(Home.objects.select_for_update())
            held.set()
            assert release.wait(PATIENCE), "the test has waited for the lock"

    with ThreadPoolExecutor(1) as thread:
        holder = thread.submit(hold)
        assert held.wait(PATIENCE)
        try:
            yield
        finally:
            release.set()
        holder.result()


@contextmanager
def student_in(activity):
    work = Assigned(activity)
    work.open()
    world = SimpleNamespace(cluster=Cluster.objects.get())
    with (
        mock.patch("tests.support.terminal.workstation.learner.InlineBridge", return_value=mock.AsyncMock(world=world)),
        learner_at(world, home=home_of_student(Enrollment.objects.get())) as shell,
    ):
        yield work, shell


def in_another_process():
    return mock.patch.object(pending_lines, "_lines", set())


def stored_history():
    rows = HomeFile.objects.filter(path=history.HISTORY).order_by("home")
    return [command for row in rows for command in history.commands_in(bytes(row.content).decode())]


def logged():
    return list(StudentCommand.objects.values_list("text", flat=True))


async def save_file(shell):
    await shell.terminal.enter("echo > f")
    await shell._wait(None)


def mode_of(shell):
    return shell.loop.run(shell.terminal.workstation.runner.call(shell.terminal._tty._advance)).mode


def run_until(shell, condition):
    eventually(lambda: shell.loop.run(asyncio.sleep(0.01)) or condition())


def test_reads_complete_while_the_lock_is_held_and_other_terminals_wait_to_save(monkeypatch):
    monkeypatch.setattr(workstation, "BATCH_SECONDS", 0)
    world = World(workers=1)
    with learner_at(world) as shell:
        shell.run("kubectl run web --image busybox -- sh -c 'echo started; sleep 9999'; echo text > note")
        world.run(30)
        monkeypatch.setattr(shell.bridge, "work", mock.AsyncMock())  # the cluster's own loops would wait for the lock
        for number in range(2 * runner.THREADS + 1):
            shell.tabs.append(Shell(shell.loop, shell.bridge, Home.objects.create(owner=str(number)).pk, 0))
        writers = list(shell.tabs)
        with write_lock():
            saves = [shell.loop.get_loop().create_task(save_file(each)) for each in writers]
            run_until(shell, lambda: all(each.terminal.workstation._home.has_changes for each in writers))
            assert "Running" in shell.run("kubectl get pods").out
            assert "busybox" in shell.run("kubectl describe pod web").out
            assert shell.run("kubectl logs web").out == "started\n"
            assert shell.new_tab().run("ls; cat note").out == "note\ntext\n"
            assert not any(each.done() for each in saves)
        run_until(shell, lambda: all(each.done() for each in saves))
        assert HomeFile.objects.filter(path="/f").count() == len(writers)
        run_until(shell, lambda: "ls; cat note" in stored_history())


def test_a_read_completes_while_a_whole_class_waits_to_write():
    world, release = World(workers=0), threading.Event()
    with learner_at(world) as shell:
        batcher = client.Client.of(world.cluster).entry.batcher
        submit, waiting = batcher.submit, []

        def submit_later(request):
            waiting.append(request)
            assert release.wait(PATIENCE), "the read has waited for a write"
            return submit(request)

        with mock.patch.object(batcher, "submit", submit_later):
            lines = [f"builtin create configmap c{number}" for number in range(threads.THREADS_MAX)]
            writes = [shell.loop.get_loop().create_task(run(world.cluster, line)) for line in lines]
            run_until(shell, lambda: len(waiting) == len(writes))
            assert "kube-system" in shell.run("kubectl get namespaces").out
            release.set()
            run_until(shell, lambda: all(each.done() for each in writes))
        assert {each.result()[1] for each in writes} == {0}


def test_waiting_to_save_costs_no_processor_budget(monkeypatch):
    now, save = [0.0], HomeDirectory.save

    def slow_save(self):
        now[0] += 8 * self.has_changes
        save(self)

    monkeypatch.setattr(runner, "time", mock.Mock(monotonic=lambda: now[0], thread_time=lambda: 0.0))
    monkeypatch.setattr(runner, "TokenBucket", lambda size: TokenBucket(size, lambda: now[0]))
    monkeypatch.setattr(HomeDirectory, "save", slow_save)
    with learner_at(World(workers=0)) as shell:
        shell.run("echo > f")
        assert now[0]
        assert not shell.terminal.workstation.runner.is_busy


def test_another_process_submits_the_commands_that_wait(redis):
    with student_in("cluster/managed") as (work, shell):
        shell.run("echo \\")
        line_batches.store()
        with write_lock():
            assert home_of_student(Enrollment.objects.get()) == shell.home
            shell.run("ä")
            redis.flushall()
            shell.run("pwd")
        commands, times = (
            [PROMPT, "echo \\\nä", "pwd"],
            [each.time for each in command_log.commands_of(Cluster.objects.get().pk)],
        )
        with in_another_process():
            hand_in(work)
            (directory := HomeDirectory(shell.home)).reload()
            exported = files_of_student(Enrollment.objects.get())
        assert history.commands_in(b64decode(exported["~/.bash_history"]).decode()) == commands
        assert [entry["text"] for entry in FrozenSubmission.objects.get().timeline] == commands
        assert directory.files()[history.HISTORY].data.endswith("pwd\n")
        assert logged() == [PROMPT, "echo \\"]
    assert logged() == stored_history() == commands
    assert list(StudentCommand.objects.values_list("time", flat=True)) == times == sorted(set(times))
    assert not redis.keys("lines:*")


def test_a_line_counts_once_if_its_batch_commits_during_a_read_or_is_repeated():
    with student_in("cluster/managed") as (_, shell), mock.patch.object(pending_lines, "forget"):
        key = pending_lines.HOME_KEY.format(shell.home)
        assert pending_lines.read_with(key, lambda: line_batches.store() or logged()) == ([PROMPT], [])
    assert logged() == [PROMPT]


def test_in_an_exam_the_output_comes_at_once_and_the_prompt_after_the_commit():
    commands = DrillEvent.objects.filter(kind="command").order_by("pk").values_list("text", flat=True)
    with student_in("exam/cka") as (_, shell):
        with write_lock():
            assert shell.run("echo one\necho two", until="one").out == "one\n"
            assert mode_of(shell) == Mode.BUSY
            with in_another_process():
                assert timeline_of(LabRun.objects.get())[-1].text == "echo one"
        assert shell.wait() == ("two\n", 0)
        assert list(commands) == stored_history() == [PROMPT, "echo one", "echo two"]


def test_an_exam_logs_a_line_that_was_entered_while_reads_failed(monkeypatch):
    monkeypatch.setattr(workstation, "RETRY_SECONDS", 0.01)
    with student_in("exam/cka") as (_, shell):
        with mock.patch("django.db.backends.utils.CursorWrapper.execute", side_effect=OperationalError):
            shell.run("echo one", until="one")
            assert mode_of(shell) == Mode.BUSY
        assert shell.wait().status == 0
        assert DrillEvent.objects.filter(kind="command", text="echo one").count() == 1


def test_in_an_exam_the_prompt_of_a_node_waits_for_the_commit(monkeypatch):
    monkeypatch.setattr(workstation, "RETRY_SECONDS", 0.01)
    monkeypatch.setattr(workstation, "is_exam_task", lambda name: True)
    monkeypatch.setattr(command_log, "_student_homes", lambda home, cluster: [home])
    with learner_at(World("exam-task-1", workers=1)) as shell:
        shell.run("ssh worker-1")
        with mock.patch.object(command_log, "store", side_effect=OperationalError):
            shell.run("expr 40 + 2", until="42")
            run_until(shell, lambda: shell.terminal._tty.remote.mode == Mode.COMMAND)
            assert mode_of(shell) == Mode.RAW
            assert [line.log_text for line in pending_lines.own()] == ["worker-1# expr 40 + 2"]
        shell.wait()
        assert mode_of(shell) == Mode.COMMAND
        assert logged()[-1] == "worker-1# expr 40 + 2"


def test_the_statements_of_a_batch_do_not_grow_with_its_lines(monkeypatch):
    monkeypatch.setattr(command_log, "STUDENT_COMMANDS_MAX", 20)
    with student_in("cluster/managed") as (_, shell):
        with CaptureQueriesContext(connection) as first:
            line_batches.store()
        commands = [f": \\\n{number}" for number in range(18)] + [": last"]
        shell.run("\n".join([*commands, ": too many"]))
        with CaptureQueriesContext(connection) as second:
            line_batches.store()
        assert len(second) == len(first)
        assert logged() == [PROMPT, *commands]


def test_a_tty_still_takes_the_released_callback(monkeypatch):
    lines, tty = [], workstation.Tty
    monkeypatch.setattr(workstation, "Tty", lambda kernel, *_: tty(kernel, lambda *line: lines.append(line)))
    with learner_at(World(workers=0)):
        assert (lines, stored_history()) == ([(PROMPT, False)], [PROMPT])


def test_clusters_share_one_history_and_clearing_it_lasts():
    with learner_at(World("one", workers=0)) as one, learner_at(World("two", workers=0)) as two:
        for shell, line in ((one, ": a"), (two, ": b"), (one, ": c")):
            shell.run(line)
        assert two.run("grep ^: .bash_history").out == ": a\n: b\n: c\n"
        assert not stored_history()
        one.run("history -c")
        assert two.run("history").out == "    1  history\n"
    assert stored_history() == ["history"]


def test_one_batch_has_all_terminals_and_skips_what_was_deleted():
    with student_in("cluster/managed") as (_, shell):
        for owner in ("kept", "deleted"):
            shell.tabs.append(Shell(shell.loop, shell.bridge, Home.objects.create(owner=owner).pk, 0))
        Home.objects.filter(owner="deleted").delete()
        Cluster.objects.all().delete()
        with CaptureQueriesContext(connection) as queries:
            line_batches.store()
        assert [each["sql"] for each in queries].count("COMMIT") == (1 if connection.vendor == "sqlite" else 3)
        assert (stored_history(), logged()) == ([PROMPT, PROMPT], [])


def test_a_refused_batch_is_bounded_and_repeated(monkeypatch):
    monkeypatch.setattr(workstation, "BATCH_SECONDS", 0)
    monkeypatch.setattr(workstation, "RETRY_SECONDS", 0.01)
    monkeypatch.setattr(pending_lines, "LINES_MAX", 4)
    with student_in("cluster/managed") as (_, shell):
        line_batches.store()
        with mock.patch.object(command_log, "store", side_effect=OperationalError):
            shell.run(": 1", until="not stored yet")
            shell.run(": 2\n: 3\n: 4\necho dropped", until="dropped")
        run_until(shell, lambda: not pending_lines.own())
        assert logged() == stored_history() == [PROMPT, ": 1", ": 2", ": 3", ": 4"]


def test_without_redis_a_command_is_stored_before_its_output(redis):
    with student_in("cluster/managed") as (_, shell):
        redis.shutdown(nosave=True)
        shell.run("echo shown; cat", until="shown")
        assert logged() == [PROMPT, "echo shown; cat"]
