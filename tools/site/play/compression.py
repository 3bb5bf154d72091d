"""Compresses the parts of the download. It caches the results, because a snapshot takes half a minute."""

import os
from compression import zstd
from contextlib import suppress
from hashlib import sha256

from tools.site.play.files import CACHE, write_files

LEVEL, WINDOW_LOG = 16, 25
"""Level 14 takes half the time, but adds 4 % to the download."""
OPTIONS: dict[int, int] = {
    zstd.CompressionParameter.compression_level: LEVEL,
    zstd.CompressionParameter.window_log: WINDOW_LOG,
    zstd.CompressionParameter.enable_long_distance_matching: True,
}
COMPRESSED = CACHE / f"zstd-{LEVEL}-{WINDOW_LOG}"
PARTS_KEPT = 80


def compress(content: bytes) -> bytes:
    """Return the content in the Zstandard format."""
    cached = COMPRESSED / sha256(content).hexdigest()
    with suppress(FileNotFoundError):
        compressed = cached.read_bytes()
        os.utime(cached)
        return compressed
    compressed = zstd.compress(content, options=OPTIONS)
    write_files(COMPRESSED, {cached.name: compressed})
    with suppress(FileNotFoundError):  # another build can delete the same files
        for old in sorted(COMPRESSED.iterdir(), key=os.path.getmtime)[:-PARTS_KEPT]:
            old.unlink()
    return compressed
