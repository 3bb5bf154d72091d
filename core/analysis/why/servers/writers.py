"""Finds the container that should have written a missing file, and what became of that."""

import re
from collections.abc import Iterator
from itertools import islice
from posixpath import basename, dirname, relpath

from core.analysis.why import exits, mounted_files
from core.analysis.why.answer import Clause, assumes, fails, holds, waits
from core.analysis.why.containers import ContainerReport
from core.analysis.why.log_lines import ERROR, LINE_MAX, LINES_READ
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.servers.model import Unserved
from core.analysis.why.servers.mounts import with_new_mount
from core.analysis.why.servers.volumes import Mounted, covering, end_of_mounts, mounts_of
from core.kubernetes.runtime.logs import last_lines
from core.lib.kube.pods import node_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr, trc
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE

SCRIPT_ERROR = re.compile(rf"{ERROR.pattern}|read-only|failed|no internet|nonexistent|timed out|could not")
NO_DIRECTORY = re.compile(r"(?i)can(?:'t|not) (?:create|open).*(?:nonexistent directory|no such file)|: no such file")
WRITING = r">(?!&| ?/dev/null)|-[oO] |\b(?:tee|touch|cp|mv|wget|git|tar|unzip|rsync) "
SYSTEM_DIRECTORIES = ("/", "/etc", "/usr", "/var", "/bin", "/root")


def _script(container: ContainerReport) -> str:
    return " ".join([*(container.spec.get("command") or ()), *(container.spec.get("args") or ())])


def _names_file(container: ContainerReport, name: str) -> bool:
    """Return whether a container's command writes a file whose path ends with `name`."""
    return re.search(rf"(?:{WRITING})[^;&|\n]*?(?<![\w.-]){re.escape(name)}(?![\w.-])", _script(container)) is not None


def causes(
    request: Unserved, mounts: list[Mounted], file: str, root: str, *, needs_name: bool
) -> Iterator[list[Clause]]:
    """Yield an explanation for each other container that was meant to write a file.

    With `needs_name`, that is one whose command names the file. Otherwise, it is any that writes and shares the volume.
    """
    served, name = covering(mounts, file), relpath(file, root)
    others = [each for each in request.containers if each.name != request.name]
    for writer in sorted(others, key=lambda each: not _names_file(each, name)):
        own = list(mounts_of(request, writer))
        shared = next((each for each in own if served and each.name == served.name and not each.is_projected), None)
        is_named, is_unknown = _names_file(writer, name), writer.name in unknown_containers(request.pod.obj)
        may_write = not needs_name and (is_unknown or re.search(WRITING, _script(writer)))
        if is_named or not needs_name:
            yield from ([each] for each in _in_other_volume(request, mounts, own, file, root))
        if is_named:
            yield from ([each] for each in _outside_volumes(request, writer, served, shared, file))
        if is_named or (shared and may_write):
            yield list(_unfinished(request, writer, own, served, shared, file))


def _in_other_volume(
    request: Unserved, mounts: list[Mounted], own: list[Mounted], file: str, root: str
) -> Iterator[Clause]:
    name, served = relpath(file, root), covering(mounts, file)
    for mount in (each for each in own if not each.is_projected and f"{each.at}/{name}" in (each.files or ())):
        values = {"writer": mount.container.name, "volume": mount.name, "name": request.name}
        values["file"] = request.shown_file(name)
        if served and served.name == mount.name:
            text = tr("Container {writer} wrote {file}, but it mounts another part of the volume {volume}", **values)
            field = request.pod.field_at(*served.path, "subPath")
            failure = fails(text, request.pod.address, "volumeMounts")
            advice = tr("Use the same subPath in both containers.")
            clause = with_field(request.view, failure, field, served.entry.get("subPath", ""), "", advice)
            yield with_correction(clause, field, mount.entry.get("subPath")) if served.at == root else clause
        else:
            text = tr(
                "Container {writer} wrote {file} to the volume {volume}, which {name} does not mount there", **values
            )
            yield with_new_mount(request, mounts, text, mount.name, root, is_clear=True)


def _outside_volumes(
    request: Unserved, writer: ContainerReport, served: Mounted | None, shared: Mounted | None, file: str
) -> Iterator[Clause]:
    """What a container writes outside its volumes stays in its own writable layer."""
    record = request.records.get(writer.name)
    files = record.task.files.items() if record and record.task else ()
    written = [to_text(path) for path, inode in files if inode.kind == FILE and basename(path) == basename(file)]
    for path in written[:1]:
        text = tr(
            "Container {writer} wrote {path} to its own file system, which no other container sees",
            writer=writer.name,
            path=request.shown_file(path),
        )
        yield _with_directory(
            request, fails(text, request.pod.address, "volumeMounts"), writer, served, shared, file, path
        )


def _with_directory(
    request: Unserved,
    failure: Clause,
    writer: ContainerReport,
    served: Mounted | None,
    shared: Mounted | None,
    file: str,
    written: str,
) -> Clause:
    """Add the edit that puts the server's volume where the writer's command has the file, at `written`."""
    directory, field = dirname(written), request.pod.field_at(*writer.path, "volumeMounts")
    fits = (
        served is not None and not served.is_projected and served.at == dirname(file) and "subPath" not in served.entry
    )
    is_clear = fits and directory not in SYSTEM_DIRECTORIES and request.shown_file(written) == written
    if shared:
        field = request.pod.field_at(*shared.path, "mountPath")
        advice = tr("Use the same directory in the command and in mountPath.")
        clause = with_field(request.view, failure, field, shared.at, "", advice)
        is_used = re.search(rf"{re.escape(shared.at)}(?![\w.-])", _script(writer))
        return with_correction(clause, field, directory) if is_clear and not is_used else clause
    advice = tr("Write the file into a volume that both containers mount.")
    clause = with_field(request.view, failure, field, "", "", advice)
    if not (served and is_clear):
        return clause
    return with_correction(clause, end_of_mounts(request, writer), {"name": served.name, "mountPath": directory})


def _unfinished(
    request: Unserved,
    writer: ContainerReport,
    own: list[Mounted],
    served: Mounted | None,
    shared: Mounted | None,
    file: str,
) -> Iterator[Clause]:
    view, pod = request.view, request.pod
    values = {"writer": writer.name, "file": request.shown_file(basename(file))}
    proof = f"container/{pod.key}/{writer.name}", trc("a proof", "its log")
    if writer.name in unknown_containers(pod.obj):
        text = tr(
            "Container {writer} should write {file}, but runs a stand-in for {image}, which writes no files",
            image=writer.spec["image"],
            **values,
        )
        yield assumes(text, pod.address, "spec.containers")
        return
    if error := _last_error(request, writer):
        text = tr("Container {writer} should write {file}, but logs “{line}”", line=error, **values)
        yield fails(text, *proof, message=error)
        mistake = _read_only(request, writer, own, shared, error) or _no_directory(
            request, writer, served, shared, file, error
        )
        others = exits.causes(view, pod, writer, request.records.get(writer.name), error)
        yield from [mistake] if mistake else islice(others, 1)
        return
    if writer.started_at and not writer.last_end:
        yield waits(tr("Container {writer} is running, but has not written {file}", **values), *proof)
        advice = tr("If the file does not appear, check to which path {writer} writes.", writer=writer.name)
    else:
        yield fails(tr("Container {writer} is not running, and has not written {file}", **values), *proof)
        advice = tr("Check to which path {writer} writes.", writer=writer.name)
    is_waiting = writer.waiting and not writer.last_end
    if not (is_waiting or writer.last_end.get("exitCode")):  # a container that fails has an explanation of its own
        command = holds(writer.command_sentence, pod.address, "command")
        yield with_field(view, command, pod.field_at(*writer.command_path), writer.command, "", advice)


def _read_only(
    request: Unserved, writer: ContainerReport, own: list[Mounted], shared: Mounted | None, error: str
) -> Clause | None:
    paths = mounted_files.FILE.findall(error)
    mount = covering(own, paths[-1]) if paths else shared
    if not (mount and mount.entry.get("readOnly") and "read-only" in error.lower()) or mount.is_projected:
        return None
    text = tr(
        "Container {writer} mounts the volume {volume} with readOnly: true", writer=writer.name, volume=mount.name
    )
    field, failure = request.pod.field_at(*mount.path, "readOnly"), fails(text, request.pod.address, "volumeMounts")
    advice = tr("Set readOnly to false in the container that writes.")
    return with_correction(with_field(request.view, failure, field, "true", "false", advice), field, False)


def _no_directory(
    request: Unserved, writer: ContainerReport, served: Mounted | None, shared: Mounted | None, file: str, error: str
) -> Clause | None:
    """The command writes to a directory at which its container does not have the volume."""
    tried = [
        each
        for each in mounted_files.FILE.findall(error)
        if basename(each) == basename(file) and each in _script(writer)
    ]
    if not (served and tried and NO_DIRECTORY.search(error)) or (shared and shared.covers(tried[-1])):
        return None
    if shared:
        text = tr(
            "Container {writer} mounts the volume {volume} at {path}",
            writer=writer.name,
            volume=shared.name,
            path=shared.at,
        )
    else:
        text = tr("Container {writer} does not mount the volume {volume}", writer=writer.name, volume=served.name)
    failure = fails(text, request.pod.address, "volumeMounts")
    return _with_directory(request, failure, writer, served, shared, file, tried[-1])


def _last_error(request: Unserved, writer: ContainerReport) -> str:
    view, record = request.view, request.records.get(writer.name)
    lines = last_lines(view.disk(node_of(request.pod.obj)), record, view.now, LINES_READ) if record else ()
    error = next((each.strip() for each in reversed(lines) if SCRIPT_ERROR.search(each)), "")
    return view.secrets.masked_output(request.pod.obj, error)[:LINE_MAX]
