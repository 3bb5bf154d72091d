"""Shares numbers between the web processes of an instance on one host, in memory-mapped files.

Each process writes only its own table and reads those of its peers, so a request needs no lock between processes and no
system call. A process locks its file for as long as it lives. Until it calls `join`, a process has no peers.
"""

import fcntl
import mmap
import os
import secrets
import threading
from contextlib import suppress
from hashlib import blake2b
from pathlib import Path

from core.lib.instance.sockets import private_directory

COUNTS, TIMES = AREAS = 0, 1  # separate, because a full row drops its smallest number
ROWS, ROW_KEYS = 512, 16  # in each area; a row has the hashes of its keys, and then their numbers
TABLE_BYTES = len(AREAS) * ROWS * 2 * ROW_KEYS * 8


class Peers:
    """`instance` is the same text in all peers, and is empty before `join`."""

    def __init__(self) -> None:
        self.instance = self._name = ""
        self._own: memoryview[float] | None = None
        self._others: dict[str, memoryview[float]] = {}
        self._lock = threading.RLock()

    def join(self, data: Path) -> None:
        """Join the processes that use the data folder. Call this after any fork. Raises OSError."""
        instance = f"{_hash(str(data)):012x}"
        path = folder() / f"{instance}-{secrets.token_hex(8)}.table"
        draft = path.with_suffix(".new")  # a peer would delete a table that is not locked yet
        draft.write_bytes(bytes(TABLE_BYTES))
        with draft.open("r+b") as file:
            fcntl.flock(file, fcntl.LOCK_EX)  # the mapping keeps a descriptor, and with it the lock
            self._own = memoryview(mmap.mmap(file.fileno(), TABLE_BYTES)).cast("d")
        draft.rename(path)
        self.instance, self._name = instance, path.name
        self.refresh()

    def refresh(self) -> None:
        """Find new peers, and delete the tables of processes that have ended."""
        others = {}
        for path in folder().glob("*.table") if self.instance else ():
            with suppress(FileNotFoundError), path.open("rb", buffering=0) as file:
                if path.name == self._name:
                    os.utime(path)  # systems delete old files in /tmp
                elif try_lock(file.fileno(), fcntl.LOCK_SH):
                    path.unlink()
                elif path.name.startswith(self.instance):
                    others[path.name] = self._others.get(path.name) or _map_for_reading(file.fileno())
        self._others = others

    @property
    def is_leader(self) -> bool:
        """Whether this process does the work that only one of the peers needs to do."""
        return all(self._name < name for name in self._others)

    def publish(self, area: int, key: object, number: float) -> None:
        """Set this process's number. The key's `repr` must be the same in all processes."""
        if (table := self._own) is None:
            return
        hashed, row = _locate(area, key)
        with self._lock:
            if (cell := _find(table, row, hashed)) is None:
                cell = min(range(row + ROW_KEYS, row + 2 * ROW_KEYS), key=lambda each: table[each])
                table[cell] = 0.0  # so that no peer reads the old number under the new key
                table[cell - ROW_KEYS] = hashed
            table[cell] = number

    def read(self, area: int, key: object) -> list[float]:
        """Return the numbers of the other processes."""
        if not self._others:
            return []
        hashed, row = _locate(area, key)
        return [table[cell] for table in self._others.values() if (cell := _find(table, row, hashed)) is not None]


peers = Peers()


def refresh() -> None:
    """Update this process's peers."""
    peers.refresh()


def folder() -> Path:
    """Return the folder with the tables of all instances of this user. Raises OSError."""
    path = private_directory() / "peers"
    path.mkdir(exist_ok=True)
    return path


def try_lock(descriptor: int, mode: int) -> bool:
    """Lock an open file, or return False if another process has locked it."""
    try:
        fcntl.flock(descriptor, mode | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _map_for_reading(descriptor: int) -> memoryview[float]:
    return memoryview(mmap.mmap(descriptor, TABLE_BYTES, access=mmap.ACCESS_READ)).cast("d")


def _hash(key: object) -> int:
    """A float holds 48 bits exactly."""
    return int.from_bytes(blake2b(ascii(key).encode(), digest_size=6).digest())


def _locate(area: int, key: object) -> tuple[int, int]:
    hashed = _hash(key)
    return hashed, (area * ROWS + hashed % ROWS) * 2 * ROW_KEYS


def _find(table: memoryview[float], row: int, hashed: int) -> int | None:
    hashes = table[row : row + ROW_KEYS].tolist()
    return row + ROW_KEYS + hashes.index(hashed) if hashed in hashes else None
