"""Connects the standard streams of kubectl to those of a process in a container."""

import asyncio
from contextlib import closing
from dataclasses import replace

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import STDERR, Attach, Connection, End, Exec, Open, Target
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.process import Process

NO_TERMINAL = b"Unable to use a TTY - input is not a terminal or the right kind of file\n"
EXITED = "command terminated with exit code {code}"


async def relay(
    target: Exec | Attach, process: Process, open_stream: Open, *, opened: str = "", ended: str = ""
) -> None:
    """Pass input and output until the remote process ends. Raises ApiError, and Failed with its exit code.

    `opened` is printed to standard error once keys reach the container, and `ended` after a session in a terminal.
    """
    if target.tty and not process.is_stdin_terminal:
        await process.write_error(NO_TERMINAL)
        target = replace(target, tty=False)
    opener: Open = (lambda _: process.open_session(target, open_stream)) if target.tty else open_stream
    with closing(await connect(target, opener)) as connection:
        if target.tty:
            await process.set_raw(True)
        await process.write_error((opened.replace("\n", "\r\n") if target.tty else opened).encode())
        sending = asyncio.create_task(send_input(process, connection)) if target.stdin else None
        try:
            while not isinstance(item := await connection.read(), End):
                await (process.write_error if item.channel == STDERR else process.write)(item.data)
        finally:
            if sending:
                sending.cancel()
                await asyncio.gather(sending, return_exceptions=True)
            if target.tty:
                await process.set_raw(False)
    check_end(item)
    if target.tty:
        await process.write(ended.encode())


async def send_input(process: Process, connection: Connection) -> None:
    """Copy standard input to the container."""
    while data := await process.read():
        await connection.write(data)
    connection.close_input()


async def connect(target: Target, open_stream: Open) -> Connection:
    """Open a stream. Raises ApiError, and Failed for an error of the kubelet or the container runtime."""
    try:
        return await open_stream(target)
    except ApiError as error:
        if error.code != ApiError.code:
            raise
        raise Failed(f"error: Internal error occurred: {error.message}") from None


def check_end(end: End) -> None:
    """Raise Failed if a stream broke or its command failed."""
    if end.error or end.code:
        raise Failed(f"error: {end.error}" if end.error else EXITED.format(code=end.code), end.code or 1)
