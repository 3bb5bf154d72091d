"""Reads a user's tar archive in bounded time and memory.

Before its security updates of 2025, `tarfile` loops forever on a negative size, and takes quadratic time for an extended
header. Every version copies the fields of global headers to each member.
"""

import io
import re
import tarfile
from collections.abc import Iterator

FIELDS_MAX = 64  # in the extended headers of one member
COST_MAX = 1 << 27  # the sum of the squared sizes of the headers that exceed one block
LONG_NUMBER = re.compile(rb"(?<![0-9])[0-9]{128}")


def tar_members(data: bytes, encoding: str = "utf-8") -> Iterator[tuple[tarfile.TarInfo, bytes]]:
    """Yield each member of an uncompressed archive, with the content of a regular file. Raises tarfile.TarError."""
    end = 0
    try:
        with tarfile.open(fileobj=_HeaderReader(data), mode="r:", encoding=encoding) as archive:
            for member in archive:
                if member.size < 0 or member.offset < end or len(member.pax_headers) > FIELDS_MAX:
                    raise tarfile.ReadError("invalid header")
                end = member.offset_data + (member.size if member.isfile() else 0)
                yield member, data[member.offset_data : end]
    except (ValueError, IndexError, OverflowError, RecursionError) as error:
        raise tarfile.ReadError("invalid header") from error


class _HeaderReader(io.BytesIO):
    """`tarfile` skips the contents, so it reads only headers from this."""

    _cost = 0

    def read(self, size: int | None = -1, /) -> bytes:
        header = super().read(size)
        if len(header) > tarfile.BLOCKSIZE:
            self._cost += len(header) ** 2
        if self._cost > COST_MAX or LONG_NUMBER.search(header):
            raise tarfile.ReadError("header too large")
        return header
