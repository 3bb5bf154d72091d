"""Checks the stored processes and files of an imported container, after their types were checked.

The kernel trusts its tables, so every reference in them must hold. What a program keeps for itself is not checked: if that
is damaged, only its process fails.
"""

from collections import Counter
from collections.abc import Mapping
from typing import Any

from core.kubernetes.kubelet.prober import KINDS, POST_START, PRE_STOP
from core.kubernetes.runtime.node_edits import BYTES_MAX, DIRECTORIES, EDITS_MAX
from core.kubernetes.runtime.quota import size_of
from core.kubernetes.runtime.records import FileEdit
from core.linux.kernel import inodes
from core.linux.kernel.calls.processes import STOP_SIGNALS
from core.linux.kernel.inodes import Inode
from core.linux.kernel.limits import (
    CLUSTER_CONTENT_MAX,
    CONNECTIONS_MAX,
    INODES_MAX,
    LOG_LINES,
    OPEN_FILES_MAX,
    PIDS_MAX,
)
from core.linux.kernel.state import DEVICE, FILE, LOG, PIPE, SOCKET, OpenFile, Process, TaskState
from core.linux.programs.kubelet import PROBER, STOPPER
from core.simulator.engine.history.clusterfile.failed_calls import is_valid_reason
from core.simulator.engine.history.clusterfile.load import is_valid_load
from core.simulator.engine.history.clusterfile.proxies import is_valid_proxy
from core.simulator.engine.history.clusterfile.type_checks import fits

INODE_KINDS = frozenset({inodes.FILE, inodes.DIRECTORY, inodes.SYMLINK, inodes.DEVICE, inodes.WHITEOUT})
TIME_MAX = 250_000_000_000  # seconds; a later date has no four-digit year
AMOUNT_MAX = 1e15
PROBE_REPORT = {"first": int, "success": bool | None, "streak": int, "history": list[list[Any]], "message": str}
KUBELET_READS: dict[str, dict[str, Any]] = {PROBER: {"kind": str}, STOPPER: {"signal_at": int}}
"""By program, the parts of its state that the kubelet reads."""


def is_valid_task(state: TaskState) -> bool:
    """Return whether the kernel, the kubelet and the readers of logs and files can work with a task."""
    processes = {process.pid: process for process in state.processes}
    uses = Counter(key for process in state.processes for key in process.fds.values())
    return (
        len(processes) == len(state.processes) <= 2 * PIDS_MAX + CONNECTIONS_MAX
        and (not processes or (state.init in processes and processes[state.init].status is None))
        and all(_is_valid_process(each, state, processes) for each in state.processes)
        and all(key in state.open_files and state.open_files[key].references >= count for key, count in uses.items())
        and all(key.isdecimal() and int(key) <= state.last_key for key in state.open_files)
        and all(map(_is_valid_file, state.open_files.values()))
        and (not processes or not state.stdin or state.stdin.isdecimal())
        and all(listener.pid in processes for listener in state.listeners)
        and state.stop_signal in (0, *STOP_SIGNALS)
        and is_valid_load(state)
        and is_valid_proxy(state)
        and is_valid_tree(state.files)
        and are_log_lines(state.log.lines)
        and all(len(chunk) == 3 and min(chunk) >= 0 for chunk in state.log.chunks)
        and all(len(sample) == 2 for sample in state.cpu)
        and all(_is_valid_report(kind, report) for kind, report in state.reports.items())
    )


def is_valid_tree(tree: Mapping[str, Inode]) -> bool:
    """Return whether a writable layer or a volume has valid paths and inodes, and a size that a cluster can have."""
    return (
        all(path.startswith("/") for path in tree)
        and all(each.kind in INODE_KINDS and each.zeros >= 0 and 0 <= each.mode <= 0o177777 for each in tree.values())
        and len(tree) <= 20 * INODES_MAX  # a ConfigMap's keys and a layer's whiteouts can exceed the kernel's limit
        and size_of(tree) <= CLUSTER_CONTENT_MAX
    )


def are_valid_edits(edits: list[FileEdit]) -> bool:
    """Return whether a node can have recorded these edits. Removing credentials can make a file a little larger."""
    versions = [(edit.path, inode) for edit in edits for inode in (edit.before, edit.after) if inode]
    return (
        len(edits) <= EDITS_MAX
        and all(edit.path.startswith(DIRECTORIES) and 0 <= edit.time <= TIME_MAX for edit in edits)
        and all(is_valid_tree({path: inode}) for path, inode in versions)
        and sum(inodes.stored_bytes(path, inode) for path, inode in versions) <= 2 * BYTES_MAX
    )


def are_log_lines(lines: list[list[Any]]) -> bool:
    """Return whether each line is a time and a text."""
    return len(lines) <= LOG_LINES and all(map(_is_timed_text, lines))


def _is_timed_text(pair: list[Any]) -> bool:
    return fits(tuple(pair), tuple[int, str]) and 0 <= pair[0] <= TIME_MAX * 1_000_000


def _is_valid_process(process: Process, state: TaskState, processes: Mapping[int, Process]) -> bool:
    return (
        bool(process.argv)
        and str(process.session) in state.sessions
        and process.cwd.startswith("/")
        and process.weight >= 1
        and 0 <= process.started <= TIME_MAX * 1_000_000
        and max(abs(process.cpu_millis), abs(process.memory_mib)) <= AMOUNT_MAX
        and len(process.fds) <= 2 * OPEN_FILES_MAX
        and (process.status is None or not (process.fds or process.wake))
        and (not process.is_thread or _has_leader(process, processes))
        and _has_fields(process.state, KUBELET_READS.get(process.program, {}))
    )


def _has_leader(thread: Process, processes: Mapping[int, Process]) -> bool:
    """Return whether a thread descends from a process, and not from itself."""
    for _ in range(CONNECTIONS_MAX):
        if (parent := processes.get(thread.parent)) is None or not parent.is_thread:
            return parent is not None
        thread = parent
    return False


def _is_valid_file(file: OpenFile) -> bool:
    return (
        file.kind in (FILE, DEVICE, PIPE, SOCKET, LOG)
        and (file.kind != LOG or file.path in ("1", "2"))
        and (file.peer is None or len(file.peer) == 2)
        and file.offset >= 0
        and (file.connection is None or is_valid_reason(file.connection.reason))
    )


def _is_valid_report(kind: str, report: Any) -> bool:
    if kind in KINDS:
        is_complete = _has_fields(report, PROBE_REPORT) and all(map(_is_timed_text, report["history"]))
        return is_complete and is_valid_reason(report.get("reason"))
    return kind not in (POST_START, PRE_STOP) or (isinstance(report, dict) and fits(report.get("error"), str | None))


def _has_fields(value: Any, hints: Mapping[str, Any]) -> bool:
    return isinstance(value, dict) and all(name in value and fits(value[name], hint) for name, hint in hints.items())
