"""One kernel for each learner and cluster. It exists while a terminal is open on it."""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from contextlib import suppress
from contextvars import copy_context
from dataclasses import replace
from functools import cached_property, partial
from typing import Any

from django.db import DatabaseError, close_old_connections

from core import background
from core.journal.actors import STUDENT
from core.lib.language import language, marked, speaking, tr
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.filesystem import FileSystem
from core.linux.network.addresses import WEB_HOST
from core.models import Cluster, Component, DemoRun, Home
from core.models.cluster_ownership import is_held, live_drill_state
from core.models.exam_pause import TASK_INFIX, is_exam_task, is_home_locked, is_in_locked_exam
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.processes.streams.attributed import open_stream_as
from core.terminal.kits.attachment import current_kit, missing_kit_notice
from core.terminal.kubectl.downloads import Downloads
from core.terminal.kubectl.threads import in_thread
from core.terminal.workstation import line_batches, network, pending_lines, watched_log, web_hosts
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.command_errors import CommandErrors
from core.terminal.workstation.command_log import with_log_entry
from core.terminal.workstation.command_results import CommandResults
from core.terminal.workstation.home import HomeDirectory, kubeconfig_files
from core.terminal.workstation.hosts_file import HostsFile
from core.terminal.workstation.image import spec_of
from core.terminal.workstation.kernel import NewConnection, WorkstationKernel
from core.terminal.workstation.kit_files import kit_mount
from core.terminal.workstation.limits import CLEANUP_SECONDS, CLIENTS_BURST, CLIENTS_MAX, TERMINALS_MAX
from core.terminal.workstation.process import Attachment, ClientProcess, Host
from core.terminal.workstation.programs import PROGRAMS, run_client
from core.terminal.workstation.runner import Runner, Stopped
from core.terminal.workstation.ssh.session import open_session
from core.terminal.workstation.task_files import decode_files
from core.terminal.workstation.tty import Tty
from core.terminal.workstation.user_log import with_result, with_user_entry
from core.terminal.workstation.watched_shell import WatchedShell

logger = logging.getLogger(__name__)

NOT_STORED = marked("the database does not respond, so the changes to your files are not stored yet")
BATCH_SECONDS = RETRY_SECONDS = 1.0
PAUSE_POLL_SECONDS = 1.0
WAITING = marked("this command waits until the exam resumes or has been collected")
WAITING_FOR_LIVE_DRILL = marked("this command waits until your instructor resumes the live drill")
READ_ONLY = marked(
    "your home directory is read-only while your exam is paused or being collected, so your changes were discarded"
)
COPIED = marked("your change to ~{path} does not last, so a copy is in ~{copy}")
NOT_COPIED = marked("your change to ~{path} does not last, and your home directory has no space for a copy")
COPIES_SHOWN = 10  # messages for one command

_batch_thread = background.Pool(1, thread_name_prefix="workstation-batch")
_workstations: dict[tuple[int, int], Workstation] = {}


class TooManyTerminals(Exception):
    """The workstation cannot start another shell."""


class Workstation:
    """Starts a coroutine for each client program and each connection that the kernel reports."""

    def __init__(self, cluster: Cluster, login: str, home_id: int, nodes: list[str]) -> None:
        self.cluster, self.login, self.home_id = cluster, login, home_id
        self.attachments: dict[Tty, Attachment] = {}
        self.client_starts = TokenBucket(CLIENTS_BURST)
        self._home = HomeDirectory(home_id, kubeconfig_files(cluster, login))
        self._scene: tuple[object, ...] | None = ()  # the scene whose files are shown; None outside a demo
        self._hosts: HostsFile | None = None
        self.downloads = Downloads(cluster)
        kit = kit_mount(lambda: self.downloads.kit)
        self._kernel = WorkstationKernel(spec_of(self._home.mount(), PROGRAMS, nodes, [kit]))
        self._kernel.has_web_host = self.downloads.has_host
        self.runner = Runner(self._kernel, self.save_home, self._dispatch, self._end_slice)
        slots, open_stream = asyncio.Semaphore(CLIENTS_MAX), partial(open_stream_as, cluster, login)
        self._host = Host(
            cluster,
            login,
            self._kernel,
            self.runner,
            slots,
            self.client_starts,
            open_stream,
            run_client,
            self.downloads,
        )
        self._clients: dict[ClientProcess, asyncio.Task[None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self._terminals = 0  # including those that are starting
        self._batches: asyncio.Task[None] | None = None
        self._is_exam = TASK_INFIX in cluster.name  # until the database says otherwise
        self._is_of_team = False
        self._has_new_lines = self._needs_batch = False
        self.save_error = ""  # why the changes of the last slice were not stored
        self._not_stored = tr(NOT_STORED)
        self._read_only = tr(READ_ONLY)
        self._language = language()
        self._announced: set[tuple[str, str]] = set()  # of `HomeDirectory.copies`

    @classmethod
    async def attach(cls, cluster: Cluster, login: str, home_id: int) -> tuple[Workstation, Tty]:
        """Start a shell, and the workstation if it does not run yet. Raises TooManyTerminals or Stopped."""
        nodes, kit = await in_thread(lambda: (node_names(cluster), current_kit(cluster)))
        notice = "" if kit else await in_thread(partial(missing_kit_notice, cluster))
        is_in_live_drill = cluster.guest and await in_thread(partial(live_drill_state, cluster.name)) is not None
        found = _workstations.get((home_id, cluster.pk))
        if found is None or found.runner.is_stopped:
            found = _workstations[home_id, cluster.pk] = cls(cluster, login, home_id, nodes)
        found.downloads.kit = kit
        found._is_of_team = is_in_live_drill and login == STUDENT
        return found, await found._start_shell(notice)

    async def detach(self, tty: Tty) -> None:
        """End a shell. The workstation stops with its last one."""
        if self.attachments.pop(tty, None) is not None:
            with suppress(Stopped):
                await self.runner.call(tty.close)
            await self._release()

    @property
    def has_tasks(self) -> bool:
        """Whether anything runs besides the shells."""
        return bool(self._tasks) or len(self._kernel.task.processes) > len(self.attachments)

    async def wait_for_cleanup(self) -> None:
        """Wait until the client programs that a signal has ended have released what they hold on the server."""
        if ending := [task for task in self._tasks if task.cancelling()]:
            await asyncio.wait(ending)

    def reload_home(self) -> None:
        """Take in the changes that the learner has made in other clusters. Call this in a slice."""
        if self._home.has_changes:  # reloading would have to store them first
            return
        error = self._use_database(self._reload_files)
        if self._hosts is None and not error:
            self._hosts = HostsFile(self._kernel.task.overlay, self.cluster.name)

    def _reload_files(self) -> None:
        demo = None if self._scene is None else DemoRun.objects.filter(cluster=self.cluster).first()
        scene = (demo.act, demo.files()) if demo else None
        if demo and scene != self._scene:
            self._home.set_overlay(decode_files(demo.files()))
        if demo:
            for tty in list(self.attachments):
                tty.set_environment(demo.variables())
        self._scene = scene
        self._home.reload()

    def save_home(self) -> str:
        """Store the changed files, and return why that failed, or nothing. The runner calls this between slices."""

        def save() -> str:
            is_locked = self._home.has_changes and is_home_locked(self.home_id, WallClock().wall())
            if is_locked:
                self._home.discard_changes()
            elif self._home.has_changes:
                self._home.end_copies()
            with turn():
                line_batches.store(self.home_id)  # first, or they would undo `history -c`
                self._home.save()
            return self._read_only if is_locked else ""

        error = self._use_database(save)
        if error and not self.save_error:
            self._notify(error)
        if error != self._not_stored:
            self._announce_copies()
        self.save_error = error
        return error

    def _announce_copies(self) -> None:
        copies, self._home.copies = set(self._home.copies.items()), {}
        with speaking(self._language):
            for path, copy in sorted(copies - self._announced)[:COPIES_SHOWN]:
                self._notify(tr(COPIED if copy else NOT_COPIED, path=to_text(path), copy=to_text(copy)))
        self._announced |= copies

    async def _start_shell(self, notice: str) -> Tty:
        def start() -> Tty:
            if self._terminals > TERMINALS_MAX:
                raise TooManyTerminals
            self.reload_home()
            results = CommandResults(self._record_result)
            record_line = partial(self._record_line, results)
            watched = WatchedShell(self.cluster.pk, self._find_author, self._record_watched)
            errors = CommandErrors(self.home_id)
            with speaking(code):
                tty = Tty(self._kernel, record_line, self._is_prompt_held, record_line, results, watched, errors)
            if notice:
                tty.notify(notice)
            return tty

        code = language()
        self._terminals += 1
        try:
            tty = await self.runner.call(start)
        except BaseException:
            await self._release()
            raise
        self.attachments[tty] = Attachment(tty, copy_context(), open_session)
        return tty

    async def _release(self) -> None:
        self._terminals -= 1
        if self._terminals:
            return
        if _workstations.get(key := (self.home_id, self.cluster.pk)) is self:
            del _workstations[key]
        await self.runner.stop()
        for task in self._tasks:
            if not task.cancelling():
                _cancel(task)
        await asyncio.gather(*self._tasks, return_exceptions=True)
        if self._batches:
            self._batches.cancel()
        await self._store_batch(pending_lines.own(self.home_id))

    def _record_line(
        self, results: CommandResults, text: str, is_continuation: bool, files: FileSystem | None = None
    ) -> None:
        close_old_connections()
        line = pending_lines.Line(self.home_id, self.cluster.pk, is_continuation, WallClock().wall())
        line, is_writable = with_log_entry(line, text), not self._is_exam
        with suppress(DatabaseError):  # the batch reports it
            self._is_exam = TASK_INFIX in self.cluster.name and is_exam_task(self.cluster.name)
            is_writable = not is_home_locked(self.home_id, line.wall)
        if files and is_writable and self._home.add_to_history(files, text, is_continuation=is_continuation):
            line = replace(line, history_text=from_text(text))
        with suppress(DatabaseError, Cluster.DoesNotExist):
            if line.log_text is None and (is_continuation or text.strip()) and self._is_of_user:
                shell = results.start(is_on_node=files is None)
                line = with_user_entry(line, text, files.cwd if files else "/", self._home.files(), shell)
        if line.history_text is not None or line.log_text is not None or line.user_entry:
            self._add_line(line)

    def _record_result(self, shell: str, values: dict[str, Any]) -> None:
        line = pending_lines.Line(self.home_id, self.cluster.pk, False, WallClock().wall())
        self._add_line(with_result(line, shell, values))

    def _find_author(self) -> int | None:
        return None if self._is_exam or self._is_of_user else watched_log.author_of(self.home_id, self.cluster.pk)

    def _record_watched(self, entry: watched_log.Entry) -> None:
        """An exit status is not worth a request to Redis, so other processes learn of it from the batch."""
        line = pending_lines.Line(self.home_id, self.cluster.pk, False, WallClock().wall())
        pending_lines.add(watched_log.with_entry(line, entry))
        self._has_new_lines |= "status" not in entry
        self._needs_batch = True

    def _add_line(self, line: pending_lines.Line) -> None:
        pending_lines.add(line)
        self._has_new_lines = self._needs_batch = True

    @cached_property
    def _is_of_user(self) -> bool:
        return Home.objects.filter(pk=self.home_id, students=None, exam=None).exists()

    def _is_prompt_held(self) -> bool:
        is_held = self._is_exam and bool(pending_lines.own(self.home_id))
        self._needs_batch |= is_held  # its end wakes the runner
        return is_held

    async def _store_batches(self) -> None:
        """Store each line within a second, and in an exam at once. Another workstation's batch may come first."""
        has_warned = False
        while lines := pending_lines.own(self.home_id):
            await asyncio.sleep(0 if self._is_exam else BATCH_SECONDS)
            if error := await self._store_batch(lines):
                if not (has_warned or self.save_error):
                    with suppress(Stopped):
                        await self.runner.call(partial(self._notify, error))
                has_warned = True
                await asyncio.sleep(RETRY_SECONDS)
        if self._is_exam:
            self.runner.wake()

    async def _store_batch(self, lines: set[pending_lines.Line]) -> str:
        def store() -> str:
            return self._use_database(line_batches.store) if lines & pending_lines.own() else ""

        return await asyncio.get_running_loop().run_in_executor(_batch_thread, store) if lines else ""

    def _use_database(self, action: Callable[[], str | None]) -> str:
        close_old_connections()
        try:
            return action() or ""
        except Home.DoesNotExist:
            self.runner.is_stopped = True
            raise Stopped from None
        except DatabaseError as error:
            logger.info("cannot reach the home directory %s (%s)", self._home.id, error)
            return self._not_stored

    def _end_slice(self) -> bool:
        """Return whether the slice's output has to wait for `save_home`."""
        if self._hosts is not None:
            self._hosts.save()
        is_shared = not self._has_new_lines or pending_lines.share(self.home_id)
        self._has_new_lines = False
        if is_shared and not self._home.has_changes:
            self.save_error = ""
            return False
        return True

    def _notify(self, message: str) -> None:
        for tty in list(self.attachments):
            tty.notify(message)

    def _dispatch(self) -> None:
        if self._needs_batch and (self._batches is None or self._batches.done()):
            self._batches = asyncio.create_task(self._store_batches())
        self._needs_batch = False
        kernel, sessions = self._kernel, {tty.session: each for tty, each in self.attachments.items()}
        if kernel.task.id not in kernel.tasks:  # it ran out of memory
            raise Stopped
        for client in [each for each in self._clients if each.has_ended]:
            _cancel(self._clients.pop(client))
        started, kernel.new_clients = kernel.new_clients, []
        for process in started:
            if process.status is None and (attachment := sessions.get(process.session)) is not None:
                client = ClientProcess(self._host, process, attachment)
                self._clients[client] = attachment.context.run(self._start, self._run_client(client))
            elif process.status is None:  # ~/.bashrc has started it, and the terminal is about to be attached
                kernel.new_clients.append(process)
        while kernel.new_connections:
            self._start(self._connect(kernel.new_connections.pop(0)))

    async def _run_client(self, client: ClientProcess) -> None:
        """A script needs no input, so it could otherwise change the cluster while an exam or a live drill is paused."""
        check, why = (is_held, WAITING_FOR_LIVE_DRILL) if self._is_of_team else (is_in_locked_exam, WAITING)
        is_locked = partial(check, self.cluster.name)
        if (self._is_of_team or TASK_INFIX in self.cluster.name) and await in_thread(is_locked):
            with suppress(OSError):
                await client.write_error(f"cluster-viz: {tr(why)}\n".encode())
            while await in_thread(is_locked):
                await asyncio.sleep(PAUSE_POLL_SECONDS)
        await run_client(client)

    def _connect(self, new: NewConnection) -> Coroutine[Any, Any, None]:
        if new.connection.report is None and new.connection.remote.startswith(f"{WEB_HOST}:"):
            return web_hosts.serve(self.downloads, self._kernel, self.runner, new)
        return network.relay(self._host.open_stream, self._kernel, self.runner, new)

    def _start(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        self._tasks.add(task := asyncio.create_task(coroutine))
        task.add_done_callback(self._forget)
        return task

    def _forget(self, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        if not task.cancelled() and (error := task.exception()) is not None and not isinstance(error, Stopped):
            logger.error("A task of a workstation failed", exc_info=error)


def _cancel(task: asyncio.Task[None]) -> None:
    """Repeat the cancellation until the task ends, because its clean-up can wait again."""
    if task.cancel():
        timer = task.get_loop().call_later(CLEANUP_SECONDS, _cancel, task)
        task.add_done_callback(lambda _: timer.cancel())


def node_names(cluster: Cluster) -> list[str]:
    """Return the machines that a workstation can log in to."""
    targets = Component.objects.filter(cluster=cluster, kind="node").values_list("target", flat=True)
    return sorted(target.removeprefix("node/") for target in targets)
