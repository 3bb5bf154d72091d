"""Writes the commands that repeat the edits of a node's configuration files. Lines with credentials are never copied."""

import re
import shlex
from collections.abc import Iterator
from dataclasses import replace
from difflib import SequenceMatcher

from core.analysis.incidents.file_diffs import CREDENTIAL, SETTINGS
from core.kubernetes.runtime.node_edits import edits_on, is_same
from core.kubernetes.runtime.records import FileEdit
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Content
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.objects import key_of
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE
from core.models import Cluster, Component, VolumeContent
from core.simulator.engine.nodes.disks import load_disk
from core.teaching.history_scripts.timeline import Step
from core.teaching.scripts.virtual_cluster import VirtualCluster

EFFECT_SECONDS = 2  # an edit comes this much earlier, so that it stops its component before a `kill` could
CLOCK_ERROR = 1e-3  # seconds by which the clock of a node can differ
SHARED_MAX = 4096  # bytes
STOPS_API = re.compile(r"apiserver|etcd")
UNITS = {
    "kubelet": ("kubelet", re.compile(r"kubelet")),
    "runtime": ("containerd", re.compile(r"containerd")),
}
"""Each kind of component that reads its files when it starts, with its systemd unit and a pattern of those files."""


def net_edits(cluster: VirtualCluster) -> Iterator[tuple[str, FileEdit]]:
    """Yield each node with each of its changed files, from the first recorded version to the current one."""
    for node in sorted(cluster.cluster.components.filter(kind="node").values_list("node", flat=True)):
        by_path: dict[str, FileEdit] = {}
        for edit in edits_on(load_disk(cluster.cluster.pk, node)).files:
            first = by_path.get(edit.path, edit)
            has_content = first.has_content and edit.has_content
            by_path[edit.path] = replace(edit, before=first.before, has_content=has_content)
        yield from ((node, edit) for edit in by_path.values() if not is_same(edit.before, edit.after))


def shared_file_commands(cluster: VirtualCluster) -> Iterator[str]:
    """Yield the commands that write the small files of `hostPath` volumes that all workers have, such as a web page.

    A file that differs between the nodes is the data of a program, which writes it again.
    """
    pods = (pod for pod in cluster.all("pods") if key_of(pod).namespace != "kube-system")
    volumes = (volume for pod in pods for volume in pod["spec"].get("volumes", ()))
    directories = {volume["hostPath"]["path"].rstrip("/") for volume in volumes if "hostPath" in volume}
    machines = cluster.cluster.components.filter(kind="node").order_by("node").values_list("node", flat=True)
    workers = [node for node in machines if not is_control_plane(node)] if directories else []
    rows = VolumeContent.objects.filter(cluster=cluster.cluster, key__in=[NODE + node for node in workers])
    trees = [Content.from_row(row.data).files for row in rows]
    for path, inode in sorted(trees[0].items()) if trees and len(trees) == len(workers) else ():
        directory, lines = path.rpartition("/")[0], to_text(inode.data).splitlines()
        is_written = inode.kind == FILE and inode.mtime > cluster.cluster.started and directory in directories
        is_small_text = len(inode.data) <= SHARED_MAX and all(line.isprintable() for line in lines)
        if is_written and is_small_text and all(is_same(tree.get(path), inode) for tree in trees):
            yield from (ssh_command(node, f"sudo {_write_command(to_text(path), lines)}") for node in workers)


def ssh_command(node: str, line: str) -> str:
    """Return the command that runs a line on a node."""
    return f"ssh {node} {shlex.quote(line)}"


def _write_command(path: str, lines: list[str]) -> str:
    folder = shlex.quote(path.rpartition("/")[0])
    return f"mkdir -p {folder}; printf '%s\\n' {shlex.join(lines)} | sudo tee {shlex.quote(path)}"


def edits_between(cluster: Cluster, node: str, start: float, end: float) -> list[FileEdit]:
    """Return the edits that a node has recorded between two cluster times."""
    edits = edits_on(load_disk(cluster.pk, node)).files
    return [edit for edit in edits if start - CLOCK_ERROR <= edit.time <= end + CLOCK_ERROR]


def edit_step(cluster: VirtualCluster, node: str, edit: FileEdit) -> Step | None:
    """Return the step that repeats an edit, or None if a script cannot have it."""
    command = edit_command(edit)
    if not command:
        return None
    lines = [f"sudo {command}"]
    for component in Component.objects.filter(cluster=cluster.cluster, node=node, kind__in=UNITS):
        unit, files = UNITS[component.kind]
        if files.search(edit.path) and component.since >= edit.time:
            lines += ["sudo systemctl daemon-reload", f"sudo systemctl restart {unit} || true"]
    commands = (ssh_command(node, "; ".join(lines)),)
    return Step(edit.time - EFFECT_SECONDS, commands, stops_api=bool(STOPS_API.search(edit.path)))


def edit_command(edit: FileEdit) -> str:
    """Return the command that makes an edit on its node, or nothing if a script cannot have it."""
    path = shlex.quote(to_text(edit.path))
    versions = [each for each in (edit.before, edit.after) if each]
    if not SETTINGS.match(edit.path) or any(each.kind != FILE for each in versions):
        return ""
    if edit.after is None:
        return f"mv {path} /root/"  # so that you can put it back
    old = to_text(edit.before.data).splitlines() if edit.before else []
    new = to_text(edit.after.data).splitlines()
    hunks = [each for each in SequenceMatcher(None, old, new).get_opcodes() if each[0] != "equal"]
    added = [line for *_, start, end in hunks for line in new[start:end]]
    if not edit.has_content or any(CREDENTIAL.search(line) or not line.isprintable() for line in added):
        return ""
    if not hunks:
        return f"chmod {edit.after.mode:o} {path}" if edit.before else ""
    if not old:
        return _write_command(to_text(edit.path), new)
    commands = [each for _, first, last, start, end in hunks for each in _sed(first, last, new[start:end])]
    return f"sed -i {shlex.join(part for each in commands for part in ('-e', each))} {path}"


def _sed(first: int, last: int, lines: list[str]) -> Iterator[str]:
    """Yield the commands that replace the lines after the number `first`, up to the number `last`."""
    text = r"\n".join(re.sub(r"[\\&|]", r"\\\g<0>", line) for line in lines)
    if first == last:
        yield rf"{first}s|$|\n{text}|" if first else rf"1s|^|{text}\n|"
        return
    if lines:
        first += 1
        yield f"{first}s|.*|{text}|"
    if first < last:
        yield f"{first + 1},{last}d"
