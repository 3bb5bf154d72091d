"""Reads and writes tar archives in memory, with limits on their size. Pure."""

import io
import tarfile
import zlib
from posixpath import normpath

from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.inodes import DIRECTORY, FILE, SYMLINK, WHITEOUT, Inode, Tree, child_of, parent_of
from core.linux.kernel.limits import INODES_MAX
from core.simulator.engine.tar_archives import tar_members
from core.terminal.workstation.docker.errors import DockerError, not_simulated

SIZE_MAX = 16 << 20
TOO_LARGE = f"cluster-viz: an archive can hold {SIZE_MAX >> 20} MiB in {INODES_MAX} files"
GZIP_MAGIC, GZIP_WINDOW = b"\x1f\x8b", 31
TYPES = {FILE: tarfile.REGTYPE, DIRECTORY: tarfile.DIRTYPE, SYMLINK: tarfile.SYMTYPE}
KINDS = {code: kind for kind, code in TYPES.items()}


def compress(data: bytes) -> bytes:
    """Return data in gzip's format."""
    return zlib.compress(data, 1, GZIP_WINDOW)


def decompress(data: bytes) -> bytes:
    """Return data that may be in gzip's format. Raises zlib.error and DockerError."""
    if data.startswith(GZIP_MAGIC):
        data = zlib.decompressobj(GZIP_WINDOW).decompress(data, SIZE_MAX + 1)
    if len(data) > SIZE_MAX:
        raise DockerError(TOO_LARGE)
    return data


def pack(tree: Tree) -> bytes:
    """Return an archive. A deleted file becomes `.wh.NAME`, as in an OCI layer."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.GNU_FORMAT, encoding="latin-1") as archive:
        for path, inode in sorted(tree.items()):
            if inode.kind == WHITEOUT:
                _add(archive, child_of(parent_of(path), f".wh.{path.rpartition('/')[2]}"), Inode(FILE))
            elif path != "/" and inode.kind in TYPES:
                _add(archive, path, inode)
            if inode.opaque:
                _add(archive, child_of(path, ".wh..wh..opq"), Inode(FILE))
    return buffer.getvalue()


def unpack(data: bytes) -> Tree | None:
    """Return the files of an archive, or None if the data is not one. Raises DockerError."""
    tree = Tree()
    try:
        for count, (member, content) in enumerate(tar_members(decompress(data), "latin-1")):
            if count >= INODES_MAX:
                raise DockerError(TOO_LARGE)
            tree[normpath(f"/{member.name.lstrip('/')}")] = _inode_of(member, content)
    except tarfile.TarError, zlib.error, ValueError, OverflowError:
        return None
    return tree or None


def _add(archive: tarfile.TarFile, path: str, inode: Inode) -> None:
    member = tarfile.TarInfo(path[1:])
    member.type, member.mode, member.mtime = TYPES[inode.kind], inode.mode, int(inode.mtime)
    member.uid, member.gid = inode.uid, inode.gid
    member.linkname = inode.data if inode.kind == SYMLINK else ""
    member.size = inode.size if inode.kind == FILE else 0
    archive.addfile(member, io.BytesIO(to_bytes(inode.data) + bytes(inode.zeros)))


def _inode_of(member: tarfile.TarInfo, content: bytes) -> Inode:
    if member.type not in KINDS or member.issparse():
        raise not_simulated("an archive with hard links, devices or sparse files")
    data = from_bytes(content) if member.isfile() else member.linkname
    uid, gid, mtime = (int(number) % (1 << 32) for number in (member.uid, member.gid, member.mtime))
    return Inode(KINDS[member.type], data, member.mode & 0o7777, uid, gid, mtime)
