"""The fields of `ls -l` and `stat` that the kernel does not store."""

import zlib

from core.linux.kernel.calls import System
from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY, SYMLINK
from core.linux.programs.files.paths import base_name, directory_name, join

DEVICE_NUMBERS = {
    "null": (1, 3),
    "zero": (1, 5),
    "full": (1, 7),
    "random": (1, 8),
    "urandom": (1, 9),
    "tty": (5, 0),
    "ptmx": (5, 2),
}


def link_count(system: System, path: str, stat: Stat) -> int:
    """Return the number of hard links: for a directory, two more than it has subdirectories."""

    def count() -> int:
        try:
            return 2 + sum(system.kind_of(join(path, name), follow=False) == DIRECTORY for name in system.listdir(path))
        except SystemCallError:
            return 2

    return system.once(count, "links") if stat.kind == DIRECTORY else 1


def inode_number(system: System, path: str, stat: Stat) -> int:
    """Return a number that stands for the file. It follows from the file's real path."""
    is_link = stat.kind == SYMLINK
    real = join(system.realpath(directory_name(path)), base_name(path)) if is_link else system.realpath(path)
    return 1_000_000 + zlib.crc32(real.encode()) % 9_000_000


def device_numbers(path: str) -> tuple[int, int]:
    """Return the major and minor number of a device."""
    return DEVICE_NUMBERS.get(base_name(path), (136, 0))
