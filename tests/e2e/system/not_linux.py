"""Removes what only Linux has. test_wheel.py has every Python process of its installation import this at start."""

import ctypes
import errno
import io
import os
import resource

MISSING = {"prctl", "mallopt", "malloc_trim"}
find_symbol, set_limit = ctypes.CDLL.__getitem__, resource.setrlimit


def symbol(library, name):
    if name in MISSING:
        raise AttributeError(name)
    return find_symbol(library, name)


def setrlimit(kind, limits):
    if kind in (resource.RLIMIT_AS, resource.RLIMIT_DATA):
        raise ValueError("current limit exceeds maximum limit")  # as on macOS
    set_limit(kind, limits)


def without_proc(function):
    def call(path, *args, **kwargs):
        if f"{path}/".startswith("/proc/"):
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        return function(path, *args, **kwargs)

    return call


ctypes.CDLL.__getitem__ = symbol
resource.setrlimit = setrlimit
io.open, os.stat = without_proc(io.open), without_proc(os.stat)
del resource.prlimit, os.sched_getaffinity
