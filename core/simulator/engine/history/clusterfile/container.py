"""Unpacks a cluster file. It is written as gzip, but may arrive unpacked by a browser, or inside a zip."""

import codecs
import io
import zipfile
import zlib
from collections.abc import Iterator
from functools import partial
from itertools import chain
from typing import Protocol

from core.lib.language import noted
from core.simulator.engine.archives import METHODS, ZIP_ERRORS, user_files
from core.simulator.engine.history.clusterfile.layout import SUFFIX
from core.simulator.engine.history.clusterfile.writing import GZIP
from core.simulator.engine.lifecycle.shape import BadCluster

PLAIN_MAX = 256 * 1024 * 1024  # bytes unpacked; as many as etcd takes of objects
CHUNK = 256 * 1024
ZIP_SIGNATURE = b"PK\3\4"
GZIP_SIGNATURE = b"\x1f\x8b"

NO_FILE = noted("this is not a cluster-viz cluster file")
DAMAGED = noted("the file is damaged: it cannot be decompressed")
CUT_OFF = noted("the file is truncated: download or export it again")
MORE = noted("the file is damaged: it has extra data at the end")
TOO_LARGE = noted("the file is too large: it exceeds {most} MiB when decompressed")
NOT_ONE = noted("the zip archive must contain exactly one cluster file, but it contains {count}")


class Source(Protocol):
    """What is read: an open file, or a request."""

    def read(self, size: int, /) -> bytes:
        """The next bytes, so many at most; none at the end."""


class BadFile(BadCluster):
    """The file cannot be opened; the message says why."""


def plain_chunks(file: Source) -> Iterator[bytes]:
    """Yield the unpacked content, at most CHUNK bytes at a time. Raises BadFile."""
    first = file.read(CHUNK)
    return _unzip(first, file) if first.startswith(ZIP_SIGNATURE) else _unpack(first, file)


def _unpack(first: bytes, file: Source) -> Iterator[bytes]:
    rest = iter(partial(file.read, CHUNK), b"")
    if (plain := first.removeprefix(codecs.BOM_UTF8)).startswith(b"{"):
        return chain([plain], rest)
    if not first.startswith(GZIP_SIGNATURE):
        raise BadFile(NO_FILE)
    return _gunzip(chain([first], rest))


def _gunzip(chunks: Iterator[bytes]) -> Iterator[bytes]:
    unpacking = zlib.decompressobj(wbits=GZIP)
    for packed in chunks:
        while packed and not unpacking.eof:
            try:
                yield unpacking.decompress(packed, CHUNK)
            except zlib.error:
                raise BadFile(DAMAGED) from None
            packed = unpacking.unconsumed_tail
        if packed or unpacking.unused_data:
            raise BadFile(MORE)
    if not unpacking.eof:
        raise BadFile(CUT_OFF)


def _unzip(first: bytes, file: Source) -> Iterator[bytes]:
    buffer = io.BytesIO()  # a zip is read from its end, and a request cannot seek
    for chunk in chain([first], iter(partial(file.read, CHUNK), b"")):
        buffer.write(chunk)
        if buffer.tell() > PLAIN_MAX:
            raise BadFile(TOO_LARGE.format(most=PLAIN_MAX >> 20))
    try:
        with zipfile.ZipFile(buffer) as archive, archive.open(_only_member(archive)) as member:
            yield from _unpack(member.read(CHUNK), member)
    except BadFile:
        raise
    except ZIP_ERRORS:
        raise BadFile(DAMAGED) from None


def _only_member(archive: zipfile.ZipFile) -> zipfile.ZipInfo:
    files = dict(user_files(archive))
    members = [info for path, info in files.items() if path.lower().endswith(SUFFIX)] or list(files.values())
    if len(members) != 1:
        raise BadFile(NOT_ONE.format(count=len(members)))
    if members[0].compress_type not in METHODS:
        raise BadFile(DAMAGED)
    return members[0]
