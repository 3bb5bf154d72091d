"""A kit in memory, and the lookup of the file or directory that a URL stands for."""

import posixpath
import re
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import IO

from core.lib.language import marked, tr
from core.terminal.kits import addresses
from core.terminal.kits.addresses import DEFAULT_REFS, FORGES, address_of, remote_of
from core.terminal.kits.config import read_config
from core.terminal.kits.config_files import course_directory
from core.terminal.kits.entries import BadFiles, directory_entries
from core.terminal.kits.folders import Folder, parents_of, read_entries, read_zip

MOUNT = "/kit"  # where the workstation shows the files
NAME_MAX = 100

EMPTY = marked("there are no files to import")


class Kit:
    """It never changes. `digest` and `created` are set for a stored kit. Raises BadFiles for an invalid `kit.toml`."""

    def __init__(self, name: str, folder: Folder, digest: str = "", created: float = 0.0) -> None:
        self.name, self.folder, self.digest, self.created = name, folder, digest, created
        self.files = folder.files
        self.directories = {"", *(parent for path in folder.files for parent in parents_of(path))}
        self.config = read_config(self.files, self.directories)

    @cached_property
    def hosts(self) -> frozenset[str]:
        """The host names under which the kit can have files."""
        listed = [*self.config.urls, *self.config.helm, *(remote for remote, _ in self.config.git)]
        return frozenset(re.split("[:/]", address)[0] for address in (*listed, *FORGES, self.folder.origin))

    def repository(self, remote: str, ref: str = "") -> str | None:
        """Return the directory of a Git remote at a branch or tag, or None."""
        remote, listed = remote_of(remote), self.config.git
        if (remote, ref) in listed:
            return listed[remote, ref]
        if (remote, "") in listed:
            return listed[remote, ""] if ref in DEFAULT_REFS else None
        return "" if self._is_own_remote(remote, ref) else None

    def path_of(self, url: str) -> str | None:
        """Return the path that an HTTP URL stands for, or None. The kit may lack a file at that path."""
        if not addresses.WEB.match(url):
            return None
        address = address_of(url)
        for prefix in (address, *parents_of(address)):
            for table in (self.config.urls, self.config.helm):
                if prefix in table:
                    return join(table[prefix], address[len(prefix) + 1 :])
        for remote, ref, path in addresses.raw_file_readings(url):
            if (directory := self.repository(remote, ref)) is not None:
                return join(directory, path)
        return None

    def directory_of(self, url: str) -> str | None:
        """Return the existing directory that a remote target of Kustomize stands for, or None."""
        for remote, ref, path in addresses.directory_readings(url):
            if (directory := self.repository(remote, ref)) is not None and join(directory, path) in self.directories:
                return join(directory, path)
        mapped = self.path_of(url)
        return mapped if mapped in self.directories else None

    def files_in(self, directory: str) -> dict[str, bytes]:
        """Return the files below a directory, by their path in it."""
        prefix = f"{directory}/" if directory else ""
        return {path[len(prefix) :]: content for path, content in self.files.items() if path.startswith(prefix)}

    def is_executable(self, path: str) -> bool:
        """Return whether a file is executable."""
        return path in self.folder.executables

    def _is_own_remote(self, remote: str, ref: str) -> bool:
        """Unless `kit.toml` names the kit's remote, it is any repository with the kit's name."""
        if any(not ref and not directory for (_, ref), directory in self.config.git.items()) or "/" not in remote:
            return False
        name, own = posixpath.basename(remote), self.name.lower()
        is_archive_of_ref = own in (f"{name}-{ref}".lower(), f"{name}-{ref.removeprefix('v')}")
        return is_archive_of_ref or (ref in DEFAULT_REFS and name == own)


def join(directory: str, path: str) -> str:
    """Return the normalized path in a kit. The root is the empty path."""
    joined = posixpath.normpath(posixpath.join(directory, path))
    return "" if joined == "." else joined


def read_kit(path: Path) -> Kit:
    """Read a folder or a zip on the host. Raises BadFiles."""
    try:
        if path.is_dir():
            return _named(path.resolve().name, read_entries(directory_entries(path)))
        with path.open("rb") as file:
            return kit_from_zip(path.name, file)
    except OSError as error:
        raise BadFiles(f"{error.filename or path}: {error.strerror or error}") from None


def kit_from_zip(file_name: str, file: IO[bytes]) -> Kit:
    """If one directory holds all files, it is the kit's root. Raises BadFiles."""
    name, folder = posixpath.splitext(file_name)[0], read_zip(file)
    if top := folder.top_directory or course_directory(folder):
        name, folder = posixpath.basename(top), folder.moved(f"{top}/", "")
    inner = folder.top_directory
    if inner and inner in (name, course_directory(folder)):  # Explorer unpacks a zip into a directory of its own
        name, folder = inner, folder.moved(f"{inner}/", "")
    return _named(name, folder)


def _named(name: str, folder: Folder) -> Kit:
    if not folder.files:
        raise BadFiles(tr(EMPTY))
    origin = remote_of(folder.origin)  # without the password that a remote can contain
    name = posixpath.basename(origin) or re.sub(r"(-main|-master)?( \(\d+\))?$", "", name, count=1)
    return Kit(re.sub(r"[^\w.-]+", "-", name).strip(".-")[:NAME_MAX] or "course", replace(folder, origin=origin))
