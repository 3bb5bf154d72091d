"""The two panels in which something can be written. While one is open, nobody else's change renews it."""

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.lib.kube.errors import BadRequest
from core.lib.language import marked, tr
from core.terminal.kubectl.examples import examples
from core.terminal.kubectl.manifest.editing import text_of
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.editor import image_description
from core.web.dashboard.inspect.panel import Panel, well

WANTED = marked(
    "Describe the desired state in a manifest, and the controllers work to reach it. Use a dry run to "
    "preview the changes."
)
SAVED_IF = marked(
    "Edit the object and save it. If another client changes it in the meantime, the editor merges both "
    "changes and asks you to save again."
)


def apply(view: ClusterView, subject: str) -> Panel:
    """There is one; `subject` is the example it begins with, a container whose image is to be described, or empty."""
    found = examples()
    if subject.startswith(image_description.SUBJECT):
        begin = image_description.manifest_for(view, subject)
    else:
        begin = next((one.text for one in found if one.slug == subject), "")
    return Panel(
        kick=tr("editor"),
        title=tr("Apply"),
        tone="api",
        why=well(tr(WANTED)),
        commands=("kubectl apply --server-side -f FILE", "kubectl diff --server-side -f FILE"),
        rows={"examples": found, "begin": begin},
    )


def edit(view: ClusterView, subject: str) -> Panel:
    """`subject`: RESOURCE/NAMESPACE/NAME or RESOURCE/NAME."""
    target = target_of(view, subject)
    obj = view.find(target.row.name, target.namespace, target.name)
    option = f"-n {target.namespace} " if target.namespace else ""
    return Panel(
        kick=tr("edit {kind}", kind=target.row.kind),
        title=target.name,
        tone="api",
        why=well(tr(SAVED_IF)),
        commands=(f"kubectl {option}edit {target.kind} {target.name}",),
        rows={"text": text_of(target, view.served(obj)), "target": target},
    )


def target_of(view: ClusterView, subject: str) -> Target:
    """Raises NothingThere for an address that names no object."""
    try:
        return Target.at(subject, view.registry)
    except BadRequest as error:
        raise NothingThere(error.message) from None
