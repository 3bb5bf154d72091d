"""The files and the cluster of a submission. They lose their credentials, which would open the student's live cluster."""

import io
import posixpath
from typing import NamedTuple

import orjson

from core.lib.kube.objects import Obj, key_of
from core.lib.language import tr
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import DIRECTORY, SYMLINK, Inode, Tree
from core.models import ClusterObject, FrozenSubmission
from core.simulator.engine.history.clusterfile import Header, read, write
from core.simulator.engine.history.credentials import redacted, without_credentials
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.frozen_submissions.session import graded_files
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.task_files import decode_files

EXCERPT_BYTES, EXCERPT_FILES = 4096, 10


class File(NamedTuple):
    """A file for display."""

    path: str
    text: str


def all_files(submission: FrozenSubmission) -> Tree:
    """Return every file. The commands have their own list."""
    files = graded_files(submission) | decode_files(submission.files)
    return {path: inode for path, inode in files.items() if path != HISTORY}


def excerpt(submission: FrozenSubmission) -> Tree:
    """Return a few small files: those that the goals read, then those that a command names, and then the newest."""
    graded, files = graded_files(submission), all_files(submission)
    commands = "\n".join(entry["text"] for entry in submission.timeline)
    small = [path for path, inode in files.items() if inode.kind != DIRECTORY and len(inode.data) <= EXCERPT_BYTES]
    named = [path for path in small if path in graded or posixpath.basename(path) in commands]
    paths = named if submission.task_id else small  # the tasks of an exam share their directory
    paths = sorted(paths, key=lambda path: (path not in graded, path not in named, -files[path].mtime))
    return {path: files[path] for path in paths[:EXCERPT_FILES]}


def displayed(files: Tree) -> list[File]:
    """Return the files and links as text, by path."""
    texts = {f"~{to_text(path)}": _text(inode) for path, inode in files.items() if inode.kind != DIRECTORY}
    return [File(*each) for each in sorted(redacted(texts).items())]


def _text(inode: Inode) -> str:
    if inode.zeros or "\0" in inode.data:
        return tr("Binary file")
    return f"→ {to_text(inode.data)}" if inode.kind == SYMLINK else to_text(inode.data)


def objects_of(submission: FrozenSubmission) -> list[Obj]:
    """Return the cluster's objects by namespace, kind and name. Raises BadFile."""
    objects = [orjson.loads(row["value"]) for row in _checkpoint(submission).parts[ClusterObject]]
    return sorted(objects, key=_position)


def _position(obj: Obj) -> tuple[str, bool, str, str]:
    """Events go last, because there are many."""
    key = key_of(obj)
    return key.namespace or "", obj["kind"] == "Event", obj["kind"], key.name


def cluster_file(submission: FrozenSubmission) -> bytes:
    """Return the cluster as an export. Raises BadFile."""
    return write(_checkpoint(submission), Header(cluster_name(submission)))


def cluster_name(submission: FrozenSubmission) -> str:
    """Return the name of the export, and of a copy."""
    return f"submission-{submission.pk}"


def _checkpoint(submission: FrozenSubmission) -> Checkpoint:
    return without_credentials(read(io.BytesIO(submission.cluster or b""))[1])
