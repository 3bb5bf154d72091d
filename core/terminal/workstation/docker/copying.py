"""What COPY, ADD and WORKDIR do to files. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from posixpath import normpath
from typing import Any, NamedTuple

from core.kubernetes.runtime.images import Image
from core.kubernetes.runtime.quota import size_of
from core.kubernetes.runtime.trees import real_path, subtree
from core.linux.kernel.encoding import to_bytes, to_text
from core.linux.kernel.inodes import DIRECTORY, FILE, PLAIN_DIRECTORY, Inode, Layer, Tree, child_of, parent_of
from core.linux.kernel.limits import CONTENT_MAX, DEPTH_MAX, INODES_MAX, PATH_MAX
from core.linux.kernel.overlay import TOO_DEEP, Overlay
from core.linux.kernel.spec import Spec
from core.linux.programs.omitted_files import image_notice
from core.terminal.workstation.docker import tarballs
from core.terminal.workstation.docker.dockerignore import matches_name
from core.terminal.workstation.docker.errors import BuildError, not_simulated

OTHER_COMPRESSIONS = ("BZh", "\xfd7zXZ", "(\xb5/\xfd")
TOO_LARGE = f"cluster-viz: a layer can hold {CONTENT_MAX >> 20} MiB in {INODES_MAX} files"


class Source(NamedTuple):
    """A file or directory to copy. It is at `/` in `files`."""

    name: str
    files: Tree


def view_of(layers: Sequence[Layer], base: Image | None = None) -> Overlay:
    """Return a file system with an empty writable layer."""
    name, application = (base.name, base.application) if base else ("", {})
    return Overlay(Spec("", name, "", "", {}, layers, application=application), {}, lambda mount: None)


def find_sources(files: Overlay, pattern: str) -> list[Source]:
    """Return what a path or wildcard names. `..` and links cannot leave `files`. Raises BuildError."""
    paths = ["/"]
    for part in filter(None, normpath(f"/{pattern[:PATH_MAX]}").split("/")):
        if any(character in part for character in "*?["):
            listed = ((path, name) for path in paths for name in files.names(real_path(files.get, path) or path))
            paths = [child_of(path, name) for path, name in listed if matches_name(name, part)][:INODES_MAX]
        else:
            paths = [child_of(path, part) for path in paths]
    sources, count = [], 0
    for path in paths:
        if (real := real_path(files.get, path)) is not None and files.get(real) is not None:
            sources.append(Source(path.rpartition("/")[2], subtree(dict(files.walk(real)), real)))
            count += len(sources[-1].files)
        elif "*" not in pattern:
            notice = to_text(image_notice(files, real or path))
            suffix = f" (cluster-viz: {notice})" if notice else ""
            raise BuildError(f'failed to compute cache key: "{to_text(path)}": not found{suffix}')
        if count > INODES_MAX:
            raise BuildError(TOO_LARGE)
    return sources


def check_size(sources: Sequence[Source]) -> None:
    """Raises BuildError if the sources do not fit in a layer."""
    trees = [source.files for source in sources]
    if sum(map(len, trees)) > INODES_MAX or sum(map(size_of, trees)) > CONTENT_MAX:
        raise BuildError(TOO_LARGE)


def extracted(source: Source) -> Source:
    """Return the contents of a tar archive as a directory, and any other source as it is."""
    top = source.files["/"]
    if top.kind != FILE or top.size > tarballs.SIZE_MAX:
        return source
    if top.data.startswith(OTHER_COMPRESSIONS):
        raise not_simulated("unpacking bzip2, xz or zstd")
    files = tarballs.unpack(to_bytes(top.data) + bytes(top.zeros))
    return source if files is None else Source(source.name, files | {"/": PLAIN_DIRECTORY})


def with_attributes(source: Source, **attributes: Any) -> Source:
    """Return a source whose files have another owner, mode or time."""
    return Source(source.name, {path: replace(inode, **attributes) for path, inode in source.files.items()})


def copy(files: Overlay, source: Source, destination: str, new_directory: Inode) -> None:
    """Copy a file, or the contents of a directory. Raises BuildError."""
    target = _resolved(files, destination)
    if source.files["/"].kind == DIRECTORY:
        make_directory(files, target, new_directory)
    elif destination.endswith("/") or _is_directory(files, target):
        target = child_of(target, source.name)
    for path, inode in sorted(source.files.items()):
        wanted = target if path == "/" else child_of(target, path[1:])
        parent = make_directory(files, parent_of(wanted), new_directory)
        real = child_of(parent, wanted.rpartition("/")[2])
        if inode.kind == DIRECTORY:
            make_directory(files, real, replace(inode, opaque=False))
        elif _is_directory(files, real):
            raise BuildError(f"cannot replace directory {to_text(real)} with a file")
        else:
            files.upper[real] = inode


def make_directory(files: Overlay, path: str, inode: Inode) -> str:
    """Create a directory and its parents unless they exist, and return its real path. Raises BuildError."""
    real = current = _resolved(files, path)
    while (found := files.get(current)) is None:
        files.upper[current] = inode
        current = parent_of(current)
    if found.kind != DIRECTORY:
        raise BuildError(f"mkdir {to_text(current)}: not a directory")
    return real


def _is_directory(files: Overlay, path: str) -> bool:
    return (inode := files.get(path)) is not None and inode.kind == DIRECTORY


def _resolved(files: Overlay, path: str) -> str:
    if len(path) > PATH_MAX:
        raise BuildError("file name too long")
    if (real := real_path(files.get, path)) is None:
        raise BuildError(f"{to_text(path)}: too many levels of symbolic links")
    if real.count("/") >= DEPTH_MAX:
        raise BuildError(f"cluster-viz: {TOO_DEEP}")
    return real
