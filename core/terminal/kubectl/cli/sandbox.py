"""Runs a real client program in isolation: no shell, an empty directory, one cluster and one user.

The caller passes only allowlisted arguments, and replaces every path with one from `Sandbox.stage`. This module enforces
the remaining limits. PATH has no programs, and the server's environment is not passed on. The program authenticates with
a token that is valid while the command runs, and is stored in a directory that only the server can read.
"""

import asyncio
import errno
import os
import re
import secrets
import shutil
import signal
import tempfile
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import ExitStack, asynccontextmanager, suppress
from functools import cache, lru_cache, partial
from pathlib import Path
from typing import Any

import yaml
from django.conf import settings
from django.db import DatabaseError

from core.journal.actors import STUDENT
from core.kubernetes.apiserver.access import command_tokens
from core.kubernetes.apiserver.access.kubeconfig import kubeconfig_with
from core.kubernetes.apiserver.http.authority import authority_pem
from core.lib.instance.usage import SharedCounts
from core.lib.kube.requests import User
from core.lib.language import marked, tr, translate_noted
from core.models import Cluster
from core.models.refusals import refusal
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.addresses import api_url
from core.terminal.kubectl.cli.child_process import ChildProcess
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.client import Client, user_of
from core.terminal.kubectl.credentials import Credentials, authenticate
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread

Write = Callable[[bytes], Awaitable[None]]

RUNNING_MAX = 48  # in all web processes of a host
RUNNING_PER_USER_MAX = 8  # in one cluster
DELAYED_MAX = 12  # of all clusters with an overloaded API server, where every command takes seconds
CACHES_MAX = 256  # clusters whose discovery documents are kept between commands
GRACE_SECONDS = 2.0  # between SIGTERM and SIGKILL
CHUNK = 16_384  # bytes
TOO_MANY = marked("{most} commands are already running: wait for one to finish")
TOO_LONG = marked("the arguments are too long")
CANNOT_RUN = marked("the server cannot run this command: {reason}")

_running = SharedCounts("sandboxes")
"""The open sandboxes, by cluster and login."""
_delayed = SharedCounts("delayed-sandboxes")
"""The same for those that wait for an overloaded API server."""


class NoFreeSandbox(Refused):
    """The command has not started, because all sandboxes that it may use are taken."""


class BaseSandbox:
    """The directory of one command. It holds a kubeconfig and copies of the files that the command names."""

    def __init__(self, cache: tempfile.TemporaryDirectory[str] | None = None) -> None:
        self.folder = tempfile.TemporaryDirectory(prefix="cluster-viz-kubectl-")  # readable by the owner only
        self.home = Path(self.folder.name).resolve()
        self.cache = cache or self.folder
        self.shown = {f"{self.home}/": "/", self.cache.name: "/tmp/cache"}
        for name in ("programs", "tmp"):
            (self.home / name).mkdir()

    def write_kubeconfig(self, config: dict[str, Any]) -> None:
        """Write the file that KUBECONFIG names."""
        (self.home / "config").write_text(yaml.safe_dump(config))

    @property
    def environment(self) -> dict[str, str]:
        """The whole environment of the program."""
        return {
            "HOME": str(self.home),
            "KUBECONFIG": f"{self.home}/config",
            "KUBECACHEDIR": self.cache.name,
            "PATH": f"{self.home}/programs",
            "TMPDIR": f"{self.home}/tmp",
            "HELM_NO_PLUGINS": "1",
            "GOTRACEBACK": "none",
            "GOGC": "400",  # a short command spends less time on garbage collection
            "GOMEMLIMIT": "256MiB",
        }

    def new_name(self, shown: str, suffix: str = "") -> str:
        """Return a relative path that has no part of the user's input. In the output, `shown` replaces it."""
        name = f"{secrets.token_hex(8)}{suffix}"
        self.shown |= {name: shown, f"{self.home}/{name}": shown}
        return name

    def stage(self, shown: str, content: bytes, directory: str = "") -> str:
        """Copy a file into the sandbox, and return its new name."""
        name = self.new_name(shown)
        (self.home / directory / name).write_bytes(content)
        return name

    async def run(self, arguments: Sequence[str], write: Write, write_error: Write) -> int:
        """Run a program without input, and return its exit status. Cancelling ends it. Raises OSError, Refused."""
        if any("\0" in argument for argument in arguments):
            raise OSError(errno.EINVAL, "")
        from core.simulator.processes import limits  # only a system with processes has `resource`

        child = ChildProcess(limits.limited_command(list(arguments), limits.CLIENT_LIMITS), self.home, self.environment)
        copies = [
            asyncio.create_task(self.copy(*pair)) for pair in ((child.stdout, write), (child.stderr, write_error))
        ]
        try:
            limits.limit_process(child.pid, limits.CLIENT_LIMITS)
            await asyncio.gather(*copies)
            status = await child.wait()
            return status if status >= 0 else 128 - status  # as a shell reports a signal
        finally:
            for task in copies:
                task.cancel()
            await asyncio.shield(end_program(child, copies))

    async def copy(self, stream: asyncio.StreamReader, write: Write) -> None:
        """Pass on output with the user's paths in place of the sandbox's. A full chunk may end inside a path."""
        shown = {name.encode(): path.encode() for name, path in self.shown.items()}
        names = re.compile(b"|".join(map(re.escape, sorted(shown, key=len, reverse=True))))
        pending = b""
        while True:
            chunk = await stream.read(CHUNK)
            pending += chunk
            end = pending.rfind(b"\n") + 1 if len(chunk) == CHUNK and len(pending) < 4 * CHUNK else len(pending)
            if end:
                await write(names.sub(lambda found: shown[found[0]], pending[:end]))
                pending = pending[end:]
            if not chunk:
                return


class Sandbox(BaseSandbox):
    """A sandbox with a token for one cluster."""

    def __init__(self, cluster: Cluster, user: User, namespace: str = "default", acting: User | None = None) -> None:
        """The program authenticates as `acting`, by default as `user`, who is at the terminal."""
        super().__init__(cache_directory(cluster.pk))
        token = command_tokens.issue(cluster.pk, acting or user, WallClock().wall(), is_instructor=user.name != STUDENT)
        with ExitStack() as stack:
            stack.enter_context(self.folder)
            self.token = stack.enter_context(token)
            authority = authority_pem(settings.DATA_DIR)
            config = yaml.safe_load(kubeconfig_with(cluster, user.name, self.token, api_url(), authority))
            config["contexts"][0]["context"]["namespace"] = namespace
            self.write_kubeconfig(config)
            self._resources = stack.pop_all()

    def close(self) -> None:
        """Revoke the token and delete the directory."""
        self._resources.close()


async def end_program(child: ChildProcess, copies: Sequence[asyncio.Task[None]]) -> None:
    """End a program and whatever it started. It gets a moment first, in which Helm marks its release as failed."""
    await asyncio.gather(*copies, return_exceptions=True)
    exited = asyncio.gather(child.wait(), discard(child.stdout), discard(child.stderr))
    for number in (signal.SIGTERM, signal.SIGKILL):
        with suppress(ProcessLookupError, PermissionError):  # macOS reports the second for a group of zombies
            os.killpg(child.pid, number)
        await asyncio.wait([exited], timeout=GRACE_SECONDS)
    await child.close()


async def discard(stream: asyncio.StreamReader) -> None:
    """Read to the end, so that the writer does not block."""
    while await stream.read(CHUNK):
        pass


@lru_cache(CACHES_MAX)
def cache_directory(cluster_id: int) -> tempfile.TemporaryDirectory[str]:
    """Return the directory for a cluster's discovery documents. It is deleted with its last reference."""
    return tempfile.TemporaryDirectory(prefix=f"{cluster_id}-", dir=cache_root(), ignore_cleanup_errors=True)


@cache
def cache_root() -> Path:
    """Return the parent of the caches, without those of an earlier process. kubectl recreates a cache that it misses."""
    root = Path(settings.DATA_DIR).resolve() / "kubectl-cache"
    root.mkdir(mode=0o700, exist_ok=True)
    for old in root.iterdir():
        shutil.rmtree(old, ignore_errors=True)
    return root


@asynccontextmanager
async def open_sandbox(
    process: Process,
    namespace: str = "default",
    credentials: Credentials | None = None,
    *,
    is_delayed: bool = False,
    keep_free: int = 0,
) -> AsyncIterator[Sandbox]:
    """Create the sandbox of one command, and remove it afterwards. Raises NoFreeSandbox, Refused, ApiError.

    The command cannot have one of the last `keep_free` sandboxes.
    """
    acting = None
    if credentials is not None:
        acting = await in_thread(lambda: authenticate(Client.of(process.cluster, process.login), credentials))
    owner = process.cluster.pk, process.login
    if is_delayed and _delayed.total() >= DELAYED_MAX:
        raise NoFreeSandbox(tr(TOO_MANY, most=DELAYED_MAX))
    for running, most in ((_running.total(), RUNNING_MAX - keep_free), (_running[owner], RUNNING_PER_USER_MAX)):
        if running >= most:
            raise NoFreeSandbox(tr(TOO_MANY, most=most))
    _running.add(owner, 1)
    if is_delayed:
        _delayed.add(owner, 1)
    opening = asyncio.ensure_future(
        in_thread(partial(Sandbox, process.cluster, user_of(process.login), namespace, acting))
    )
    try:
        yield await asyncio.shield(opening)
    except BrokenPipeError:
        raise
    except (OSError, DatabaseError) as error:
        raise Refused(explain(error)) from None
    finally:
        _running.add(owner, -1)
        if is_delayed:
            _delayed.add(owner, -1)
        await asyncio.shield(close_when_open(opening))


async def close_when_open(opening: asyncio.Future[Sandbox]) -> None:
    """Close a sandbox, even if its command was cancelled while it was being created."""
    with suppress(OSError, DatabaseError):
        await in_thread((await opening).close)


def explain(error: OSError | DatabaseError) -> str:
    """Describe a failure of the server without naming its files."""
    if why := refusal(error):  # a full disk
        return translate_noted(why)
    if not isinstance(error, OSError):
        raise error
    return tr(TOO_LONG) if error.errno == errno.E2BIG else tr(CANNOT_RUN, reason=os.strerror(error.errno or 0))
