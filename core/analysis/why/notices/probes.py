"""Notices about liveness probes that the kubelet cannot run."""

from collections.abc import Iterator

from core.analysis.why.answer import holds
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import path_text, with_correction, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import templates_of
from core.analysis.why.unusable_probes import Mistake, action_of, mistake_of
from core.analysis.why.view import View
from core.kubernetes.kubelet.prober import LIVENESS
from core.lib.language import marked, tr

NEVER_RUNS = marked(
    "The liveness probe of container {name} never runs, because the container declares no port with the name {port}"
)


def unresolved_probes(view: View) -> Iterator[Notice]:
    """Yield the liveness probes on an undeclared port name. The kubelet discards such an error, and restarts nothing."""
    for template in templates_of(view):
        for path, container in template.source.containers():
            if mistake_of(template.source.pod, container, LIVENESS) != Mistake.UNDECLARED_PORT:
                continue
            handler, action = action_of(container, LIVENESS)
            field = template.source.field((*path, "livenessProbe", handler, "port"), action["port"])
            ports = [each.get("name") or each["containerPort"] for each in container.get("ports") or ()]
            text = tr(NEVER_RUNS, name=container["name"], port=field.value)
            advice = tr("Use the port's number, or give the port this name in the container's ports.")
            clause = holds(text, template.panel, path_text(field.path))
            clause = with_field(view, clause, field, field.value, short_list(list(map(str, ports))), advice)
            if len(ports) == 1:
                clause = with_correction(clause, field, ports[0])
            yield Notice(NoticeKind.UNRESOLVED_PROBE, template.panel, clause)
