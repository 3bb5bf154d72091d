"""The format of a snapshot file. It is not a bbolt database, but it fails in the same ways.

A file has a magic line, a line of JSON with the revision, the compressed keys and values, zeros up
to a whole page, and the SHA-256 hash of all that. Compression keeps it within the limits of a node's file system.
"""

import hashlib
import zlib
from collections.abc import Mapping
from dataclasses import dataclass

import orjson

MAGIC = b"cluster-viz etcd snapshot 1\n"
PAGE, HASH_SIZE = 4096, 32
CONTENT_MAX = 16 << 20  # bytes of keys and values
INVALID = "invalid database"
CORRUPT = "snapshot file integrity check failed. 1 errors found."


class SnapshotError(ValueError):
    """The file cannot be used. The message is etcdutl's."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The keys and their JSON values at a revision."""

    revision: int
    values: Mapping[str, str]


def encode(snapshot: Snapshot) -> bytes:
    """Return the content of the file, or nothing if the snapshot is too large to be read again."""
    lines = "".join(f"{key}\n{value}\n" for key, value in sorted(snapshot.values.items())).encode()
    if len(lines) > CONTENT_MAX:
        return b""
    database = MAGIC + orjson.dumps({"revision": snapshot.revision}) + b"\n" + zlib.compress(lines)
    database += bytes(-len(database) % PAGE)
    return database + hashlib.sha256(database).digest()


def split_hash(data: bytes) -> tuple[bytes, bytes]:
    """Return the database and its hash, which is empty if the file's size shows that it has none."""
    return (data[:-HASH_SIZE], data[-HASH_SIZE:]) if len(data) % 512 == HASH_SIZE else (data, b"")


def check_hash(data: bytes) -> None:
    """Raise SnapshotError if the hash is missing or wrong."""
    database, expected = split_hash(data)
    if not expected:
        raise SnapshotError("snapshot missing hash but --skip-hash-check=false")
    if (found := hashlib.sha256(database).digest()) != expected:
        raise SnapshotError(f"expected sha256 [{' '.join(map(str, expected))}], got [{' '.join(map(str, found))}]")


def decode(data: bytes) -> Snapshot:
    """Return the content of a file, with or without its hash. Raises SnapshotError. The values are not validated."""
    if not data.startswith(MAGIC):
        raise SnapshotError(INVALID)
    header, _, packed = data[len(MAGIC) :].partition(b"\n")
    unpacker = zlib.decompressobj()
    try:
        revision = orjson.loads(header)["revision"]
        lines = unpacker.decompress(packed, CONTENT_MAX + 1).decode().split("\n")
        values = dict(zip(lines[:-1:2], lines[1::2], strict=True))
    except ValueError, TypeError, KeyError, zlib.error:
        raise SnapshotError(CORRUPT) from None
    if not unpacker.eof or type(revision) is not int:
        raise SnapshotError(CORRUPT)
    return Snapshot(revision, values)
