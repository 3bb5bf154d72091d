"""Finds the container that should have written a missing file, and what became of that."""

import re
from collections.abc import Iterator
from posixpath import basename, dirname, relpath

from core.analysis.why import exits
from core.analysis.why.answer import Clause, fails, holds, waits
from core.analysis.why.containers import ContainerReport
from core.analysis.why.log_lines import ERROR, LINE_MAX, LINES_READ
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.servers.model import Unserved
from core.analysis.why.servers.mounts import with_new_mount
from core.analysis.why.servers.volumes import Mounted, covering, mounts_of
from core.kubernetes.runtime.logs import last_lines
from core.lib.kube.pods import node_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr, trc
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE

SCRIPT_ERROR = re.compile(rf"{ERROR.pattern}|read-only|failed|no internet|nonexistent|timed out|could not")
SYSTEM_DIRECTORIES = ("/", "/etc", "/usr", "/var", "/bin", "/root")


def names_file(container: ContainerReport, file: str) -> bool:
    """Return whether a container's command has the name of a file."""
    words = " ".join([*(container.spec.get("command") or ()), *(container.spec.get("args") or ())])
    return (
        re.search(
            rf"(?:>|-[oO] |tee |touch |cp \S+ |mv \S+ )[^;&|\n]*?(?<![\w.-]){re.escape(basename(file))}(?![\w.-])",
            words,
        )
        is not None
    )


def causes(
    request: Unserved, mounts: list[Mounted], file: str, root: str, *, needs_name: bool
) -> Iterator[list[Clause]]:
    """Yield an explanation for each other container that was meant to write a file.

    With `needs_name`, that is one whose command names the file. Otherwise, sharing the volume is enough.
    """
    served = covering(mounts, file)
    others = [each for each in request.containers if each.name != request.name]
    for writer in sorted(others, key=lambda each: not names_file(each, file)):
        own = list(mounts_of(request, writer))
        shared = next((each for each in own if served and each.name == served.name and not each.is_projected), None)
        is_named = names_file(writer, file)
        if is_named or not needs_name:
            yield from ([each] for each in _in_other_volume(request, mounts, own, file, root))
        if is_named:
            yield from ([each] for each in _outside_volumes(request, writer, served, shared, file))
        if is_named or (shared and not needs_name):
            yield list(_unfinished(request, writer, own, shared, file))


def _in_other_volume(
    request: Unserved, mounts: list[Mounted], own: list[Mounted], file: str, root: str
) -> Iterator[Clause]:
    name, served = relpath(file, root), covering(mounts, file)
    for mount in (each for each in own if not each.is_projected and f"{each.at}/{name}" in (each.files or ())):
        values = {"writer": mount.container.name, "volume": mount.name, "name": request.name}
        if served and served.name == mount.name:
            text = tr("Container {writer} wrote that file, but it mounts another part of the volume {volume}", **values)
            field = request.pod.field_at(*served.path, "subPath")
            failure, advice = (
                fails(text, request.pod.address, "volumeMounts"),
                tr("Use the same subPath in both containers."),
            )
            clause = with_field(request.view, failure, field, served.entry.get("subPath", ""), "", advice)
            yield with_correction(clause, field, mount.entry.get("subPath")) if served.at == root else clause
        else:
            text = tr(
                "Container {writer} wrote that file to the volume {volume}, which {name} does not mount there", **values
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
        shown, directory = request.shown_file(path), dirname(path)
        text = tr(
            "Container {writer} wrote {path} to its own file system, which no other container sees",
            writer=writer.name,
            path=shown,
        )
        failure = fails(text, request.pod.address, "volumeMounts")
        if shared:
            advice = tr(
                "Make {writer} write to {path}, where it mounts the volume {volume}, or mount that volume where it writes.",
                writer=writer.name,
                path=shared.at,
                volume=shared.name,
            )
            field, value = request.pod.field_at(*shared.path, "mountPath"), directory
            is_clear = shared.at not in writer.command and shown == path
        else:
            advice = tr(
                "Mount the same volume in both containers: where one writes the file, and where the other reads it."
            )
            field, is_clear = request.pod.field_at(*writer.path, "volumeMounts"), False
        clause = with_field(request.view, failure, field, shared.at if shared else "", "", advice)
        is_clear &= directory not in SYSTEM_DIRECTORIES and served is not None and served.at == dirname(file)
        yield with_correction(clause, field, value) if is_clear else clause


def _unfinished(
    request: Unserved, writer: ContainerReport, own: list[Mounted], shared: Mounted | None, file: str
) -> Iterator[Clause]:
    view, pod, error = request.view, request.pod, _last_error(request, writer)
    proof = f"container/{pod.key}/{writer.name}", trc("a proof", "its log")
    command, field = writer.command_sentence, pod.field_at(*writer.command_path)
    if writer.name in unknown_containers(pod.obj):
        text = tr(
            "Container {writer} shares this volume, but runs a stand-in for {image}, which writes no files",
            writer=writer.name,
            image=writer.spec["image"],
        )
        yield holds(text, pod.address, "spec.containers")
        return
    if error:
        text = tr("Container {writer} should write it, but logs “{line}”", writer=writer.name, line=error)
        yield fails(text, *proof, message=error)
    mount = covering(own, next(reversed(exits.FILE.findall(error)), "/")) or shared
    if mount and mount.entry.get("readOnly") and "read-only" in error.lower() and not mount.is_projected:
        text = tr(
            "Container {writer} mounts the volume {volume} with readOnly: true", writer=writer.name, volume=mount.name
        )
        field = pod.field_at(*mount.path, "readOnly")
        advice = tr("Set readOnly to false in the container that writes.")
        yield with_correction(
            with_field(view, fails(text, pod.address, "volumeMounts"), field, "true", "false", advice), field, False
        )
    elif (
        error
        and shared
        and re.search("(?i)nonexistent directory|no such file", error)
        and shared.at not in writer.command
    ):
        yield _wrong_directory(request, writer, shared, error, file)
    elif error:
        yield from exits.causes(view, pod, writer, request.records.get(writer.name), error)
    elif writer.started_at and not writer.last_end:
        text = tr("Container {writer} is running, but has not written that file", writer=writer.name)
        advice = tr("If the file does not appear, check to which path {writer} writes.", writer=writer.name)
        yield waits(text, *proof)
        yield with_field(view, holds(command, pod.address, "command"), field, writer.command, "", advice)
    else:
        text = tr("Container {writer} is not running, and has not written that file", writer=writer.name)
        yield fails(text, *proof)
        if writer.last_end.get("exitCode") == 0:  # a container that fails has an explanation of its own
            advice = tr("Check to which path {writer} writes.", writer=writer.name)
            yield with_field(view, holds(command, pod.address, "command"), field, writer.command, "", advice)


def _wrong_directory(request: Unserved, writer: ContainerReport, shared: Mounted, error: str, file: str) -> Clause:
    text = tr(
        "Container {writer} mounts the volume {volume} at {path}",
        writer=writer.name,
        volume=shared.name,
        path=shared.at,
    )
    field = request.pod.field_at(*shared.path, "mountPath")
    advice = tr("Use the same directory in the command and in mountPath.")
    clause = with_field(request.view, fails(text, request.pod.address, "volumeMounts"), field, shared.at, "", advice)
    tried = [dirname(each) for each in exits.FILE.findall(error) if basename(each) == basename(file)]
    is_clear = len(tried) == 1 and tried[0] not in SYSTEM_DIRECTORIES and tried[0] in writer.command
    return with_correction(clause, field, tried[0]) if is_clear else clause


def _last_error(request: Unserved, writer: ContainerReport) -> str:
    view, record = request.view, request.records.get(writer.name)
    lines = last_lines(view.disk(node_of(request.pod.obj)), record, view.now, LINES_READ) if record else ()
    error = next((each.strip() for each in reversed(lines) if SCRIPT_ERROR.search(each)), "")
    return view.secrets.masked_output(request.pod.obj, error)[:LINE_MAX]
