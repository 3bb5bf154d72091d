"""Reads the etcd snapshots that are saved on the nodes."""

from contextlib import suppress

from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Content
from core.linux.kernel.encoding import to_bytes, to_text
from core.linux.programs.etcdctl.snapshot_file import MAGIC, SnapshotError, decode
from core.models import VolumeContent

DIRECTORY = "/opt/"
SNAPSHOTS_MAX = 20  # each one is decompressed


def snapshot_keys(cluster_id: int) -> dict[str, list[str]]:
    """Return the keys in each readable snapshot, by `NODE:PATH`."""
    rows = VolumeContent.objects.filter(cluster_id=cluster_id, key__startswith=NODE).values_list("node", "data")
    files = {
        f"{node}:{to_text(path)}": inode.data
        for node, row in rows
        for path, inode in Content.from_row(row).files.items()
        if path.startswith(DIRECTORY) and inode.data.startswith(MAGIC.decode())
    }
    found = {}
    for name in sorted(files)[:SNAPSHOTS_MAX]:
        with suppress(SnapshotError):
            found[name] = list(decode(to_bytes(files[name])).values)
    return found
