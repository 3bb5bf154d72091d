"""Notices about tolerations that miss the taint that they were meant for."""

from collections.abc import Iterator

from core.analysis.why.mismatches import wrong_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Template, templates_of
from core.analysis.why.scheduler_reasons import TAINTS
from core.analysis.why.similarity import is_typo
from core.analysis.why.tolerations import (
    NearToleration,
    all_taints,
    near_toleration,
    with_toleration_corrected,
)
from core.analysis.why.view import View
from core.lib.kube.taints import first_untolerated, taint_name
from core.lib.kube.wellknown import OLD_ROLE_LABEL
from core.lib.language import marked, tr

UNTOLERATED = marked("The Pod does not tolerate the taint {taint}, so it cannot be scheduled on those nodes")


def missed_taints(view: View) -> Iterator[Notice]:
    """Yield the tolerations that keep a Pod off a tainted node, although it can run elsewhere."""
    taints = all_taints(view)
    distinct = {f"{taint_name(each).removesuffix('=')}:{each['effect']}": each for each in taints}
    for template in templates_of(view):
        tolerations = template.source.pod["spec"].get("tolerations") or ()
        for name, taint in distinct.items() if tolerations else ():
            if taint["key"] in TAINTS or not first_untolerated([taint], tolerations):
                continue
            near = near_toleration(template.source.pod, taint, taints)
            if near and _is_mistake(template, near):
                text = tr(UNTOLERATED, taint=name)
                field = template.source.field(("spec", "tolerations"))
                clause = wrong_field(view, f"{text}. {near.text}", near.advice, field, found=name)
                clause = with_toleration_corrected(clause, template.source, near)
                yield Notice(NoticeKind.MISSED_TAINT, template.panel, clause)


def _is_mistake(template: Template, near: NearToleration) -> bool:
    """Another value or a similar key can be for nodes that come later. Only a DaemonSet needs the control plane."""
    if near.written == OLD_ROLE_LABEL:
        return template.source.root.resource == "daemonsets.apps"
    return near.field == "effect" or not (near.written and near.value) or is_typo(near.written, near.value)
