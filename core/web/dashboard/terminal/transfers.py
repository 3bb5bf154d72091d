"""The messages of a terminal tab that move files between the workstation and the learner's computer."""

from base64 import b64decode
from contextlib import suppress
from functools import partial
from tempfile import SpooledTemporaryFile
from typing import Any

from django.db import DatabaseError

from core.lib.language import marked, tr, trn
from core.linux.kernel.encoding import to_text
from core.linux.kernel.errors import SystemCallError
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.folders import ENTRIES_MAX, MIB, ZIP_MAX, check_size
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.threads import in_thread
from core.terminal.workstation import download, uploads
from core.terminal.workstation.runner import Stopped
from core.terminal.workstation.screen import printable
from core.terminal.workstation.terminal import Terminal
from core.web.common.access.visitor import Visitor
from core.web.dashboard.terminal.browser import PageBrowser, Send

STUDENT_MAX = 32 * MIB  # of an upload by anyone but an instructor, including the files that are left out
RECEIVING_MAX = 1024 * MIB  # of all uploads that a process holds in temporary files
NAMES_SHOWN = 5

BUSY = marked("the server is busy with other uploads; try again in a minute")
INCOMPLETE = marked("the upload is incomplete")
NOT_UPLOADED = marked("Nothing was uploaded: {reason}")

_receiving: set[Upload] = set()


class Upload:
    """The contents of the files in `sizes` arrive in that order. Raises BadFiles."""

    def __init__(self, sizes: dict[str, Any], limit: int) -> None:
        if not all(isinstance(size, int) and size >= 0 for size in sizes.values()):
            raise BadFiles(tr(INCOMPLETE))
        self.sizes, self.total, self.received = sizes, sum(sizes.values()), 0
        check_size(len(sizes), self.total, ENTRIES_MAX, limit)
        self.contents = SpooledTemporaryFile(MIB)  # noqa: SIM115 - it lasts for several messages
        _receiving.add(self)

    def add(self, data: bytes) -> None:
        """Raises BadFiles, OSError."""
        self.received += len(data)
        if self.received > self.total:
            raise BadFiles(tr(INCOMPLETE))
        if sum(each.received for each in _receiving) > RECEIVING_MAX:
            raise BadFiles(tr(BUSY))
        self.contents.write(data)

    def close(self) -> None:
        """Delete the temporary file."""
        _receiving.discard(self)
        with suppress(OSError):
            self.contents.close()


class Transfers:
    """docs/reference/control-api.md lists the messages. Call `close` when the socket ends."""

    def __init__(self, terminal: Terminal, send: Send, visitor: Visitor) -> None:
        self._terminal, self._send, self._is_instructor = terminal, send, visitor.is_host
        self._browser = PageBrowser(send, terminal.workstation.cluster, visitor)
        self._browsers = terminal.workstation.downloads.browsers
        self._upload: Upload | None = None

    async def handle_message(self, message: dict[str, Any]) -> None:
        """Act on a message from the page, if it concerns files."""
        match message:
            case {"t": "transfers"} if self._browser not in self._browsers:
                self._browsers.append(self._browser)
            case {"t": "line"}:
                self._browsers.sort(key=lambda browser: browser is self._browser)
            case {"t": "fetched", "id": int(number)}:
                self._browser.receive(number, message)
            case {"t": "download"}:
                await self._send(t="transfer", **await self._download())
            case {"t": "upload"}:
                await self._send(t="transfer", **await self._continue_upload(message))

    def close(self) -> None:
        """Drop an unfinished upload, and take no more requests."""
        self._end_upload()
        with suppress(ValueError):
            self._browsers.remove(self._browser)

    async def _download(self) -> dict[str, Any]:
        try:
            tree = await self._terminal.with_files(partial(download.collect, ["."]))
            await self._browser.save(partial(download.pack, tree))
        except (Failed, Refused, Stopped) as error:
            return {"error": printable(str(error))}
        return {}

    async def _continue_upload(self, message: dict[str, Any]) -> dict[str, Any]:
        try:
            return await self._upload_step(message)
        except uploads.WouldReplace as conflict:
            return {"existing": conflict.paths[:NAMES_SHOWN], "count": len(conflict.paths)}
        except (ValueError, OSError, SystemCallError, DatabaseError, Stopped) as error:
            self._end_upload()
            notice = to_text(error.notice) if isinstance(error, SystemCallError) else ""
            return {"error": printable(tr(NOT_UPLOADED, reason=notice or str(error)))}

    async def _upload_step(self, message: dict[str, Any]) -> dict[str, Any]:
        upload = self._upload
        match message:
            case {"sizes": dict(sizes)}:
                self._end_upload()
                self._upload = Upload(sizes, ZIP_MAX if self._is_instructor else STUDENT_MAX)
            case {"data": str(data)} if upload is not None:
                upload.add(b64decode(data))
            case {"replace": bool(replaces)} if upload is not None and upload.received == upload.total:
                return {"notes": await self._finish(upload, replaces=replaces)}
            case {"cancel": True}:
                self._end_upload()
            case _:
                raise BadFiles(tr(INCOMPLETE))
        return {}

    async def _finish(self, upload: Upload, *, replaces: bool) -> list[str]:
        folder = await in_thread(partial(uploads.read_upload, list(upload.sizes.items()), upload.contents))
        tree = await in_thread(partial(uploads.inodes_of, folder, may_store_kit=self._is_instructor))
        directory = await self._terminal.with_files(partial(uploads.place, tree, replaces=replaces))
        self._end_upload()
        where = f"{directory}/{folder.top_directory}".rstrip("/")
        done = trn("Uploaded {count} file to {path}", "Uploaded {count} files to {path}", len(folder.files), path=where)
        return [printable(note) for note in (done, folder.notice) if note]

    def _end_upload(self) -> None:
        if self._upload is not None:
            self._upload.close()
            self._upload = None
