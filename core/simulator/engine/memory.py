"""Returns unused memory to the operating system.

Reference counting frees API objects at once. The caches of a cluster contain cycles, and the garbage collector runs so
rarely (`configure`) that it would take hours to find them. Code that drops a cache therefore calls `dropped`,
and a periodic job collects once a minute.
"""

import ctypes
import gc
import threading
from collections.abc import Callable

GC_THRESHOLDS = 20_000, 20, 20
M_TRIM_THRESHOLD, M_MMAP_THRESHOLD, M_ARENA_MAX = -1, -3, -8  # <malloc.h>
# uvloop allocates 256 KiB for each read from TLS. With lower thresholds, every request would map and unmap memory.
TRIM_BYTES, MMAP_BYTES, ARENAS = 2 << 20, 1 << 20, 2

_dropped = threading.Event()
_trimmers: list[Callable[[], None]] = []


def configure() -> None:
    """Set up a long-running process: freeze what it has imported, and collect garbage rarely.

    A full collection of 100,000 API objects takes 0.1 s, often while a cluster's lock is held. By default, glibc keeps an
    arena with freed memory for each thread, which adds a tenth to the web process.
    """
    if mallopt := getattr(ctypes.CDLL(None), "mallopt", None):  # only glibc has it
        mallopt(M_ARENA_MAX, ARENAS)
        mallopt(M_TRIM_THRESHOLD, TRIM_BYTES)
        mallopt(M_MMAP_THRESHOLD, MMAP_BYTES)
    gc.collect()
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)
    gc.enable()


def dropped() -> None:
    """Something large was let go of that only the collector can free."""
    _dropped.set()


def before_giving_back(trim: Callable[[], None]) -> None:
    """Have `trim_caches` call `trim`, to shrink a cache."""
    _trimmers.append(trim)


def give_back() -> None:
    """Free what was dropped, and return free pages to the system; glibc by itself returns only those at the end."""
    if _dropped.is_set():
        _dropped.clear()
        gc.collect()
    trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
    if trim is not None:  # another C library than glibc
        trim(0)


def trim_caches() -> None:
    """Shrink the registered caches."""
    for trim in _trimmers:
        trim()
