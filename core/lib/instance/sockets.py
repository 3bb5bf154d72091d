"""Where the Unix socket of the embedded Redis is: in a temporary directory that only its owner can enter.

The data folder does not work everywhere: WSL cannot bind a socket on a Windows drive, and a path can have only about
100 bytes. Each command derives the same path from the data folder. `TMPDIR` can differ between two shells, so it counts only
if `/tmp` is not writable.
"""

import hashlib
import os
import socket
import stat
import tempfile
import time
from contextlib import suppress
from pathlib import Path

TEMPORARY = Path("/tmp")
STALE_SECONDS = 60  # a younger socket may belong to a server that is about to listen


def redis_socket(data: Path) -> Path:
    """Return the socket's path for the instance in the folder `data`. Raises OSError."""
    return private_directory() / f"{hashlib.sha256(os.fsencode(data)).hexdigest()[:20]}.sock"


def private_directory() -> Path:
    """Return this user's directory, and create it if needed. If another user has taken its name, it gets a suffix."""
    parent = TEMPORARY if os.access(TEMPORARY, os.W_OK) else Path(tempfile.gettempdir())
    usual = parent / f"cluster-viz-sockets-{os.geteuid()}"
    if _is_private(usual):
        return usual
    for other in sorted(parent.glob(f"{usual.name}-*")):
        if _is_private(other):
            return other
    with suppress(FileExistsError):
        usual.mkdir(mode=0o700)
    return usual if _is_private(usual) else Path(tempfile.mkdtemp(prefix=f"{usual.name}-", dir=parent))


def remove_stale(directory: Path) -> None:
    """Remove the sockets that killed servers left behind. A server that stops normally removes its own."""
    for path in directory.glob("*.sock"):
        with suppress(OSError), socket.socket(socket.AF_UNIX) as probe:
            probe.setblocking(False)
            try:
                probe.connect(str(path))
            except ConnectionRefusedError:
                if path.stat().st_mtime < time.time() - STALE_SECONDS:  # noqa: TID251  not a component
                    path.unlink()


def _is_private(path: Path) -> bool:
    try:
        status = path.lstat()
    except OSError:
        return False
    return stat.S_ISDIR(status.st_mode) and status.st_uid == os.geteuid() and not status.st_mode & 0o077
