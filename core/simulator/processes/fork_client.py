"""Starts a `fork_server` process on demand, and passes it requests.

The first request starts the process, unless it was forked in advance. Later requests reuse it. Each request has its own
socket, and closing that socket cancels the request. Only the calling thread blocks.
"""

import atexit
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from multiprocessing.connection import Connection
from typing import Any, NoReturn

from django.conf import settings
from django.db import connections

from core.lib.instance.titles import set_title
from core.lib.language import noted
from core.simulator.processes.fork_server import DATABASE_URL, WORKING

POLL_INTERVAL = 0.25  # wall seconds between checks that the caller is still waiting


class NoResult(Exception):
    """The child has crashed, or the caller has stopped waiting."""


class NoProgress(NoResult):
    """The child has not started, or has got next to no CPU time."""

    MESSAGE = noted("the server is too busy for the simulation; try again in a moment")


class ForkClient:
    """The client of the server that `python -m MODULE` runs."""

    def __init__(self, module: str) -> None:
        self.module = module
        self.server: ServerProcess | ForkedServer | None = None
        self._lock = threading.Lock()

    def fork(self, serve: Callable[[socket.socket], None]) -> None:
        """Fork this process as the server, which then needs no imports. Call it before any thread has started."""
        self.server = ForkedServer(self.module, serve)

    def start(self) -> None:
        """Start the server, or keep it alive, so that the next request does not wait for it."""
        self._send_control()

    def results(
        self, request: tuple[Any, ...], timeout: float, is_wanted: Callable[[], bool] = lambda: True
    ) -> Iterator[Any]:
        """Yield the results of a request. Raises NoResult, or NoProgress after `timeout` wall seconds without progress.

        A slow child is waited for. Its limit on CPU time does not depend on the machine's load.
        """
        try:
            try:
                yield from self._exchange(request, timeout, is_wanted)
            except ConnectionError:  # nobody read the request, because the server was exiting; a crash gives EOFError
                yield from self._exchange(request, timeout, is_wanted)
        except (OSError, EOFError):
            raise NoResult from None

    def _exchange(self, request: tuple[Any, ...], timeout: float, is_wanted: Callable[[], bool]) -> Iterator[Any]:
        with self.connect() as connection:
            connection.send(request)
            deadline = time.monotonic() + timeout
            while True:
                while not connection.poll(POLL_INTERVAL):
                    if not is_wanted():
                        raise NoResult
                    if time.monotonic() > deadline:
                        raise NoProgress
                if (result := connection.recv()) is None:
                    return
                deadline = time.monotonic() + timeout
                if result is not WORKING:
                    yield result

    def connect(self) -> Connection:
        """Return a connection to a child of the server that handles one request."""
        ours, theirs = socket.socketpair()
        with theirs:
            self._send_control(theirs.fileno())
        return Connection(ours.detach())

    def _send_control(self, *fds: int) -> None:
        """Send `fds` to the server, and restart it first if it has exited."""
        with self._lock:
            for _ in range(2):
                if self.server is None:
                    self.server = ServerProcess(self.module)
                    atexit.register(self.server.end)
                try:
                    socket.send_fds(self.server.control, [b"?"], fds)
                except OSError:
                    self.server.end()
                    self.server = None
                else:
                    return


class ServerProcess:
    """The server process, and the control socket that passes it each request's socket. Closing that socket stops it."""

    def __init__(self, module: str) -> None:
        self.control, theirs = socket.socketpair()
        with theirs:
            self.process = subprocess.Popen(
                [sys.executable, "-m", module, str(theirs.fileno())],
                cwd=settings.BASE_DIR,
                env=os.environ | {"DATABASE_URL": DATABASE_URL, "DJANGO_SETTINGS_MODULE": "cluster_viz.settings"},
                pass_fds=[theirs.fileno()],
                stdin=subprocess.DEVNULL,
                start_new_session=True,
            )

    def end(self) -> None:
        """Kill the process and wait for it."""
        self.control.close()
        self.process.kill()
        self.process.wait()


class ForkedServer:
    """Like `ServerProcess`, but a fork of this process. Until its first message, it sleeps and shares all its memory."""

    def __init__(self, module: str, serve: Callable[[socket.socket], None]) -> None:
        connections.close_all()
        self.control, theirs = socket.socketpair()
        with theirs:
            self.pid = os.fork()
            if self.pid == 0:
                self._run(module, serve, theirs)

    def _run(self, module: str, serve: Callable[[socket.socket], None], control: socket.socket) -> NoReturn:
        try:
            self.control.close()
            os.setsid()
            set_title(["-m", module])
            if control.recv(1, socket.MSG_PEEK):
                serve(control)
        except BaseException:
            sys.excepthook(*sys.exc_info())
        finally:
            os._exit(0)

    def end(self) -> None:
        """Kill the process and wait for it."""
        self.control.close()
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)
