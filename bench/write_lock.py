"""Samples which role holds SQLite's write lock. It reads the kernel's list of file locks, so it works for any release."""

import re
import time
from collections import Counter
from pathlib import Path

from bench.usage import processes
from tests.support.machine import Machine

EVERY = 0.05  # seconds between two samples
HELD = re.compile(r"^\d+: FLOCK +\w+ +WRITE (\d+) \w+:\w+:(\d+) ", re.MULTILINE)  # proc_locks(5); a waiter has an arrow


def lock_percent_by_role(machine: Machine, until: float) -> dict[str, float]:
    """Wait until the monotonic time `until`, and return the share of that time in which each role held the lock."""
    inodes = {path.stat().st_ino for path in machine.data.glob("*.turn")}
    roles = processes(machine)
    held: Counter[str | None] = Counter()
    samples = 0
    while time.monotonic() < until:
        locks = HELD.findall(Path("/proc/locks").read_text())
        held.update(roles.get(int(pid)) for pid, inode in locks if int(inode) in inodes)
        samples += 1
        time.sleep(EVERY)
    return {role: 100 * held[role] / max(samples, 1) for role in ("web", "worker")}
