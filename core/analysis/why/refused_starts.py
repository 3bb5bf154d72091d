"""Explains why a server refuses to start: its data directory or its user."""

import re
from collections.abc import Iterator

from core.analysis.why.answer import Clause, fails
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.commands import as_arguments
from core.analysis.why.corrections.earlier import has_changed
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.volume_mounts import DISK
from core.lib.language import tr
from core.linux.programs.servers.databases import MYSQL_DATA

NOT_EMPTY = re.compile(r"exists but is not empty|data directory has files in it")
SUB_PATH = "data"


def causes(view: View, pod: Subject, container: ContainerReport, record: Container, log: str) -> Iterator[Clause]:
    """Yield the setting behind a server's message in `log`."""
    if NOT_EMPTY.search(log) and _has_only_lost_and_found(view, pod, container, record, log):
        yield from _mount_point(view, pod, container, record)
    if '"root" execution' in log and (container.spec.get("command") or [""])[0] == "postgres":
        text = tr("command replaces the image's entrypoint, which would switch to the user postgres")
        field, advice = pod.field_at(*container.path, "command"), tr("Move the command to args.")
        clause = with_field(view, fails(text, pod.address, "command"), field, container.command, "", advice)
        yield as_arguments(clause, pod, container.path) if view.shows_commands else clause
    if 'MYSQL_USER="root"' in log:
        yield from _root_as_user(view, pod, container)


def _has_only_lost_and_found(view: View, pod: Subject, container: ContainerReport, record: Container, log: str) -> bool:
    """A new directory would hide other files, which can be a database. Of MySQL, only version 5 refuses lost+found."""
    if "initdb" in log:
        return "mount point" in log
    is_strict = container_image(record.config).application.get("major") == "5"
    return is_strict and not has_changed(view, pod.field_at(*container.path, "volumeMounts"))


def _mount_point(view: View, pod: Subject, container: ContainerReport, record: Container) -> Iterator[Clause]:
    variables = {**dict(container_image(record.config).env), **record.config.env}
    directory = variables.get("PGDATA", MYSQL_DATA).rstrip("/")
    is_disk = any(each.path == directory and each.kind == DISK for each in record.config.volume_mounts)
    for index, mount in enumerate(container.spec.get("volumeMounts") or ()) if is_disk else ():
        if mount["mountPath"].rstrip("/") == directory and not (mount.get("subPath") or mount.get("subPathExpr")):
            text = tr("The data directory is the root of the volume {name}, which has lost+found", name=mount["name"])
            text += ". " + tr(
                "This cluster's volumes are formatted disks, as in a cloud. On minikube and kind, the same file works"
            )
            advice = tr("Set the mount's subPath to {name}, so that the server gets an empty directory.", name=SUB_PATH)
            field = pod.field_at(*container.path, "volumeMounts", index, "subPath")
            clause = with_field(view, fails(text, pod.address, "volumeMounts"), field, "", "", advice)
            yield with_correction(clause, field, SUB_PATH)


def _root_as_user(view: View, pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    for index, entry in enumerate(container.spec.get("env") or ()):
        if entry["name"] == "MYSQL_USER":
            text = tr("MYSQL_USER names an additional user, but root always exists")
            advice = tr("Remove MYSQL_USER. The password of root comes from MYSQL_ROOT_PASSWORD.")
            field = pod.field_at(*container.path, "env", index)
            yield with_correction(with_field(view, fails(text, pod.address, "env"), field, "", "", advice), field, None)
