"""Finds the setting behind a container's own exit: its user, file system, configuration or command."""

import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import PurePosixPath
from stat import S_IROTH

from core.analysis.references.configuration import ANY_KEY
from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field, Kind, State
from core.analysis.references.table import references_of
from core.analysis.why import mounted_files, refused_starts, service_links
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.commands import meant_after_error, meant_after_success, with_words
from core.analysis.why.corrections.containers import (
    with_executable_mode,
    with_mebibytes,
    with_scratch_volume,
    with_variable_name,
)
from core.analysis.why.formatting import quoted, short_list
from core.analysis.why.log_lines import LOOKUP_ERROR
from core.analysis.why.mismatches import (
    CORRECT_COMMAND,
    broken_references,
    reference_clause,
    with_correction,
    with_field,
)
from core.analysis.why.mounted_files import COMES_FROM, FILE
from core.analysis.why.prepared_variables import with_prepared_value
from core.analysis.why.servers.settings import files_of
from core.analysis.why.shared_sentences import FILE_OWNER, SET_VARIABLE
from core.analysis.why.subjects import Subject
from core.analysis.why.taken_ports import taken_port
from core.analysis.why.variables import environment_of, misnamed_clause, misnamed_variables
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.cgroups import is_too_small_to_start
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import observe
from core.kubernetes.runtime.volume_mounts import DISK
from core.lib.kube.pods import node_of
from core.lib.kube.quantities import parse
from core.lib.kube.secret_uses import secret_names
from core.lib.language import marked, tr
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import Inode

MAKE_EXECUTABLE = marked("Make the file executable, for example with the volume's defaultMode, or run it with sh.")
PREFIX = 7  # characters that identify a message, in which later words can be masked
CALL_ERROR = re.compile(LOOKUP_ERROR + "|connect|timed out|forbidden|unauthorized|HTTP/|access denied|authentication")


def causes(
    view: View, pod: Subject, container: ContainerReport, record: Container | None, log: str
) -> Iterator[Clause]:
    """Yield the settings that can explain the quoted lines in `log`, the most specific first."""
    if log and view.secret_filter and secret_names(pod.obj):  # the hidden lines can name any cause
        return
    if record:
        yield from taken_port(view, pod, container, record)
        yield from refused_starts.causes(view, pod, container, record, log)
    paths = FILE.findall(log)
    if record and paths and "read-only file system" in log.lower():
        yield from _read_only(view, pod, container, record, paths[-1], log)
    if record and re.search("(?i)permission denied|not permitted", log):
        yield from _denied(view, pod, container, record, paths[-1] if paths else "")
    if "a string of the shell can hold" in log:
        text = tr("The simulator stopped the script. On a real cluster, its data could grow up to the memory limit")
        field, advice = pod.field_at(*container.command_path), tr("Make the script keep less data in memory.")
        yield with_field(view, fails(text, pod.address, "command"), field, container.command, log, advice)
    if re.search("/serviceaccount/|Unauthorized|401", log):
        yield from (reference_clause(view, each) for each in broken_references(view, pod.source, Kind.SERVICE_ACCOUNT))
    yield from mounted_files.causes(view, pod, container, log)
    yield from service_links.causes_of_exit(view, pod, container, log)
    if meant := meant_after_error(view, pod, container, container_image(record.config) if record else None, log):
        yield with_words(_command(view, pod, container, log), pod, container, meant)
    if CALL_ERROR.search(log):  # the cause can be at the other end
        return
    for reference in references_of(view, Kind.MOUNT, sources=[pod.source], reads_nodes=False) if paths else ():
        if (path := reference.source.value) in paths and reference.found and not reference.is_problem:
            key = reference.found[0]._replace(value="")
            text = tr(COMES_FROM, path=path, name=key.name)
            origin = holds(text, pod.address, "volumeMounts", cited=[key.address])
            yield with_field(view, origin, key, path, log, tr("Correct the file, and then restart the Pods."))
    for name in _required_variables(record, log) if record else ():
        for reference in references_of(view, Kind.VARIABLE, sources=[pod.source], reads_nodes=False):
            is_own = reference.source.path[:3] == container.path and reference.source.value in (name, ANY_KEY)
            if is_own and reference.state == State.BROKEN:  # it is optional, so the container has started without it
                yield reference_clause(view, reference)
        unset = fails(tr("The variable {name} is not set", name=name), pod.address, "env")
        defined = short_list(sorted(record.config.env)) if record else ""
        advice = tr(SET_VARIABLE, name=name)
        unset = with_field(view, unset, pod.field_at(*container.path, "env"), name, defined, advice)
        yield _with_near_name(view, unset, pod, container, record, name) if record else unset
    if container.command:
        yield _command(view, pod, container, log)


def _command(view: View, pod: Subject, container: ContainerReport, log: str) -> Clause:
    text = container.command_sentence
    if "no such file" in log.lower() and (mounts := _mount_paths(container)):
        text = tr("{sentence}, and has volumes at {paths}", sentence=text, paths=short_list(mounts))
    found = tr("exit code {code}", code=container.last_end.get("exitCode"))
    field, advice = pod.field_at(*container.command_path), tr(CORRECT_COMMAND)
    if container.last_end.get("exitCode") == NOT_SIMULATED and "is not simulated" in log:
        advice = tr("The command may work on a real cluster. To run it here, leave out what is not simulated.")
    return with_field(view, holds(text, pod.address, "command"), field, container.command, found, advice)


def completed(view: View, pod: Subject, container: ContainerReport, record: Container | None) -> Clause:
    """Explain why a container is restarted although it has succeeded."""
    text = tr("{sentence}, which ends, but restartPolicy is Always", sentence=container.command_sentence)
    advice = tr("Run a command that stays in the foreground, or use a Job for work that ends.")
    values = tr("a process that keeps running"), tr("exit code {code}", code=0)
    ends = with_field(view, fails(text, pod.address, "command"), pod.field_at(*container.command_path), *values, advice)
    meant = meant_after_success(view, pod, container, container_image(record.config) if record else None)
    return with_words(ends, pod, container, meant) if meant else ends


def with_small_limit(view: View, pod: Subject, container: ContainerReport, failure: Clause) -> Clause:
    """Add a container's memory limit to a failed start, if no container can start with so little."""
    limit = ((container.spec.get("resources") or {}).get("limits") or {}).get("memory")
    if not limit or not is_too_small_to_start(int(parse(limit)) or 1):
        return failure
    failure = failure._replace(text=f"{failure.text} {tr('Its memory limit is only {limit}.', limit=limit)}")
    advice = tr("Raise the memory limit, and check its unit: Mi is mebibytes, but m is thousandths of a byte.")
    field = pod.field_at(*container.path, "resources", "limits", "memory")
    return with_mebibytes(with_field(view, failure, field, limit, "", advice), pod, container)


def security_field(pod: Subject, container: ContainerReport, name: str) -> Field:
    """Return a field of the security context that is in effect: the container's, unless only the Pod sets it."""
    own, shared = (name in (each.get("securityContext") or ()) for each in (container.spec, pod.obj["spec"]))
    return pod.field_at(*(("spec",) if shared and not own else container.path), "securityContext", name)


def _mount_paths(container: ContainerReport) -> list[str]:
    mounts = container.spec.get("volumeMounts") or ()
    return [each["mountPath"] for each in mounts if not each["name"].startswith("kube-api-access-")]


def _with_near_name(
    view: View, unset: Clause, pod: Subject, container: ContainerReport, record: Container, name: str
) -> Clause:
    environment = environment_of(view, PodSource(pod.field_at(), pod.obj), container.path, container.spec)
    for variable, meant in misnamed_variables(environment, container_image(record.config).application):
        if meant.partition("_")[2] == name.partition("_")[2]:
            near = misnamed_clause(view, environment, variable, meant)
            return unset._replace(text=f"{unset.text} {near.text}", mismatch=near.mismatch)
    renamed = with_variable_name(unset, pod, container, name)
    return renamed if renamed != unset else with_prepared_value(view, unset, environment, name)


def _required_variables(record: Container, log: str) -> list[str]:
    """Return the unset variables that the image's entrypoint needs, or that the log asks for."""
    application = container_image(record.config).application
    needed = application.get("needs_env")
    if (
        needed
        and log[:PREFIX] == application["needs_env_message"][:PREFIX]
        and not any(map(record.config.env.get, needed))
    ):
        return [needed[0]]
    is_missing = re.search("(?i)not set|unset|missing|required|specif|undefined|empty|must be set", log)
    names = re.findall(r"\b[A-Z][A-Z0-9]*_[A-Z0-9_]*[A-Z0-9]\b", log) if is_missing else []
    return [name for name in names if not record.config.env.get(name)]


def _read_only(
    view: View, pod: Subject, container: ContainerReport, record: Container, path: str, log: str
) -> Iterator[Clause]:
    mounts = enumerate(container.spec.get("volumeMounts") or ())
    covering = [(each["mountPath"], i) for i, each in mounts if PurePosixPath(path).is_relative_to(each["mountPath"])]
    if covering and "chmod: " in log and path in files_of(view, pod, container):
        field = pod.field_at(*container.command_path)
        text = tr("{path} is in a read-only volume", path=path)
        advice = tr("Remove chmod, and set the volume's defaultMode to 0755. ConfigMaps and Secrets are read-only.")
    elif covering:
        field = pod.field_at(*container.path, "volumeMounts", max(covering)[1])
        text = tr("{path} is in a read-only volume", path=path)
        advice = tr("Write to another path, or mount a writable volume. ConfigMaps and Secrets are always read-only.")
    elif record.config.read_only:
        field = security_field(pod, container, "readOnlyRootFilesystem")
        text = tr("{path} is in the container's root file system, which is read-only", path=path)
        advice = tr("Mount an emptyDir volume at each directory to which the program writes.")
    else:
        return
    failure = with_field(view, fails(text, pod.address, "securityContext"), field, path, tr("read-only"), advice)
    yield failure if covering else with_scratch_volume(failure, pod, container, path)


def _denied(view: View, pod: Subject, container: ContainerReport, record: Container, path: str) -> Iterator[Clause]:
    if (user := record.config.user) is None:
        return
    shown = pod.address, "securityContext"
    if not user.uid and user.lacks:
        capabilities = (container.spec.get("securityContext") or {}).get("capabilities") or {}
        dropped = short_list(capabilities.get("drop") or ())
        clause = fails(tr("The container drops these capabilities: {names}", names=quoted(dropped)), *shown)
        advice = tr("Add the capabilities that the program needs, or use an image that needs none.")
        yield with_field(view, clause, security_field(pod, container, "capabilities"), f"drop: {dropped}", "", advice)
    elif path and (found := _nearest_file(view, pod, record, path)):
        path, inode = found
        mode = f"{inode.mode & 0o7777:04o}"
        owner = tr(FILE_OWNER, path=path, uid=inode.uid, mode=mode)
        clause = fails(tr("The container runs as user {uid}; {owner}", uid=user.uid, owner=owner), *shown)
        mounts = (each for each in record.config.volume_mounts if PurePosixPath(path).is_relative_to(each.path))
        mount = max(mounts, key=lambda each: len(each.path), default=None)
        has_group = "fsGroup" in (pod.obj["spec"].get("securityContext") or ())
        if container.last_end.get("exitCode") == 126:
            clause = with_field(view, clause, pod.field_at(*container.command_path), path, owner, tr(MAKE_EXECUTABLE))
            yield with_executable_mode(clause, pod, container)
        elif user.uid and mount and mount.kind == DISK and mount.group is None:
            group, field = str(user.gid or user.uid), pod.field_at("spec", "securityContext", "fsGroup")
            advice = tr("Set fsGroup to {group}, so that this user can write to the volume.", group=group)
            yield with_correction(with_field(view, clause, field, group, owner, advice), field, int(group))
        elif user.uid and path in files_of(view, pod, container) and not has_group and not inode.mode & S_IROTH:
            group, field = str(user.gid or user.uid), pod.field_at("spec", "securityContext", "fsGroup")
            advice = tr("Set fsGroup to {group}, so that this user can read the volume's files.", group=group)
            yield with_correction(with_field(view, clause, field, group, owner, advice), field, int(group))
        elif user.uid:
            advice = tr(
                "Run as the owner, or mount a volume there that this user can use: an emptyDir, or one with fsGroup."
            )
            if "/library/nginx" in container_image(record.config).name and mount is None:
                advice = tr("This image expects to start as root. Use nginxinc/nginx-unprivileged, and its port 8080.")
            yield with_field(view, clause, security_field(pod, container, "runAsUser"), str(user.uid), owner, advice)


def _nearest_file(view: View, pod: Subject, record: Container, path: str) -> tuple[str, Inode] | None:
    """Return the file at a path in a container, or the nearest directory above it that exists."""
    disk = view.disk(node_of(pod.obj))
    tasks, copy = observe(disk, view.volumes(disk), record.pod, view.now)
    if (copied := copy.containers.get(record.id)) and copied.task:
        files = FileSystem(tasks.task_of(copy, copied).overlay)
        for each in (path, *map(str, PurePosixPath(path).parents)):
            with suppress(SystemCallError):
                return each, files.find(each)[1]
    return None
