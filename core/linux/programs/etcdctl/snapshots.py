"""`etcdctl snapshot save`, and `etcdutl snapshot status` and `restore`."""

import zlib
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from core.lib.kube.etcd import cluster_id, member_id
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.programs.etcdctl import data_directory, output, snapshot_file
from core.linux.programs.etcdctl.client import Client, RequestError
from core.linux.programs.etcdctl.command_line import BAD_ARGUMENTS, INTERRUPTED, CommandError, Invocation

STORAGE_VERSION = "3.6.0"
STATUS_HEADER = ("hash", "revision", "total keys", "total size", "version")
SOURCE = "snapshot/v3_snapshot.go"
REVISIONS = (
    "when etcd starts from this directory, the cluster continues after its newest revision and earlier revisions are"
    " compacted; real etcd goes back to revision {revision} unless you use --bump-revision and --mark-compacted"
)
LIVE_DATABASE = (
    "this db file stands for the newest keys of its member, at revision {revision}, even if cp -p made it earlier"
)
COPIED_DATABASE = (
    "this db file stands for the keys that its member had at the file's modification time, at revision {revision}"
)
BUMPED = "the simulator always continues after the cluster's newest revision, whatever the value of --bump-revision"


def save(run: Invocation) -> None:
    """Copy one member's keys into a file. This needs no quorum."""
    system, path, client = run.system, run.operand("snapshot save expects one argument"), Client(run)
    if len(client.endpoints) > 1:
        message = f"snapshot must be requested to one selected node, not multiple [{' '.join(client.endpoints)}]"
        raise CommandError(message, INTERRUPTED)
    partial, endpoint, start = f"{path}.part", {"endpoint": client.endpoints[0]}, system.time()
    try:
        system.write_file(partial, "", permissions=0o600)
    except SystemCallError as error:
        raise CommandError(f"could not open {partial} (open {partial}: {str(error).lower()})", INTERRUPTED) from None
    output.log(system, "info", f"{SOURCE}:83", "created temporary db file", {"path": partial})
    action = f"write {partial}"
    try:
        has_deadline = "command-timeout" in run.given
        data = (client.request("snapshot") if has_deadline else client.wait_for("snapshot"))["data"]
        output.log(system, "info", "v3/maintenance.go:236", "opened snapshot stream; downloading")
        output.log(system, "info", f"{SOURCE}:96", "fetching snapshot", endpoint)
        system.write_file(partial, data)
        action = f"could not rename {partial} to {path}"
        system.rename(partial, path)
    except (RequestError, SystemCallError) as error:
        with suppress(SystemCallError):
            system.unlink(partial)
        message = str(error) if isinstance(error, RequestError) else f"{action}: {str(error).lower()}"
        raise CommandError(message, INTERRUPTED) from None
    output.log(system, "info", "v3/maintenance.go:302", "completed snapshot read; closing")
    fetched = {"size": output.human_bytes(len(data)), "took": client.took_since(start), "etcd-version": STORAGE_VERSION}
    output.log(system, "info", f"{SOURCE}:111", "fetched snapshot", endpoint | fetched)
    output.log(system, "info", f"{SOURCE}:121", "saved", {"path": path})
    system.print(f"Snapshot saved at {path}\nServer version {STORAGE_VERSION}")


def status(run: Invocation) -> None:
    """Print the hash, the revision and the size of a snapshot."""
    system, path = run.system, run.operand("snapshot status requires exactly one argument")
    database, _ = snapshot_file.split_hash(_read(system, path, "stat"))
    revision, keys = _examine(system, database)
    checksum = zlib.crc32(database)
    row = (f"{checksum:x}", revision, keys, output.human_bytes(len(database)), STORAGE_VERSION)
    document = {"hash": checksum, "revision": revision, "totalKey": keys, "totalSize": len(database)}
    output.print_rows(run, STATUS_HEADER, [row], document | {"version": STORAGE_VERSION})


def restore(run: Invocation) -> None:
    """Write the data directory of one member of a new cluster. Nothing else changes until etcd starts from it."""
    system, path = run.system, run.operand("snapshot restore requires exactly one argument")
    is_bumped = int(run.flags["bump-revision"]) > 0
    if is_bumped != run.is_set("mark-compacted"):
        raise CommandError("--mark-compacted required if --revision-bump > 0", BAD_ARGUMENTS)
    log, directory = _new_cluster(run), run.flags["data-dir"] or f"{run.flags['name']}.etcd"
    if not _is_unused(system, directory):
        raise CommandError(f'data-dir "{directory}" not empty or could not be read')
    places = {"path": path, "wal-dir": f"{directory.rstrip('/')}/{data_directory.WAL}", "data-dir": directory}
    places["snap-dir"] = f"{directory.rstrip('/')}/{data_directory.SNAP}"
    output.log(system, "info", f"{SOURCE}:305", "restoring snapshot", places)
    data = _read(system, path, "open")
    if not run.is_set("skip-hash-check"):
        _once(system, lambda: snapshot_file.check_hash(data))
    database, _ = snapshot_file.split_hash(data)
    revision, _ = _examine(system, database)
    try:
        data_directory.write(system, directory, log, from_bytes(database))
    except SystemCallError as error:
        data_directory.erase(system, directory)
        raise CommandError(f"write {directory}: {str(error).lower()}") from None
    for id, url in sorted(log["peers"].items()):
        added = {
            "cluster-id": log["cluster"],
            "local-member-id": "0",
            "added-peer-id": id,
            "added-peer-peer-urls": [url],
        }
        output.log(system, "info", "membership/cluster.go:424", "added member", added)
    output.log(system, "info", f"{SOURCE}:333", "restored snapshot", places)
    system.once(lambda: system.write_notice(BUMPED if is_bumped else REVISIONS.format(revision=revision)), "notice")


def _new_cluster(run: Invocation) -> data_directory.Log:
    name, own = run.flags["name"], run.flags["initial-advertise-peer-urls"]
    urls = data_directory.parse_cluster(run.flags["initial-cluster"])
    if name not in urls:
        raise CommandError(f'couldn\'t find local name "{name}" in the initial cluster configuration')
    if urls[name] != data_directory.check_url(own):
        raise CommandError(
            f"--initial-cluster has {name}={urls[name]} but missing from --initial-advertise-peer-urls={own}"
            f' (resolved urls: "{own}" != "{urls[name]}")'
        )
    token = run.flags["initial-cluster-token"]
    peers = {member_id(url, token): url for url in urls.values()}
    return {"cluster": cluster_id(peers), "member": member_id(own, token), "peers": peers}


def _is_unused(system: System, directory: str) -> bool:
    try:
        return not (kind := system.kind_of(directory)) or (kind == DIRECTORY and not system.listdir(directory))
    except SystemCallError:
        return False


def _read(system: System, path: str, action: str) -> bytes:
    try:
        data = system.read_file(path)
    except SystemCallError as error:
        raise CommandError(f"{action} {path}: {str(error).lower()}") from None
    return _member_database(system, path, data) if data.startswith(data_directory.IN_USE) else to_bytes(data)


def _member_database(system: System, path: str, content: str) -> bytes:
    """Return the keys that the `db` file of a data directory stands for. Like the real file, they have no hash."""
    owner = data_directory.owner_of(content, system.stat(path).mtime)
    try:
        response = system.host_call("etcd/database", **owner)
    except HostCallError as error:
        raise CommandError(f"cluster-viz: {error}") from None
    system.work(response["work"])
    if "refusal" in response:
        system.not_simulated(response["refusal"])
    notice = (COPIED_DATABASE if owner.get("copied") else LIVE_DATABASE).format(revision=response["revision"])
    system.once(lambda: system.write_notice(notice), "notice")
    return snapshot_file.split_hash(to_bytes(response["data"]))[0]


def _examine(system: System, database: bytes) -> tuple[int, int]:
    """Return the revision and the number of keys. Raises CommandError."""

    def examine() -> tuple[int, int]:
        system.work(min(len(database) * 64, snapshot_file.CONTENT_MAX) // BYTES_PER_UNIT)
        snapshot = snapshot_file.decode(database)
        return snapshot.revision, len(snapshot.values)

    revision, keys = _once(system, examine)
    return revision, keys


def _once(system: System, action: Callable[[], Any]) -> Any:
    def run() -> tuple[Any, str]:
        try:
            return action(), ""
        except snapshot_file.SnapshotError as error:
            return None, str(error)

    result, problem = system.once(run, "snapshot")
    if problem:
        raise CommandError(problem)
    return result
