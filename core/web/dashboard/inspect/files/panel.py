"""The panel of a directory or file in a container."""

import shlex

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import marked, tr
from core.linux.kernel.inodes import DIRECTORY
from core.web.dashboard.inspect.files import facts
from core.web.dashboard.inspect.files.addresses import decoded
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.inspect.running import observed

DIRECTORY_ORIGIN = marked(
    "Where do these files come from? The container sees the read-only layers of its image, its own writable layer on "
    "top of them, and volumes that are mounted over both."
)
ORIGINS = {
    facts.LAYER: marked(
        "Where does it come from? A read-only layer: {origin}. A change copies it to the writable layer."
    ),
    facts.WRITABLE: marked(
        "Where does it come from? The container’s writable layer. It is lost when the container is replaced."
    ),
    facts.MOUNT: marked("Where does it come from? A mount: {origin}. It is not part of the container’s layers."),
}
COVERS = marked("The image has a file with the same path, which this one hides.")
ENDED = marked("The container is not running. These are the files that it left on the node.")


def files(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/POD/CONTAINER/PATH. The content of a Secret's file is hidden."""
    return _panel(view, subject, is_open=False)


def secret_file(view: ClusterView, subject: str) -> Panel:
    """The same with the content of a Secret's file, because the user asked for it."""
    return _panel(view, subject, is_open=True)


def _panel(view: ClusterView, subject: str, *, is_open: bool) -> Panel:
    namespace, pod, name, path = (*subject.split("/", 3), "", "", "")[:4]
    found = observed(view, namespace, pod, name)
    place = facts.read(found, decoded(path))
    entry, is_running = place.entry, bool(found.task.state.processes)
    is_directory = entry.kind == DIRECTORY
    figures = (tr("mode"), entry.mode), (tr("owner"), entry.owner), (tr("size in bytes"), entry.size)
    command = f"kubectl -n {namespace} exec {pod} -c {name} -- {'ls -l' if is_directory else 'cat'}"
    return Panel(
        kick=tr("files in {container}", container=name),
        title=entry.name,
        tone="run",
        why=well(tr(DIRECTORY_ORIGIN) if is_directory else tr(ORIGINS[entry.source], origin=entry.origin)),
        notes=(tr(COVERS),) * entry.covers + (tr(ENDED),) * (not is_running),
        figures=figures[:2] if is_directory else figures,
        commands=(f"{command} {shlex.quote(place.path)}",) * is_running,
        facts=place,
        rows={
            "pod": f"{namespace}/{pod}",
            "container": name,
            "hides": place.is_secret and not is_open,
        },
    )
