"""The document of the Application view for a report's baseline, with a row for the field of each finding."""

import re
from collections.abc import Sequence
from dataclasses import asdict, replace
from typing import Any

from core.analysis.readmodel.aliases import aliases_for
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.incidents import view_of
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.presentation import IMPACTS
from core.analysis.resilience.results import Finding, Impact
from core.lib.kube.objects import Obj
from core.lib.language import LANGUAGES, speaking, tr
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Document, Row
from core.web.dashboard.application.objects import objects_of, subject_of


def diagrams_of(baseline: Baseline, findings: Sequence[Finding]) -> dict[str, Any]:
    """Return the document in each language, because the copy no longer exists when the page is read."""
    documents = {}
    with temporary_copy(baseline.checkpoint) as runner:
        for code in LANGUAGES:
            with speaking(code):
                view = view_of(runner)
                document = _without_fields(document_of(view, Query()))
                _add_findings(document, view, findings, baseline.redact)
            documents[code] = asdict(document)
    return aliases_for(baseline.redact.values.in_names).in_json(documents)


def _without_fields(document: Document) -> Document:
    """A field or a message could repeat the value of a Secret."""
    cards = [replace(card, rows=[], can_open=False) for card in document.cards]
    edges = [replace(edge, source_row="", target_row="", label="", message="", subject="") for edge in document.edges]
    return Document(cards, edges, document.groups)


def _add_findings(document: Document, view: ClusterView, findings: Sequence[Finding], redact: Redactor) -> None:
    """The id of a row is that of its finding on the page. If its object has no card, it goes on the workload's."""
    cards = {subject: card for card in document.cards for subject in card.subjects}
    drawn = {
        "/".join((obj["kind"], *address[1:])): (cards[subject_of(address)], obj)
        for address, obj in objects_of(view).items()
        if subject_of(address) in cards
    }
    for index, finding in enumerate(findings):
        name = finding.subject if finding.subject in drawn else finding.workload
        if finding.impact == Impact.UNAVOIDABLE or name not in drawn:
            continue
        card, obj = drawn[name]
        word, tone = IMPACTS[finding.impact]
        row = Row(f"finding-{index}", tr("Finding"), note=tr(word), tone=tone)
        if finding.weakness == "no-budget":
            row.key, row.value = "PodDisruptionBudget:", tr("not set")
        elif finding.subject and name != finding.subject:
            row.key = finding.subject.partition("/")[0]
        elif finding.path:
            row.key = shortened(finding.path.rpartition(".")[2]) + ":"
            row.value = shortened(redact(_value(obj, finding.path)))
        card.rows.append(row)


def _value(obj: Obj, path: str) -> str:
    """Return a field's value, unless it has parts."""
    value: Any = obj
    for step in re.findall(r"[^.\[\]]+", path):
        if isinstance(value, list):
            value = {str(index): item for index, item in enumerate(value)}
        if not isinstance(value, dict) or step not in value:
            return tr("not set")
        value = value[step]
    return "…" if isinstance(value, dict | list) else str(value)
