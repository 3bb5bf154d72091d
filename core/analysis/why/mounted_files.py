"""Explains a container's exit by a file from a ConfigMap or Secret: its text, or the place where it is mounted."""

import re
from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath

from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.corrections import nginx_files
from core.analysis.why.corrections.command_lines import Meant
from core.analysis.why.corrections.commands import with_words
from core.analysis.why.corrections.fields import end_of
from core.analysis.why.corrections.nginx_files import Rewrite, top_blocks
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.nginx_paths import DEFAULT_SITE
from core.analysis.why.servers.settings import Origin, at_place, files_of, with_origin, word_pattern
from core.analysis.why.similarity import is_typo
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.linux.programs.servers.nginx.loading import PREFIX as NGINX
from core.linux.programs.servers.nginx.main import MAIN_FILE

FILE = re.compile(r"(?<![\w/:.])/[\w./-]*\w")
HTTPD, HTTPD_MAIN = "/usr/local/apache2/conf", "/usr/local/apache2/conf/httpd.conf"
RELATIVE_FILE = re.compile(r"(?<![\w/.-])(?:\./)?[\w-]+\.(?:sh|conf)\b")
MISSING = ("no such file", "nonexistent directory", "not found")
TEXT_MAX = 32 << 10  # characters of a file that are examined
SHARED_VOLUMES = {"emptyDir", "persistentVolumeClaim"}
COMES_FROM = marked("The file {path} comes from {name}")
MOUNT_AT = marked("Mount the file with mountPath: {path} and subPath: {name}.")
Files = Mapping[str, Origin]


def causes(view: View, pod: Subject, container: ContainerReport, log: str) -> Iterator[Clause]:
    """Yield the mistakes in a container's files and mounts that the quoted lines in `log` point to."""
    if not view.shows_commands:
        return
    files = {path: each for path, each in files_of(view, pod, container).items() if len(each.text or "") <= TEXT_MAX}
    if "[emerg]" in log:
        yield from _of_nginx(view, pod, container, files, log)
    for origin in files.values():
        if origin.text and (rewrite := _corrected_script(origin, container, log)):
            yield _with_text(view, pod, origin, rewrite)
    is_not_executable = "exec: " in log and "permission denied" in log  # as for a directory
    for path in dict.fromkeys((*FILE.findall(log), *RELATIVE_FILE.findall(log))):
        if "is a directory" in log.lower() or is_not_executable:
            yield from _directory_for_file(view, pod, container, files, path)
        elif any(each in log.lower() for each in MISSING) and path not in files:
            yield from _hidden(view, pod, container, files, path)
            yield from _elsewhere(view, pod, container, files, path)
            yield from _not_mounted(view, pod, container, path)


def _with_text(view: View, pod: Subject, origin: Origin, rewrite: Rewrite) -> Clause:
    source = holds(tr(COMES_FROM, path=origin.file, name=origin.field.name), pod.address, "volumeMounts")
    return with_correction(with_origin(view, source, origin, rewrite.advice), origin.field, rewrite.text)


def _of_nginx(view: View, pod: Subject, container: ContainerReport, files: Files, log: str) -> Iterator[Clause]:
    place = re.search(r" in (/\S+:\d+)", log)
    origin = at_place(view, pod, container, place[1]) if place else files.get(MAIN_FILE)
    if origin is None or not origin.text or origin.file not in files:
        return
    if rewrite := nginx_files.corrected(origin.text, log, origin.line):
        yield _with_text(view, pod, origin, rewrite)
    target = _nginx_place(origin)
    is_misplaced = target and (target == MAIN_FILE) != (origin.file == MAIN_FILE)
    if is_misplaced and "is not allowed here" in log and origin.file.startswith(NGINX):
        if target == MAIN_FILE:
            text = tr("{path} is a whole configuration, but nginx includes it in its own http block", path=origin.file)
        else:
            text = tr("{path} has a server block, but lacks the http block that a main file needs", path=origin.file)
        yield from _moved(view, pod, container, files, origin, target, text)


def _nginx_place(origin: Origin) -> str:
    """Return where nginx reads a file with these blocks, or nothing."""
    blocks = top_blocks(origin.text or "")
    return MAIN_FILE if "http" in blocks else DEFAULT_SITE if "server" in blocks and "events" not in blocks else ""


def _moved(
    view: View, pod: Subject, container: ContainerReport, files: Files, origin: Origin, target: str, text: str
) -> Iterator[Clause]:
    """Name the place for a file. Only a mount that has no other file is moved there."""
    for index, mount in _covering(container, origin.file):
        name = mount.get("subPath") or str(PurePosixPath(origin.file).relative_to(mount["mountPath"]))
        path = (*container.path, "volumeMounts", index)
        field, advice = pod.field_at(*path, "mountPath"), tr(MOUNT_AT, path=target, name=name)
        clause = with_field(view, fails(text, pod.address, "volumeMounts"), field, mount["mountPath"], target, advice)
        is_alone = list(_below(files, mount["mountPath"])) == [origin.file]
        is_free = target == origin.file or target not in files
        yield with_correction(clause, field, target, ((*path, "subPath"), name)) if is_alone and is_free else clause


def _hidden(view: View, pod: Subject, container: ContainerReport, files: Files, path: str) -> Iterator[Clause]:
    """A volume replaces the whole configuration directory of a web server."""
    for _, mount in _covering(container, path):
        directory = mount["mountPath"].rstrip("/")
        own = _below(files, directory)
        is_of_image = PurePosixPath(path).name in ("nginx.conf", "httpd.conf", "mime.types")
        if directory not in (NGINX, HTTPD) or not is_of_image:
            return
        text = tr(
            "The volume at {directory} hides the image's files there, including {path}", directory=directory, path=path
        )
        for origin in own.values():
            if target := _nginx_place(origin) if directory == NGINX else HTTPD_MAIN * origin.file.endswith(".conf"):
                yield from _moved(view, pod, container, files, origin, target, text)


def _directory_for_file(
    view: View, pod: Subject, container: ContainerReport, files: Files, path: str
) -> Iterator[Clause]:
    own = _below(files, path)
    alike = [each for each in own.values() if PurePosixPath(each.file).suffix == PurePosixPath(path).suffix]
    origin = own.get(f"{path}/{PurePosixPath(path).name}") or (alike[0] if len(alike) == 1 else None)
    for index, mount in _covering(container, path):
        if origin and mount["mountPath"] == path and not (mount.get("subPath") or mount.get("subPathExpr")):
            name, field = origin.file.removeprefix(f"{path}/"), pod.field_at(*container.path, "volumeMounts", index)
            text = tr("Without subPath, the mount makes {path} a directory", path=path)
            clause = fails(text, pod.address, "volumeMounts")
            clause = with_field(view, clause, field, path, name, tr(MOUNT_AT, path=path, name=name))
            yield with_correction(clause, field._replace(path=(*field.path, "subPath")), name)


def _elsewhere(view: View, pod: Subject, container: ContainerReport, files: Files, path: str) -> Iterator[Clause]:
    """The command names a file that is mounted in another directory, or with a near name."""
    wanted, pattern = PurePosixPath(path), re.compile(rf"(?<!/){word_pattern(path).pattern}(?!/)")
    found = [each for each in files if PurePosixPath(each).name == wanted.name or is_typo(path, each)]
    is_written = re.search(rf">\s*{re.escape(path)}", container.command)
    if len(found) != 1 or is_written or not any(map(pattern.search, container.words)):
        return
    text = tr("The command names {path}, but the file is mounted at {other}", path=path, other=found[0])
    meant = Meant(
        [pattern.sub(lambda _: found[0], word) for word in container.words],
        tr("Use the path {path} in the command.", path=found[0]),
    )
    field = pod.field_at(*container.command_path)
    clause = with_field(view, fails(text, pod.address, "command"), field, path, found[0], meant.advice)
    yield with_words(clause, pod, container, meant)


def _not_mounted(view: View, pod: Subject, container: ContainerReport, path: str) -> Iterator[Clause]:
    """Another container of the Pod has an emptyDir or a claim at that path."""
    shared = {each["name"] for each in pod.obj["spec"].get("volumes") or () if each.keys() & SHARED_VOLUMES}
    shared -= {each["name"] for each in container.spec.get("volumeMounts") or ()}
    mounts = [(other, mount) for other in reported(pod.obj) for _, mount in _covering(other, path)]
    if len({mount["name"] for _, mount in mounts}) != 1 or mounts[0][1]["name"] not in shared:
        return
    other, mount = mounts[0]
    values = {"name": mount["name"], "path": mount["mountPath"], "container": container.name}
    text = tr(
        "Container {other} mounts the volume {name} at {path}, but {container} does not", other=other.name, **values
    )
    advice = tr("Add the same mount to container {container}.", container=container.name)
    field = pod.field_at(*container.path, "volumeMounts")
    clause = with_field(view, fails(text, pod.address, "volumeMounts"), field, path, "", advice)
    entry = {key: value for key, value in mount.items() if key != "readOnly"}
    yield with_correction(clause, pod.field_at(*end_of(pod.obj, field.path)), entry)


def _corrected_script(origin: Origin, container: ContainerReport, log: str) -> Rewrite | None:
    text, path = origin.text or "", origin.file
    is_script = text.startswith("#!") or path.endswith(".sh")
    if is_script and "\r\n" in text and (path in log or path in container.words):
        advice = tr("The script has Windows line endings (CRLF). Convert them to LF.")
        return Rewrite(text.replace("\r\n", "\n"), advice)
    if f"exec {path}: no such file" in log and text.startswith(("#!/bin/bash\n", "#!/usr/bin/bash\n")):
        advice = tr("The first line of the script names a bash that the image lacks. Write #!/bin/sh there.")
        return Rewrite("#!/bin/sh\n" + text.partition("\n")[2], advice)
    has_no_interpreter = "#!" not in text and PurePosixPath(path).suffix in ("", ".sh")
    if f"{path}: exec format" in log and has_no_interpreter:
        return Rewrite(f"#!/bin/sh\n{text}", tr("The script names no interpreter. Add #!/bin/sh as its first line."))
    return None


def _covering(container: ContainerReport, path: str) -> list[tuple[int, Obj]]:
    """Return the innermost mount that contains a path, with its index, if there is one."""
    mounts = enumerate(container.spec.get("volumeMounts") or ())
    found = [each for each in mounts if PurePosixPath(path).is_relative_to(each[1]["mountPath"])]
    return sorted(found, key=lambda each: len(each[1]["mountPath"]))[-1:]


def _below(files: Files, directory: str) -> Files:
    return {path: each for path, each in files.items() if PurePosixPath(path).is_relative_to(directory)}
