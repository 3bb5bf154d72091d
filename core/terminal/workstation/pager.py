"""less and more: send a text to the pager in the browser, and wait until it is closed."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_bytes
from core.linux.programs.files.cat import PAGER_OPTIONS
from core.terminal.workstation.events import Page
from core.terminal.workstation.limits import PAGED_BYTES
from core.terminal.workstation.process import Program
from core.terminal.workstation.screen import Screen, printable
from core.terminal.workstation.viewer import viewing

USAGE = marked("usage: {name} [-{options}] [+G] [FILE]... In the pager, press / to search and q to quit.")
CUT_OFF = marked("the pager shows only the first {size} MiB")
NO_FILE = b'Missing filename ("less --help" for help)\n'


async def page(process: Program) -> int:
    """Show files or standard input. If the output is not the terminal, copy them."""
    flags = [each for each in process.args if each.startswith(("-", "+")) and each != "-"]
    names = [each for each in process.args if each not in flags]
    if any(each != "+G" and each.removeprefix("-").strip(PAGER_OPTIONS) for each in flags):
        usage = f"{tr(USAGE, name=process.name, options=PAGER_OPTIONS)}\n".encode()
        await (process.write if "--help" in flags else process.write_error)(usage)
        return int("--help" not in flags)
    if not names and process.is_stdin_terminal:
        await process.write_error(NO_FILE)
        return 1
    pieces = _read(process, names or ["-"])
    if not process.is_stdout_terminal or process.is_background:
        async for piece in pieces:
            await process.write(piece)
        return 0
    options = "".join(each[1:] for each in flags) + "EFX" * (process.name == "more")
    async with viewing(process, "") as closed:
        sending = asyncio.create_task(_send(process, Page(printable(" ".join(names)), options), pieces))
        try:
            either: list[asyncio.Future[Any]] = [sending, closed]
            await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
            if sending.done():
                sending.result()
            return await closed
        finally:
            sending.cancel()


async def _send(process: Program, empty: Page, pieces: AsyncIterator[bytes]) -> None:
    screen, size, notice = Screen(), 0, ""
    async for piece in pieces:
        await process.report(empty._replace(text=screen.show(from_bytes(piece[: PAGED_BYTES - size]), is_raw=False)))
        empty = empty._replace(is_first=False)
        if (size := size + len(piece)) > PAGED_BYTES:
            notice = f"\ncluster-viz: {tr(CUT_OFF, size=PAGED_BYTES >> 20)}\n"
            break
    if not size:  # an empty pager would hide the error of the command before it
        empty = empty._replace(options="F")
    await process.report(empty._replace(text=screen.flush() + notice, is_complete=True))


async def _read(process: Program, names: list[str]) -> AsyncIterator[bytes]:
    for name in names:
        if name == "-":
            while piece := await process.read():
                yield piece
            continue
        try:
            content = await process.read_file(name)
        except OSError as error:
            raise OSError(error.errno, f"{name}: {error.strerror}") from None
        yield content
