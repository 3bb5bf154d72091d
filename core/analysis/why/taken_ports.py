"""A container exits because another container of its Pod already listens on its port."""

import re
from collections.abc import Iterator

from core.analysis.why.answer import Clause, fails
from core.analysis.why.containers import ContainerReport
from core.analysis.why.log_lines import LINES_READ
from core.analysis.why.mismatches import with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.runtime.logs import last_lines
from core.kubernetes.runtime.records import Container
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr

IN_USE = re.compile(r"(?i)address (already )?in use")
TAKEN = marked("Container {other} already listens on port {port}, and the containers of a Pod share their ports")
ADVICE = marked(
    "Configure one of the servers for another port, or give it its own Pod. Changing containerPort is not enough."
)


def taken_port(view: View, pod: Subject, container: ContainerReport, record: Container) -> Iterator[Clause]:
    """Yield the container that has the port. An error that names no port needs the command or the image as evidence."""
    disk = view.disk(node_of(pod.obj))
    errors = " ".join(filter(IN_USE.search, last_lines(disk, record, view.now, LINES_READ)))
    if not errors:
        return
    images = {each["name"]: each.get("image") for each in pod.obj["spec"]["containers"]}
    for other in disk.containers.of_pod(str(pod.key)):
        if other.name == container.name or other.task is None:
            continue
        is_same_server = not container.command and images.get(other.name) == container.spec.get("image")
        ports = [each.port for each in other.task.listeners]
        named = [port for port in ports if re.search(rf"[: =]{port}(?![\w:.])", f"{errors} {container.command}")]
        if named or (is_same_server and ports):
            port = view.secrets.masked(pod.obj, (named or ports)[0])
            proof = f"container/{pod.key}/{other.name}"
            failure = fails(tr(TAKEN, other=other.name, port=port), proof)
            yield with_field(view, failure, pod.field_at(*container.path), "", "", tr(ADVICE))
            return
