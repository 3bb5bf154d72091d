"""A server cannot find or read a file: reports what its directory holds, and which volume or container is behind that."""

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePosixPath
from posixpath import basename, dirname, join
from urllib.parse import unquote

from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.servers import mounts, nginx, settings, writers
from core.analysis.why.servers.model import INDEX, Finding, Unserved
from core.analysis.why.servers.volumes import Mounted, covering, has_secret, mounts_of, source_text
from core.analysis.why.shared_sentences import FILE_OWNER
from core.kubernetes.runtime.tasks import observe
from core.lib.kube.pods import node_of
from core.lib.kube.server_reasons import ReasonKind
from core.lib.language import marked, tr
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE, READ, FileSystem
from core.linux.kernel.inodes import DIRECTORY, FILE, Inode

NAMES_MAX = 5
READABLE = 0o644
MISSING = {
    ReasonKind.NO_FILE: marked("Container {name} looks for the file {file}, which does not exist"),
    ReasonKind.NO_INDEX: marked("To serve a directory, container {name} needs the file {file}, which does not exist"),
    ReasonKind.REDIRECT_LOOP: marked("Container {name} keeps falling back on the file {file}, which does not exist"),
}


def missing(request: Unserved) -> Finding:
    """Blame the request only if the server has its pages, and nothing was meant to provide this one."""
    kind, file, root = request.reason[:3]
    first = fails(tr(MISSING[ReasonKind(kind)], name=request.name, file=request.shown_file(file)), *request.proof)
    files, own = _file_system(request), list(mounts_of(request, request.container))
    if files and (inode := _inode(files, file)) and inode.kind == FILE:
        text = tr(
            "The file {file} was missing, but container {name} has it now",
            name=request.name,
            file=request.shown_file(file),
        )
        return Finding((holds(text, *request.proof),))
    if cause := _cause(request, own, file, root, needs_name=True):
        return Finding((first, *cause))
    index, names = join(root, INDEX), _names_in(files, root)
    is_page = kind != ReasonKind.NO_FILE or file == index or not _is_requested(request, file)
    if files is None:
        return Finding((first,), blames_request=not is_page)
    contents = _contents(request, files, own, file)
    if names and not is_page:
        pages = ("/" if each == INDEX else f"/{each}" for each in names)
        return Finding((first, contents), blames_request=True, paths=(*nginx.location_paths(request), *pages))
    wanted = file if is_page else index
    cause = _cause(request, own, wanted, root, needs_name=False)
    if not is_page:
        no_index = fails(tr("It also lacks {file}", file=request.shown_file(index)), *request.proof)
        return Finding((first, contents, no_index, *cause), blames_request=True, paths=("/",) if cause else ())
    return Finding((first, contents, *cause) if cause else (first, _provide(request, own, wanted, contents)))


def _is_requested(request: Unserved, file: str) -> bool:
    """Return whether the request names the file. The configuration can name others, such as one with passwords."""
    return not request.path or basename(file) in (INDEX, PurePosixPath(unquote(request.path)).name)


def _cause(request: Unserved, own: list[Mounted], file: str, root: str, *, needs_name: bool) -> list[Clause]:
    clause = nginx.unused_configuration(request) or next(mounts.causes(request, own, file, root), None)
    return [clause] if clause else next(writers.causes(request, own, file, root, needs_name=needs_name), [])


def _file_system(request: Unserved, uid: int = 0, gid: int = 0) -> FileSystem | None:
    if request.record is None:
        return None
    view = request.view
    disk = view.disk(node_of(request.pod.obj))
    tasks, copy = observe(disk, view.volumes(disk), request.record.pod, view.now)
    if (copied := copy.containers.get(request.record.id)) is None or copied.task is None:
        return None
    task = tasks.task_of(copy, copied)
    return FileSystem(task.overlay, uid=uid, gid=gid, groups=task.spec.groups if uid == task.spec.uid else ())


def _inode(files: FileSystem, path: str) -> Inode | None:
    with suppress(SystemCallError):
        return files.find(from_text(path))[1]
    return None


def _names_in(files: FileSystem | None, directory: str) -> list[str]:
    with suppress(SystemCallError):
        names = files.listdir(from_text(directory)) if files else ()
        return [to_text(each) for each in names if not each.startswith(".") and each != "lost+found"]
    return []


def _contents(request: Unserved, files: FileSystem, own: list[Mounted], file: str) -> Clause:
    """Describe the nearest directory that exists, but none above the document root."""
    root, parents = request.reason.detail, map(str, PurePosixPath(file).parents)
    directory = next((each for each in parents if each == root or _inode(files, each)), "/")
    names, mount = _names_in(files, directory), covering(own, directory)
    if not (mount and mount.is_projected):  # the keys of a Secret are not secret
        names[:NAMES_MAX] = [each if each == INDEX else request.shown(each) for each in names[:NAMES_MAX]]
    values = {"directory": request.shown_file(directory), "files": short_list(names, NAMES_MAX)}
    if _inode(files, directory) is None:
        text = tr("The directory {directory} does not exist", **values)
    else:
        text = (
            tr("The directory {directory} has {files}", **values)
            if names
            else tr("The directory {directory} is empty", **values)
        )
    if mount is None:
        return holds(f"{text}. {tr('No volume is mounted there')}", request.pod.address, "volumeMounts")
    source = source_text(mount.volume)
    if "hostPath" in mount.volume:
        source = tr("{source} on the node {node}", source=source, node=node_of(request.pod.obj))
    origin = tr(
        "The volume {name} ({source}) is mounted at {path}",
        name=mount.name,
        source=source,
        path=mount.at,
    )
    volume = request.pod.field_at("spec", "volumes", request.pod.obj["spec"]["volumes"].index(mount.volume))
    return holds(
        f"{text}. {origin}", request.pod.address, "volumeMounts", fields=[request.pod.field_at(*mount.path), volume]
    )


def _provide(request: Unserved, own: list[Mounted], file: str, contents: Clause) -> Clause:
    """Nothing in the Pod was meant to create the file."""
    view, name, mount = request.view, request.shown_file(basename(file)), covering(own, file)
    origin = settings.at_place(view, request.pod, request.container, request.reason.place)
    if mount is None and origin:
        text = tr("The path comes from {origin}.", origin=origin.label)
        advice = tr("Correct that path, or mount a volume that has {file} there.", file=name)
        return settings.with_origin(view, contents._replace(text=f"{contents.text} {text}"), origin, advice)
    if mount is None:
        field = request.pod.field_at(*request.container.path, "volumeMounts")
        advice = tr(
            "Mount a volume that has {file} at {path}, or make the server read from another directory.",
            file=name,
            path=request.shown_file(dirname(file)),
        )
    elif mount.is_projected:
        field = request.pod.field_at(*mount.path)
        advice = tr(
            "Add the key {file} to the {source}, or give an existing key that name.",
            file=name,
            source=source_text(mount.volume),
        )
    else:
        field = request.pod.field_at(*mount.path)
        advice = tr(
            "Write {file} into the volume, for example with an init container, or mount it where it hides no files.",
            file=name,
        )
    return with_field(view, contents, field, name, "", advice)


def unreadable(request: Unserved) -> Finding:
    """Name the file or the directory whose mode keeps the server's user out."""
    file, (uid, _, gid) = request.reason.about, request.reason.detail.partition(":")
    text = tr(
        "Container {name} may not read {file} as user {uid}", name=request.name, file=request.shown_file(file), uid=uid
    )
    return Finding((fails(text, *request.proof), *_denied(request, file, int(uid), int(gid))))


def _denied(request: Unserved, file: str, uid: int, gid: int) -> Iterator[Clause]:
    files = _file_system(request, uid, gid)
    for path in [*map(str, reversed(PurePosixPath(file).parents)), file] if files else ():
        inode = _inode(files, path) if files else None
        if files and inode and not files.allows(inode, EXECUTE if inode.kind == DIRECTORY else READ):
            mode = f"{inode.mode & 0o7777:04o}"
            text = tr(
                FILE_OWNER,
                path=request.shown_file(path),
                uid=inode.uid,
                mode=mode,
            )
            yield _with_mode(request, fails(text, request.pod.address, "volumeMounts"), path, mode)
            return


def _with_mode(request: Unserved, clause: Clause, path: str, mode: str) -> Clause:
    view, pod, mount = request.view, request.pod, covering(list(mounts_of(request, request.container)), path)
    kinds = mount.volume.keys() & {"configMap", "secret", "projected", "downwardAPI"} if mount else ()
    if not (mount and kinds):
        advice = tr("Let the container that creates the file make it readable for all users, for example with chmod.")
        writer = next((each for each in request.containers if re.search("chmod|umask", each.command)), None)
        field = pod.field_at(*(writer.command_path if writer else mount.path if mount else request.container.path))
        return with_field(view, clause, field, mode, "", advice)
    (kind,) = kinds
    source = "spec", "volumes", pod.obj["spec"]["volumes"].index(mount.volume), kind
    items = enumerate(mount.volume[kind].get("items") or ())
    own = next(
        (("items", i, "mode") for i, each in items if "mode" in each and path.endswith(f"/{each['path']}")), None
    )
    field = pod.field_at(*source, *(own or ["defaultMode"]))
    if has_secret(mount.volume):  # its mode may be private on purpose
        advice = tr("Set the Pod's fsGroup to the group of the server's user, or set the mode to 0644.")
        return with_field(view, clause, field, mode, "", advice)
    advice = tr("Set the mode to 0644, which is 420 in decimal, so that the server's user can read the file.")
    return with_correction(with_field(view, clause, field, mode, "0644", advice), field, READABLE)
