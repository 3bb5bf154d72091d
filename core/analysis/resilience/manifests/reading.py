"""Reads the files, folders and archives that a user names or uploads."""

import io
import os
import posixpath
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import IO, BinaryIO

from core.analysis.resilience.manifests.archives import is_archive, unpacked
from core.analysis.resilience.manifests.contents import Contents
from core.analysis.resilience.manifests.folders import FolderReader
from core.analysis.resilience.manifests.kustomizations import Builder, is_kustomization
from core.analysis.resilience.manifests.model import STDIN, Manifests, bad_input
from core.analysis.resilience.manifests.sources import Disk, Source, Upload
from core.analysis.resilience.results import Assumption
from core.lib.language import noted
from core.terminal.kubectl.cli.files import BYTES_MAX, URL

ARCHIVES_MAX = 5  # of one upload

UNREADABLE = noted("cannot read it: {verbatim}")
NO_URLS = noted("cluster-viz does not download manifests; save the file, and pass its path")
TOO_MANY_ARCHIVES = noted("choose at most {most} archives")
LEFT_OUT = noted("The file is too large, or a link, so it is skipped.")


def read_paths(
    paths: Iterable[str | os.PathLike[str]], stdin: BinaryIO | None = None, *, hides_folders: bool = False
) -> Manifests:
    """Read files, folders and archives from the disk. The path `-` is standard input. Raises BadInput.

    With `hides_folders`, the name of each file is relative to the folder that contains its input.
    """
    contents = Contents()
    names = dict.fromkeys(os.fspath(each) for each in paths)
    disks = _disks_for(names) if hides_folders else dict.fromkeys(names, Disk())
    for path, disk in disks.items():
        if URL.match(path):
            raise bad_input(NO_URLS)
        absolute = os.path.abspath(path)
        try:
            if path == "-":
                _add_content(contents, STDIN, (stdin or sys.stdin.buffer).read(BYTES_MAX + 1))
            elif os.path.isdir(path):
                FolderReader(disk, absolute, contents).read()
            elif is_archive(path):
                with Path(path).open("rb") as file:
                    _add_archive(contents, disk.label(absolute), file, is_alone=len(names) == 1)
            else:
                _add_file(contents, disk, absolute)
        except OSError as error:
            raise bad_input(UNREADABLE.format(verbatim=error.strerror), disk.label(error.filename or path)) from None
    return contents.result()


def read_files(files: Mapping[str, bytes]) -> Manifests:
    """Read uploaded files, by their relative paths, as one folder. Unpack the archives at its top. Raises BadInput."""
    contents = Contents()
    archives = [name for name in files if is_archive(name) and ("/" not in name or len(files) == 1)]
    if len(archives) > ARCHIVES_MAX:
        raise bad_input(TOO_MANY_ARCHIVES.format(most=ARCHIVES_MAX))
    for name in archives:
        _add_archive(contents, name, io.BytesIO(files[name]), is_alone=len(files) == 1)
    upload = Upload({name: content for name, content in files.items() if name not in archives})
    if len(upload.files) == 1:
        _add_file(contents, upload, *upload.files)
    else:
        _add_upload(contents, upload)
    return contents.result()


def _disks_for(paths: Iterable[str]) -> dict[str, Disk]:
    """An input that has the name of an earlier one gets its position as a prefix, so that their files differ."""
    disks: dict[str, Disk] = {}
    first_parents: dict[str, str] = {}
    for position, path in enumerate(paths, 1):
        parent, name = os.path.split(os.path.abspath(path))
        is_first = first_parents.setdefault(name, parent) == parent
        disks[path] = Disk(parent, "" if is_first else f"{position}/")
    return disks


def _add_archive(contents: Contents, name: str, file: IO[bytes], *, is_alone: bool) -> None:
    """The files stay in memory, so a kustomization among them cannot name one on the disk."""
    with contents.listing_problems():
        folder = unpacked(name, file).moved("", "" if is_alone else f"{name}/")
        _add_upload(contents, Upload(folder.files))
        listed = tuple(each.file for each in contents.skipped if each.file.endswith("/"))
        contents.skipped += [Assumption(LEFT_OUT, path) for path in folder.left_out if not path.startswith(listed)]


def _add_upload(contents: Contents, upload: Upload) -> None:
    if upload.files:
        FolderReader(upload, posixpath.commonpath(list(map(posixpath.dirname, upload.files))), contents).read()


def _add_file(contents: Contents, source: Source, path: str) -> None:
    if not is_kustomization(path):
        _add_content(contents, source.label(path), source.read(path))
        return
    with contents.listing_problems():
        contents.documents += Builder(source, contents).load(path).documents(contents.parser)


def _add_content(contents: Contents, file: str, content: bytes) -> None:
    with contents.listing_problems():
        contents.documents += contents.parse(file, content)
