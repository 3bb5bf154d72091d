"""The files in a member's data directory, and the flags that describe a new cluster.

The keys of a running member are in the simulator's database. Its `db` file only names the member, and its log holds the
IDs that tie the directory to a member. After `etcdutl snapshot restore`, `db` holds the snapshot and the log also lists the
members of the new cluster, until etcd starts from the directory.
"""

import re
from contextlib import suppress
from typing import Any

import orjson

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.limits import DEPTH_MAX
from core.linux.programs.etcdctl.command_line import CommandError

SNAP, WAL = "member/snap", "member/wal"
DATABASE, LOG = f"{SNAP}/db", f"{WAL}/0000000000000000-0000000000000000.wal"
IN_USE = "The simulator keeps the keys of this member in its own database. To copy them, use etcdctl snapshot save.\n"
DAMAGED = "failed to open WAL: walpb: crc mismatch"
ID = re.compile(r"[0-9a-f]{1,16}")
URL = re.compile(r"https?://[A-Za-z0-9.-]{1,100}:[0-9]{1,5}")
OWNER = re.compile(r"member ([0-9a-f]{1,16}), generation ([0-9]{1,9}), created ([0-9]{1,12}\.[0-9]{6})")
PEERS_MAX = 7

Log = dict[str, Any]
"""`cluster` and `member` are IDs. A directory in use has a `generation`, and a restored one has `peers`: ID → peer URL."""


def in_use(log: Log, now: float) -> str:
    """Return the content of a running member's `db` file."""
    return f"{IN_USE}member {log['member']}, generation {log['generation']}, created {now:.6f}\n"


def owner_of(database: str, modified: float) -> dict[str, Any]:
    """Return the member that an `in_use` file names. A file that was modified after its creation was `copied` then."""
    if (found := OWNER.match(database, len(IN_USE))) is None:
        return {}
    is_copy = modified > float(found[3]) + 1
    return {"member": found[1], "generation": int(found[2]), "copied": modified if is_copy else None}


def write(system: System, directory: str, log: Log, database: str) -> None:
    """Create or replace the files. Raises SystemCallError."""
    for path in (SNAP, WAL):
        make_directories(system, f"{directory}/{path}")
    system.write_file(f"{directory}/{DATABASE}", database, permissions=0o600)
    system.write_file(f"{directory}/{LOG}", from_bytes(orjson.dumps(log)) + "\n", permissions=0o600)


def erase(system: System, directory: str) -> None:
    """Remove the files and their directories."""
    for remove, path in (
        (system.unlink, LOG),
        (system.unlink, DATABASE),
        *((system.rmdir, each) for each in (WAL, SNAP, "member")),
    ):
        with suppress(SystemCallError):
            remove(f"{directory}/{path}")


def read_log(system: System, directory: str) -> Log | None:
    """Return the log, or None if there is none. Raises CommandError if it is damaged, and SystemCallError."""
    if not system.kind_of(f"{directory}/{LOG}"):
        return None
    try:
        log: Log = orjson.loads(to_bytes(system.read_file(f"{directory}/{LOG}")))
        peers = log.get("peers", {})
        is_valid = (
            all(map(ID.fullmatch, (log["cluster"], log["member"], *peers)))
            and all(map(URL.fullmatch, peers.values()))
            and (
                log["member"] in peers and len(peers) <= PEERS_MAX if "peers" in log else type(log["generation"]) is int
            )
        )
    except ValueError, TypeError, KeyError, AttributeError:
        is_valid = False
    if not is_valid:
        raise CommandError(DAMAGED)
    return log


def make_directories(system: System, path: str) -> None:
    """Create a directory and the missing ones above it. Raises SystemCallError."""
    names = path.split("/", DEPTH_MAX)
    for count in range(1, len(names) + 1):
        if (parent := "/".join(names[:count])) and system.kind_of(parent) != DIRECTORY:
            system.mkdir(parent, 0o700)


def check_url(url: str) -> str:
    """Return a peer URL. Raises CommandError if it is invalid."""
    if not url.startswith(("http://", "https://")):
        raise CommandError(f"URL scheme must be http, https, unix, or unixs: {url}")
    if not URL.fullmatch(url):
        raise CommandError(f'URL address does not have the form "host:port": {url}')
    return url


def parse_cluster(flag: str) -> dict[str, str]:
    """Return the peer URL of each name in `--initial-cluster`. Raises CommandError."""
    pairs = [item.partition("=") for item in flag.split(",", PEERS_MAX)]
    peers = {name.strip(" "): check_url(url) for name, _, url in pairs}
    if len(set(peers.values())) < len(pairs):
        raise CommandError(f"initial cluster {flag} has duplicate url")
    return peers
