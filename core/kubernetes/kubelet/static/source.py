"""The static Pods of one node: what its manifests describe, and which version of each Pod is running.

Upstream: kubelet `config/file.go`. Simplified: a change takes effect at once. A real kubelet also lists the directory
every 20 seconds, and only then stops a Pod whose manifest has become invalid.
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.static.manifest import BadManifest, read_manifest
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.systemd.journal import UnitJournal, klog
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import grace_period
from core.lib.kube.times import micro_timestamp, timestamp
from core.lib.kube.wellknown import CONFIG_SEEN
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode

CHECK_EVERY = 20.0  # seconds; fileCheckFrequency
SETTLE = 5.0  # seconds for which a file that was just emptied counts as being written
MANIFESTS_MAX = 20
TOO_MANY = f"cluster-viz: a node reads {MANIFESTS_MAX} manifests in the simulator"


class StaticPods:
    """Tracks a node's static Pods by key: `wanted` has those in the manifests, and `running` those being run."""

    def __init__(self, files: NodeFiles, path: str, journal: UnitJournal) -> None:
        self.files, self.path, self.journal = files, path, journal
        self.wanted: dict[str, Obj] = {}
        self.running: dict[str, Obj] = {}
        self._read: list[tuple[str, Inode]] | None = None

    def __contains__(self, key: str) -> bool:
        return key in self.wanted or key in self.running

    def settles_in(self, now: float) -> float:
        """Return the seconds to delay a scan for a just-emptied manifest, which a shell redirection may still be writing."""
        waits = (
            file.mtime + SETTLE - now
            for _, file in manifests_in(self.files, self.path)
            if not file.size and file.mtime < now + SETTLE
        )
        return max((wait for wait in waits if wait > 1e-3), default=0.0)

    def scan(self, now: float) -> list[str]:
        """Read the manifests if they have changed. Return the keys of the Pods that are new, changed or gone."""
        found = list(manifests_in(self.files, self.path))
        before = self.wanted
        if found != self._read:
            self._read, self.wanted = found, {}
            problems = [line for path, file in found[:MANIFESTS_MAX] if (line := self._add(path, file))]
            if len(found) > MANIFESTS_MAX:
                problems.append(_unprocessed(found[MANIFESTS_MAX][0], TOO_MANY))
            self.journal.repeat(now, "manifests", problems, CHECK_EVERY)
        is_missing = self.path and self.files.stat(self.path) is None
        missing = klog(
            "E", "file.go:104", "Unable to read config path", err="path does not exist, ignoring", path=self.path
        )
        self.journal.repeat(now, "staticPodPath", [missing] if is_missing else [], CHECK_EVERY)
        return [key for key in before | self.wanted if before.get(key) != self.wanted.get(key)]

    def current(self, key: str, now: float, status: Obj | None = None) -> Obj | None:
        """Return the version of a static Pod to sync. If its manifest has changed or is gone, that version terminates first.

        `status` is the last known status of the wanted Pod, for a kubelet that has just started.
        """
        pod, wanted = self.running.get(key), self.wanted.get(key)
        if pod is None:
            if wanted is None:
                return None
            annotations = wanted["metadata"]["annotations"] | {CONFIG_SEEN: micro_timestamp(now)}
            pod = {**wanted, "metadata": wanted["metadata"] | {"annotations": annotations}, "status": status or {}}
        elif not is_deleting(pod) and (wanted is None or wanted["metadata"]["uid"] != pod["metadata"]["uid"]):
            deletion = {"deletionTimestamp": timestamp(now), "deletionGracePeriodSeconds": grace_period(pod["spec"])}
            pod = {**pod, "metadata": pod["metadata"] | deletion}
        self.running[key] = pod
        return pod

    def _add(self, path: str, file: Inode) -> str:
        """Add a file's Pod, or return the log line that says why not. Of two Pods with one name, the last counts."""
        try:
            pod = read_manifest(path, file, self.files.node)
        except BadManifest as error:
            return _unprocessed(path, str(error))
        key = str(key_of(pod))
        replaced = self.wanted.get(key)
        self.wanted[key] = pod
        if replaced is not None:
            message = "cluster-viz: this file replaces an earlier manifest of the same Pod"
            return klog("W", "file.go:133", message, path=path, pod=key)
        return ""


def manifests_in(files: NodeFiles, source: str) -> Iterator[tuple[str, Inode]]:
    """Yield every regular file whose name does not start with a dot, whatever its extension."""
    top = files.stat(source)
    paths = [source]
    if top is not None and top.kind == DIRECTORY:
        paths = [f"{source.rstrip('/')}/{name}" for name in files.names(source) if name[0] != "."]
    for path in paths:
        if (file := files.stat(path)) is not None and file.kind == FILE:
            yield path, file


def _unprocessed(path: str, why: str) -> str:
    return klog("E", "file.go:187", "Could not process manifest file", err=why, path=path)
