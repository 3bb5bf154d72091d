"""Recognizes a Windows drive in WSL, where each file access takes about a millisecond."""

import os
import re
from pathlib import Path

MOUNTS = Path("/proc/mounts")
ESCAPE = re.compile(r"\\([0-7]{3})")


def is_on_windows_drive(folder: Path) -> bool:
    """Return whether the innermost mount that contains `folder` is a Windows drive."""
    try:
        lines = os.fsdecode(MOUNTS.read_bytes()).split("\n")
    except OSError:
        return False
    is_windows = {}
    for line in filter(None, lines):
        source, escaped, kind, options, *_ = line.split(" ")
        mount_point = Path(ESCAPE.sub(lambda found: chr(int(found[1], 8)), escaped))
        is_windows[mount_point] = kind == "drvfs" or source.startswith("drvfs") or "aname=drvfs" in options
    folder = folder.resolve()
    return next((is_windows[path] for path in (folder, *folder.parents) if path in is_windows), False)
