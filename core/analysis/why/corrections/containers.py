"""Corrects a container's mounts, variables, memory limit and pull policy, or makes it a sidecar."""

import re
from contextlib import suppress
from pathlib import PurePosixPath

from core.analysis.references.model import Path
from core.analysis.references.names import FIELDS
from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.fields import end_of, value_at
from core.analysis.why.mismatches import editable_field, with_advice, with_correction
from core.analysis.why.similarity import is_same_setting
from core.analysis.why.subjects import Subject
from core.analysis.why.unknown_image import listeners_of
from core.analysis.why.view import View
from core.kubernetes.runtime.images import PullError, pull
from core.lib.kube.objects import controller_of
from core.lib.language import tr

SCRATCH_DIRECTORY = re.compile(r"(/tmp|/run|/var/run|/var/tmp|/var/(?:cache|log)/[\w-]+)/")
"""Where an empty volume hides no file that the program needs, and keeps no data that must last."""
EXECUTABLE = 0o755
TASK_NAME = re.compile(r"init|wait|check|migrat|setup|seed|copy|prepare|create|restore")  # of an init container


def with_sub_path(view: View, clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Mount one file of a ConfigMap or Secret where the whole volume cannot replace a file of the image."""
    for index, mount in enumerate(container.spec.get("volumeMounts") or ()):
        if f'"{mount["mountPath"]}"' not in clause.message or mount.get("subPath") or mount.get("subPathExpr"):
            continue
        files, target = _files_in(view, pod, mount["name"]), PurePosixPath(mount["mountPath"])
        alike = [name for name in files if PurePosixPath(name).suffix == target.suffix]
        names = [target.name] if target.name in files else alike
        if len(names) == 1:
            field = pod.field_at(*container.path, "volumeMounts", index, "subPath")
            advice = tr("To replace only this file, set the mount's subPath to {name}.", name=names[0])
            return with_advice(with_correction(clause, field, names[0]), advice)
    return clause


def with_executable_mode(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Make the files of the ConfigMap or Secret executable from which a container runs its command."""
    words = " ".join([*(container.spec.get("command") or ()), *(container.spec.get("args") or ())]).split()
    mounts = container.spec.get("volumeMounts") or ()
    names = {each["name"] for each in mounts for word in words if PurePosixPath(word).is_relative_to(each["mountPath"])}
    sources = [path for name in names if (path := _source_of(pod, name))]
    if len(sources) != 1 or value_at(pod.obj, (*sources[0], "defaultMode")) != 0o644:  # any other mode was chosen
        return clause
    return with_correction(clause, pod.field_at(*sources[0], "defaultMode"), EXECUTABLE)


def with_scratch_volume(clause: Clause, pod: Subject, container: ContainerReport, path: str) -> Clause:
    """Mount an emptyDir for a temporary file. The root file system stays read-only."""
    if not (directory := SCRATCH_DIRECTORY.match(path)):
        return clause
    name = directory[1].strip("/").replace("/", "-").replace("_", "-").lower()
    mount = end_of(pod.obj, (*container.path, "volumeMounts")), {"name": name, "mountPath": directory[1]}
    if any(each["name"] == name for each in pod.obj["spec"].get("volumes") or ()):
        return clause
    volume = pod.field_at(*end_of(pod.obj, ("spec", "volumes")))
    return with_correction(clause, volume, {"name": name, "emptyDir": {}}, mount)


def with_variable_name(clause: Clause, pod: Subject, container: ContainerReport, name: str) -> Clause:
    """Rename the variable that was meant as the missing one."""
    variables = enumerate(container.spec.get("env") or ())
    meant = [(index, each["name"]) for index, each in variables if is_same_setting(each["name"], name)]
    if len(meant) != 1:
        return clause
    ((index, written),) = meant
    clause = with_correction(clause, pod.field_at(*container.path, "env", index, "name"), name)
    return with_advice(clause, tr("Rename the variable {written} to {name}.", written=written, name=name))


def with_mebibytes(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Read an amount of memory such as `300m` or `300` as mebibytes."""
    values = []
    for group in ("limits", "requests"):
        path = (*container.path, "resources", group, "memory")
        if amount := re.fullmatch(r"(\d{2,4})m?", value_at(pod.obj, path) or ""):
            values.append((path, f"{amount[1]}Mi"))
    if not values or "limits" not in values[0][0]:
        return clause
    (path, limit), *request = values
    return with_correction(clause, pod.field_at(*path), limit, *request)


def with_pull_policy(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Let the kubelet pull a public image. The user's own image has to be loaded onto the node instead."""
    with suppress(PullError):
        if pull(container.spec["image"]).known:
            return with_correction(clause, pod.field_at(*container.path, "imagePullPolicy"), "IfNotPresent")
    return clause


def with_sidecar(view: View, clause: Clause, pod: Subject, running: list[str]) -> Clause:
    """Make a sidecar of the server that keeps a Job from completing. Another program may only need more time."""
    if len(running) > 1 or (controller_of(pod.obj) or {}).get("kind") != "Job" or not listeners_of(view, pod.obj):
        return clause
    spec = editable_field(view, pod.field_at("spec"))
    workload = view.objects.get(*spec.address)
    for index, container in enumerate(value_at(workload, (*spec.path, "containers")) or ()):
        if container["name"] == running[0]:
            field = spec._replace(path=end_of(workload, (*spec.path, "initContainers")))
            removal = (*spec.path, "containers", index), None
            return with_correction(clause, field, container | {"restartPolicy": "Always"}, removal)
    return clause


def as_sidecar(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Let the Pod start beside an init container that is a server. A command or a name can imply that it must end."""
    if container.spec.get("command") or TASK_NAME.search(container.name):
        return clause
    clause = with_correction(clause, pod.field_at(*container.path, "restartPolicy"), "Always")
    return with_advice(clause, tr("This init container is a server. To make it a sidecar, set restartPolicy: Always."))


def with_numeric_user(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Name the image's own user by its number, so that the kubelet can tell that it is not root."""
    with suppress(PullError):
        image = pull(container.spec["image"])
        accounts = (each.split(":") for each in image.application.get("users", ()))
        for name, uid, *_ in accounts:
            if f"user ({name})" in clause.message and int(uid):
                field = pod.field_at(*container.path, "securityContext", "runAsUser")
                advice = tr("Set runAsUser to {uid}, the number of the image's user {name}.", uid=uid, name=name)
                return with_advice(with_correction(clause, field, int(uid)), advice)
    return clause


def _source_of(pod: Subject, volume: str) -> Path:
    """Return the path of a volume's `configMap` or `secret`, or an empty one for other types."""
    volumes = enumerate(pod.obj["spec"].get("volumes") or ())
    paths = (
        ("spec", "volumes", i, key) for i, each in volumes if each["name"] == volume for key in each.keys() & FIELDS
    )
    return next(paths, ())


def _files_in(view: View, pod: Subject, volume: str) -> list[str]:
    if not (path := _source_of(pod, volume)):
        return []
    source = value_at(pod.obj, path)
    obj = view.objects.get(FIELDS[str(path[-1])], pod.key.namespace, source.get("name") or source.get("secretName", ""))
    return [each["path"] for each in source.get("items") or ()] or list((obj or {}).get("data") or ())
