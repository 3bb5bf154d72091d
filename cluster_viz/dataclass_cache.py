"""Keeps the methods that `dataclasses` generates in `__pycache__`, as Python does with the code of modules.

`dataclasses` compiles up to six methods for each class at every import, which is a fifth of the time that `up` spends
importing. It runs their source with `exec`, so this module gives it an `exec` that looks the source up first. The key is
the whole source, so an entry cannot be outdated. If a later Python stops calling `exec`, the cache is merely unused.
"""

import dataclasses
import marshal
import os
import sys
from contextlib import suppress
from importlib.util import MAGIC_NUMBER, cache_from_source
from pathlib import Path
from types import CodeType
from typing import Any


class CachingExec:
    """Replaces `exec` for source text. `used` holds the code of everything that it has run."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.stored = _read(path)
        self.used: dict[str, CodeType] = {}

    def __call__(self, source: str, *namespaces: Any) -> None:
        """Run `source`, and compile it only if it is new."""
        if source not in self.used:
            self.used[source] = self.stored.get(source) or compile(source, "<string>", "exec")
        exec(self.used[source], *namespaces)

    def save(self) -> None:
        """Write the file if its entries have changed. As with modules, a read-only folder is not an error."""
        if sys.dont_write_bytecode or self.used.keys() == self.stored.keys():
            return
        draft = self.path.with_suffix(f".{os.getpid()}")
        with suppress(OSError):
            try:
                draft.write_bytes(MAGIC_NUMBER + marshal.dumps(self.used))
                draft.replace(self.path)
            finally:
                draft.unlink(missing_ok=True)


def start(path: Path | None = None) -> None:
    """Use the cache for the dataclasses that are defined until `stop`."""
    vars(dataclasses)["exec"] = CachingExec(path or Path(cache_from_source(__file__)).with_suffix(".methods"))


def stop() -> None:
    """Save the cache and release its memory. Without `start`, do nothing."""
    if caching := vars(dataclasses).pop("exec", None):
        caching.save()


def _read(path: Path) -> dict[str, CodeType]:
    with suppress(OSError, EOFError, ValueError, TypeError):
        content = path.read_bytes()
        if content.startswith(MAGIC_NUMBER):
            return dict(marshal.loads(content[len(MAGIC_NUMBER) :]))
    return {}
