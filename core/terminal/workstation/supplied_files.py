"""Adds the files of a lab's solution to a home directory, and moves the learner's versions to a backup directory."""

from collections.abc import Mapping
from hashlib import sha256
from typing import NamedTuple

from core.lib.language import noted
from core.linux.kernel.encoding import to_bytes
from core.linux.kernel.inodes import DIRECTORY, Inode, Tree
from core.models import Cluster, LabRun
from core.terminal.workstation.backups import exceeds_quota, free_directory
from core.terminal.workstation.home import HomeDirectory, kubeconfig_path
from core.terminal.workstation.task_files import learner_home

FULL = noted("Your home directory is full. Delete some files, and try again.")


class FilesRefused(Exception):
    """The home directory cannot take the files. The message is a `noted` sentence."""


class SuppliedFiles(NamedTuple):
    """The digest of each file that came from the solution, by path, and the paths of the backups."""

    digests: dict[str, str]
    backups: list[str]


def supply_files(run: LabRun, files: Tree, earlier: Mapping[str, str]) -> SuppliedFiles:
    """Write `files`, and reset the cluster's kubeconfig. Raises FilesRefused.

    `earlier` has the digests of the previous call. Its other files are removed, because they could pass a later step.
    """
    if (home := learner_home(run, creates=bool(files))) is None:
        return SuppliedFiles({}, [])
    return supply_to(home, run.cluster, files, earlier)


def supply_to(home: HomeDirectory, cluster: Cluster, files: Tree, earlier: Mapping[str, str]) -> SuppliedFiles:
    """Like `supply_files`, for a cluster that needs no lab run."""
    own = home.files()
    paths = {*files, *earlier, kubeconfig_path(cluster)}
    changed = {path for path in paths if _digest(own.get(path)) != _digest(files.get(path))}
    directory = free_directory(own)
    backups = []
    for path in sorted(changed & own.keys()):
        removed = home.remove(path)
        if _digest(own[path]) != earlier.get(path):
            backups.append(directory + path)
            home.back_up(removed, directory)
    home.add({path: files[path] for path in changed & files.keys()})
    if changed and exceeds_quota(home.files()):
        raise FilesRefused(FULL)
    home.save()
    supplied = files.keys() & {*changed, *earlier}
    return SuppliedFiles({path: _digest(files[path]) for path in supplied if files[path].kind != DIRECTORY}, backups)


def _digest(inode: Inode | None) -> str:
    if inode is None:
        return ""
    if inode.kind == DIRECTORY:
        return DIRECTORY
    return sha256(to_bytes(f"{inode.kind} {inode.zeros} {inode.data}")).hexdigest()[:16]
