"""Where the input's files come from: the disk for the command, and memory for an upload. Methods raise OSError."""

import errno
import os
import posixpath
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Protocol

from core.terminal.kubectl.cli.files import BYTES_MAX

SKIPPED_FOLDERS = ("node_modules", "__MACOSX", "site-packages")
MANIFEST_FOLDERS = (".k8s", ".kubernetes", ".helm", ".deploy")  # read although they are hidden


class Source(Protocol):
    """A tree of files with absolute paths."""

    def read(self, path: str) -> bytes:
        """Return the content of a file, or enough of it to show that it is too large."""

    def names(self, path: str) -> list[str]:
        """Return the sorted names in a folder. Raises NotADirectoryError for a file."""

    def walk(self, folder: str) -> Iterator[str]:
        """Yield the paths of the files below a folder, without hidden ones."""

    def label(self, path: str) -> str:
        """Return the name of a file in messages and patches."""

    def resolve(self, path: str) -> str:
        """Return the path without symbolic links."""


class Disk:
    """The files of the user who runs the command. With a `base` folder, every label is relative to it, after `prefix`."""

    def __init__(self, base: str = "", prefix: str = "") -> None:
        self.base, self.prefix = base, prefix

    def read(self, path: str) -> bytes:
        """See `Source`."""
        with Path(path).open("rb") as file:
            return file.read(BYTES_MAX + 1)

    def names(self, path: str) -> list[str]:
        """See `Source`."""
        return sorted(os.listdir(path))

    def walk(self, folder: str) -> Iterator[str]:
        """Like kubectl, this does not follow links to folders."""
        for parent, folders, names in os.walk(folder, onerror=_raise):
            folders[:] = filter(_is_visible, folders)
            paths = (posixpath.join(parent, name) for name in names if _is_visible(name))
            yield from filter(os.path.isfile, paths)

    def label(self, path: str) -> str:
        """Without a base, only a file below the working directory has a relative name."""
        is_relative = bool(self.base) or Path(path).is_relative_to(Path.cwd())
        name = os.path.relpath(path, self.base or None) if is_relative else path
        return self.prefix + name.encode(errors="replace").decode()

    def resolve(self, path: str) -> str:
        """See `Source`."""
        return os.path.realpath(path)


class Upload:
    """Files in memory. No path leads out of them."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        self.files = {
            posixpath.normpath("/" + name.replace("\\", "/").lstrip("/")): content for name, content in files.items()
        }

    def read(self, path: str) -> bytes:
        """See `Source`."""
        if path not in self.files:
            raise OSError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        return self.files[path]

    def names(self, path: str) -> list[str]:
        """See `Source`."""
        prefix = path.rstrip("/") + "/"
        names = {each.removeprefix(prefix).partition("/")[0] for each in self.files if each.startswith(prefix)}
        if not names:
            code = errno.ENOTDIR if path in self.files else errno.ENOENT
            raise OSError(code, os.strerror(code), path)
        return sorted(names)

    def walk(self, folder: str) -> Iterator[str]:
        """The folder that the user has dropped can itself be hidden."""
        prefix = posixpath.join(folder, "")
        for path in self.files:
            if path.startswith(prefix) and all(map(_is_visible, path.removeprefix(prefix).split("/"))):
                yield path

    def label(self, path: str) -> str:
        """See `Source`."""
        return path.removeprefix("/")

    def resolve(self, path: str) -> str:
        """An upload has no links."""
        return path


def _is_visible(name: str) -> bool:
    return name in MANIFEST_FOLDERS or not (name.startswith(".") or name in SKIPPED_FOLDERS)


def _raise(error: OSError) -> None:
    raise error
