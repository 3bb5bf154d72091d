"""The temporary file of `kubectl edit`."""

import zlib
from contextlib import suppress

from core.lib.kube.streams import Open
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.process import Process

DEFAULT_EDITOR = "vi"
EDITOR_FAILED = 'error: there was a problem with the editor "{editor}"'


class EditedFile:
    """`edit` and `remove` are steps of a verb. `subject` names the object, if a panel could edit it instead."""

    def __init__(self, extension: str, subject: str = "") -> None:
        self.extension, self.subject = extension, subject
        self.is_in_panel = False
        self.path = self.text = ""

    async def edit(self, process: Process, open_stream: Open) -> None:
        """Replace `text` with what the user makes of it. Raises Failed."""
        files = Files(process)
        editor = process.env.get("KUBE_EDITOR") or process.env.get("EDITOR") or DEFAULT_EDITOR
        self.path = self.path or await self._free_path(files)
        await files.write(self.path, self.text.encode())
        status = await process.edit(editor, self.path, self.subject)
        self.is_in_panel = status is None
        if status:
            await self.remove(process, open_stream)
            raise Failed(EDITOR_FAILED.format(editor=editor))
        self.text = await files.read_text(self.path)

    async def remove(self, process: Process, open_stream: Open) -> None:
        """Delete the file."""
        with suppress(FileNotFoundError):
            await process.remove_file(self.path)

    async def _free_path(self, files: Files) -> str:
        """The name follows from the text, so that the browser finds its draft again after a reload."""
        number = zlib.crc32(self.text.encode())
        while await files.exists(path := f"/tmp/kubectl-edit-{number}.{self.extension}"):
            number += 1
        return path
