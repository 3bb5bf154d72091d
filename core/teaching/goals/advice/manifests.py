"""Compares a manifest in the student's home directory with the cluster."""

import posixpath
import re
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE, Inode
from core.linux.programs.node.forwarding import EDITORS
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.last_command import TypedCommand
from core.teaching.expressions.mismatch import excerpt
from core.terminal.kubectl.manifest.documents import parse
from core.terminal.workstation.image import HOME

SIZE_MAX = 32 << 10  # characters of a file that is compared
MANIFEST = re.compile(r".*\.(ya?ml|json)")
SET_BY_CLUSTER = ("status", "resourceVersion", "generation", "managedFields", "annotations", "creationTimestamp")

UNAPPLIED = noted("Your change to {verbatim} is only in that file. Saving a file does not change the cluster.")
NOT_APPLIED = noted("Applying “{found}” changed nothing. Your last edit is outside that path, in {verbatim}.")
INVALID = noted("The file {name} has an error in line {count}: “{verbatim}”")
UNCHANGED = noted("The file {verbatim} describes what the cluster already has, so applying it changed nothing.")


def unapplied_file(context: CelContext, command: TypedCommand) -> str:
    """Report a manifest that the command has written, unless the cluster has all that it describes."""
    is_editor = command.words[0] in (*EDITORS, "tee") or (command.words[0] in ("sed", "yq") and "-i" in command.words)
    is_export = " get " in command.text
    found = None if is_export else _file(context, command.words[-1] if is_editor else command.output)
    if found is None or found[1].mtime < command.time:
        return ""
    objects = _objects(found[1])
    if objects is not None and posixpath.basename(found[0]).startswith(("kustomization.", "values.")):
        return UNAPPLIED.format(verbatim=excerpt(f"~{found[0]}"))
    is_pending = objects and not all(_is_in_cluster(context, each) for each in objects)
    return UNAPPLIED.format(verbatim=excerpt(f"~{found[0]}")) if is_pending else ""


def other_edited_file(context: CelContext, name: str, since: float) -> str:
    """Report that the student has applied one path without a write, but has last edited a manifest outside it."""
    ending = _ending(name).rstrip("/")
    files = {to_text(path): inode for path, inode in context.home_files().items() if inode.kind == FILE}
    edited = [path for path in files if MANIFEST.fullmatch(path) and files[path].mtime >= since]
    applied = [path for path in files if f"/{ending}/" in f"{path}/"]
    newest = max(edited, key=lambda path: files[path].mtime, default="")
    if not (newest and applied) or newest in applied:
        return ""
    return NOT_APPLIED.format(found=excerpt(name), verbatim=excerpt(f"~{newest}"))


def invalid_file(context: CelContext, name: str) -> str:
    """Report the first error of a manifest that kubectl cannot parse, and therefore never sends."""
    found = _file(context, name)
    if found is None or len(found[1].data) > SIZE_MAX:
        return ""
    _, errors = parse(to_text(found[1].data))
    if not errors:
        return ""
    return INVALID.format(name=excerpt(f"~{found[0]}"), count=errors[0].line, verbatim=excerpt(errors[0].message))


def unchanged_file(context: CelContext, name: str) -> str:
    """Report that a file which the student has applied without a write has nothing new."""
    found = _file(context, name)
    objects = _objects(found[1]) if found else None
    is_unchanged = found and objects and all(_is_in_cluster(context, each) for each in objects)
    return UNCHANGED.format(verbatim=excerpt(f"~{found[0]}")) if found and is_unchanged else ""


def _file(context: CelContext, name: str) -> tuple[str, Inode] | None:
    """The history lacks the working directory, so this takes the newest file whose path ends with the name."""
    if not MANIFEST.fullmatch(name):
        return None
    ending = _ending(name)
    files = ((to_text(path), inode) for path, inode in context.home_files().items() if inode.kind == FILE)
    matching = (each for each in files if each[0].endswith(f"/{ending}"))
    return max(matching, key=lambda each: each[1].mtime, default=None)


def _ending(name: str) -> str:
    return re.sub(rf"^(~|\$HOME|{HOME}|\.\.?)/(\.\./)*", "", name)


def _objects(file: Inode) -> list[Obj] | None:
    """Return the documents that have a kind, or None if the file is too large."""
    return [each.obj for each in parse(to_text(file.data))[0]] if len(file.data) <= SIZE_MAX else None


def _is_in_cluster(context: CelContext, obj: Obj) -> bool:
    row = context.view.registry.find_by_kind(str(obj.get("apiVersion")), str(obj.get("kind")))
    return row is not None and any(_contains(each, obj) for each in context.list_objects(row.name))


def _contains(stored: Any, written: Any) -> bool:
    """The API server adds defaults, and stores a Secret's `stringData` in another form."""
    if isinstance(written, dict):
        fields = {key: value for key, value in written.items() if key not in (*SET_BY_CLUSTER, "stringData")}
        owner = stored if isinstance(stored, dict) else {}
        return all(_contains(owner.get(key), value) for key, value in fields.items())
    if isinstance(written, list):
        items = stored if isinstance(stored, list) else []
        return all(any(_contains(each, item) for each in items) for item in written)
    return written is None or str(stored) == str(written) or (not stored and not written)
