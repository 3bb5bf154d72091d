"""`manage.py cluster import`: opens an exported cluster unchanged, or manifests as a running application."""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from io import BytesIO
from pathlib import Path

from core.analysis.resilience.manifests import read_paths
from core.analysis.resilience.presentation import location
from core.analysis.resilience.results import Assumption
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile.container import PLAIN_MAX
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.engine.lifecycle.kubeconfigs import export_line
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.jobs.protocol import LOCAL
from core.teaching.applications.assumptions import assumptions_of
from core.teaching.applications.cluster_files import is_cluster_file
from core.teaching.applications.notes import ImportNotes
from core.teaching.applications.opening import open_application, page_of
from core.terminal.kits.attachment import missing_kit_notice

Write = Callable[[str], None]


def import_paths(paths: Sequence[str], name: str, write: Write) -> str:
    """Create the cluster, and return the last lines of the output. Raises BadInput, BadCluster, OSError."""
    stdin = sys.stdin.buffer.read(PLAIN_MAX + 1) if "-" in paths else b""
    for path in paths:
        if is_cluster_file(path, content := stdin if path == "-" else _content_of(Path(path))):
            if len(paths) > 1:
                raise BadCluster(f"{path} is an exported cluster; import it alone")
            return _open_export(stdin if path == "-" else content or Path(path).read_bytes(), name, write)
    manifests = read_paths(paths, BytesIO(stdin), hides_folders=True)  # exports keep the names of the files
    cluster = open_application(manifests, name=name, requester=LOCAL, on_progress=lambda text: write(f"{text}..."))
    for line in _lines(assumptions_of(cluster)):
        write(line)
    return f"\ncluster {cluster.name} imported\nopen:    {web_url()}{page_of(cluster)}\nkubectl: {export_line(cluster.name)}"


def _content_of(path: Path) -> bytes:
    """A pipe can be read only once, so it is left to the reader of manifests."""
    if not path.is_file():
        return b""
    with path.open("rb") as file:
        return file.read(PLAIN_MAX + 1)


def _open_export(content: bytes, name: str, write: Write) -> str:
    cluster = forks.unpack(BytesIO(content), name)
    if notice := missing_kit_notice(cluster):
        write(notice)
    return f"cluster {cluster.name} imported\nopen:    {web_url()}/clusters/{cluster.name}/"


def _lines(notes: ImportNotes) -> Iterator[str]:
    yield from _section("Assumptions", (Assumption(each.text, each.file, each.line) for each in notes.assumptions))
    yield from _section("Invalid objects", notes.invalid)
    yield from _section("Not simulated", notes.not_simulated)
    yield from _section("Skipped files", notes.skipped)


def _section(title: str, notes: Iterable[Assumption]) -> Iterator[str]:
    """The input can have control characters, which a terminal would obey."""
    lines = [": ".join(filter(None, (location(each), each.text))) for each in notes]
    if lines:
        yield f"\n{title}:"
    yield from ("  " + "".join(each if each.isprintable() else " " for each in line) for line in lines)
