"""The threads in which client programs compute, or wait for the database and the API server."""

import asyncio
from collections.abc import Callable
from concurrent.futures import Executor
from contextvars import ContextVar

from django.db import close_old_connections

from core import background
from core.lib.language import language, speaking

THREADS_MAX = 40  # enough for the commands of a whole class at once
POOL = background.Pool(THREADS_MAX, thread_name_prefix="kubectl")
WRITE_POOL = background.Pool(THREADS_MAX, thread_name_prefix="kubectl-write")  # may all wait for the write lock
IS_INLINE = ContextVar("is_inline", default=False)
"""Set while the engine runs kubectl for a container, without threads or an event loop."""


async def compute[T](function: Callable[[], T], threads: Executor = POOL) -> T:
    """Call a slow function outside the event loop, in the caller's language."""
    if IS_INLINE.get():
        return function()
    code = language()

    def run() -> T:
        with speaking(code):
            return function()

    return await asyncio.get_running_loop().run_in_executor(threads, run)


async def in_thread[T](function: Callable[[], T], threads: Executor = POOL) -> T:
    """As `compute`, for a function that uses the database."""

    def run() -> T:
        close_old_connections()
        return function()

    return await compute(run, threads)
