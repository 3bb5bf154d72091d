"""The manifest editor, as a solution uses it. Each method returns the message that the editor shows."""

import re

from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest import applying, editing
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.editor import words


class Editor:
    """Holds the object that `edit` has opened."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._target: Target | None = None
        self._text = self._original = ""

    def apply(self, manifest: str) -> str:
        """Apply a manifest."""
        return words.applied(applying.apply(self._client, manifest), is_try=False).text

    def edit(self, path: str) -> str:
        """Open the object RESOURCE/NAMESPACE/NAME. Raises ApiError."""
        self._target = Target.at(path, self._client.registry)
        self._text = self._original = editing.text_of(self._target, self._client.ask("get", *place(self._target)))
        return ""

    def save(self, lines: list[str]) -> str:
        """Replace the lines that have the same fields as `lines`, and save the object. Raises ValueError."""
        if self._target is None:
            raise ValueError("open an object with `edit` before `save`")
        for line in lines:
            field, escaped = line.partition(":")[0], line.replace("\\", "\\\\")
            self._text, count = re.subn(rf"(?m)^( *){re.escape(field)}:.*$", rf"\g<1>{escaped}", self._text)
            if not count:
                raise ValueError(f"the object has no field {field!r}")
        saved = editing.save(self._client, self._target, self._text, self._original)
        if saved.meanwhile:
            self._text, self._original = saved.meanwhile.text, saved.meanwhile.original
        return words.saved(saved).text
