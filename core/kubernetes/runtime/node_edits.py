"""Records who changes the configuration of a node, so that an incident can name, show and undo the change."""

from dataclasses import replace

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Edits, FileEdit
from core.kubernetes.runtime.trees import is_within
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Volumes
from core.linux.kernel.clock import SECOND
from core.linux.kernel.inodes import DIRECTORY, Inode, Tree, stored_bytes
from core.linux.kernel.scheduler import Kernel
from core.linux.kernel.state import Process
from core.linux.kernel.task import Task

DIRECTORIES = ("/etc/", "/usr/bin/", "/usr/lib/systemd/", "/var/lib/kubelet/")
ROOT = "root"  # the actor of a session without a login, such as a script's
EDITS_MAX, BYTES_MAX, FILE_MAX = 100, 128 << 10, 16 << 10
MERGE_SECONDS = 1.0  # a program truncates a file and then writes it, or renames a temporary one


def edits_on(disk: Disk) -> Edits:
    """Return what a node has recorded."""
    return disk.note(Edits) or Edits()


def record_login(disk: Disk, task: Task, session: int, user: str) -> None:
    """Remember the user of a new SSH session, and forget those of sessions that have ended."""
    edits = edits_on(disk)
    logins = edits.logins | {str(session): user}
    logins = {key: name for key, name in logins.items() if name and key in task.state.sessions}
    if logins != edits.logins:
        disk.notes.put(replace(edits, logins=logins))


def record_stop(disk: Disk, task: Task, process: Process, unit: str) -> None:
    """Remember who has stopped a systemd unit."""
    edits = edits_on(disk)
    disk.notes.put(replace(edits, stops=edits.stops | {unit: _actor(edits, task, process)}))


def watch_step(task: Task, volumes: Volumes, kernel: Kernel, folder: str = "/") -> None:
    """A process is about to write below `folder` on its node. Record what has changed once it blocks or ends."""
    if task.after_step is not None or not _has_configuration(folder):
        return
    node = task.pod.node
    before = _configuration(volumes, node)

    def record(process: Process) -> None:
        disk, after = volumes.disks[node], _configuration(volumes, node)
        edits = edits_on(disk)
        files, actor = edits.files, _actor(edits, task, process)
        paths = sorted(path for path in before | after if not is_same(before.get(path), after.get(path)))
        for path in paths[:EDITS_MAX]:
            edit = FileEdit(path, actor, process.pid, kernel.now / SECOND, before.get(path), after.get(path))
            files = _with_edit(files, edit)
        if paths:
            disk.notes.put(replace(edits, files=_newest(files)))

    task.after_step = record


def is_same(one: Inode | None, other: Inode | None) -> bool:
    """Return whether two versions of a file differ at most in their times and owners."""
    if one is None or other is None or one is other:
        return one is other
    return (one.kind, one.data, one.zeros, one.mode) == (other.kind, other.data, other.zeros, other.mode)


def _has_configuration(folder: str) -> bool:
    return f"{folder}/".startswith(DIRECTORIES) or any(is_within(each, folder) for each in DIRECTORIES)


def _configuration(volumes: Volumes, node: str) -> Tree:
    files = volumes.content(NODE + node, node).files
    return {path: inode for path, inode in files.items() if path.startswith(DIRECTORIES) and inode.kind != DIRECTORY}


def _actor(edits: Edits, task: Task, process: Process) -> str:
    return f"pod/{task.pod.name}" if task.pod.name else edits.logins.get(str(process.session), ROOT)


def _with_edit(files: list[FileEdit], edit: FileEdit) -> list[FileEdit]:
    last = next((each for each in reversed(files) if each.path == edit.path), None)
    if last and last.actor == edit.actor and edit.time - last.time <= MERGE_SECONDS:
        files = [each for each in files if each is not last]
        edit = replace(last, after=edit.after)
    if is_same(edit.before, edit.after):
        return files
    if any(each and len(each.data) > FILE_MAX for each in (edit.before, edit.after)):
        before, after = (each and replace(each, data="") for each in (edit.before, edit.after))
        edit = replace(edit, before=before, after=after, has_content=False)
    return [*files, edit]


def _newest(files: list[FileEdit]) -> list[FileEdit]:
    files = files[-EDITS_MAX:]
    sizes = [stored_bytes(each.path, each.before) + stored_bytes(each.path, each.after) for each in files]
    return [each for index, each in enumerate(files) if sum(sizes[index:]) <= BYTES_MAX]
