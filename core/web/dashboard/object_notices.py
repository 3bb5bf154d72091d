"""Describes the notices on objects for the health menu, panels, the text view, the control API and `manage.py why`."""

import re
from collections.abc import Collection
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.mismatches import field_text
from core.analysis.why.notices.model import Notice
from core.analysis.why.notices.table import notices_of
from core.analysis.why.subjects import OBJECT, RESOURCES
from core.web.dashboard.withholding import hides_answers

REPORTED_MAX = 50  # objects
SENTENCE_END = re.compile(r"(?<=\S\S)\. ")  # not the abbreviation "z. B."


def shown_notices(view: ClusterView, subject: str | None = None) -> tuple[Notice, ...]:
    """Return what `notices_of` does, but nothing while a notice could answer a prediction."""
    notices = notices_of(view, subject)
    return () if notices and hides_answers(view) else notices


def object_name(view: ClusterView, address: str) -> str:
    """Return a name such as `Deployment default/web` for the address of an object's panel."""
    word, _, rest = address.partition("/")
    resource, _, key = rest.partition("/") if word == OBJECT else (RESOURCES.get(word, word), "", rest)
    row = view.registry.find(resource)
    return f"{row.kind} {key}" if row else address.rstrip("/")


def notice_fields(view: ClusterView, notice: Notice) -> dict[str, Any]:
    """Return a notice as `why --json --all` and the control API print it."""
    mismatch = notice.clause.mismatch
    return {
        "kind": notice.kind,
        "subject": notice.subject,
        "name": object_name(view, notice.subject),
        "text": notice.clause.text,
        "field": field_text(view, mismatch.field) if mismatch else "",
        "advice": mismatch.advice if mismatch else "",
        "related": list(notice.related),
    }


def reported_notices(view: ClusterView, listed: Collection[str]) -> list[dict[str, str]]:
    """Return the first notice of each object for the dashboard's report, except for the subjects that are `listed`."""
    first: dict[str, Notice] = {}
    for notice in shown_notices(view):
        if notice.subject not in listed:
            first.setdefault(notice.subject, notice)
    return [
        {"subject": subject, "name": object_name(view, subject), "text": _first_sentence(notice.clause.text)}
        for subject, notice in list(first.items())[:REPORTED_MAX]
    ]


def _first_sentence(text: str) -> str:
    return SENTENCE_END.split(text)[0].removesuffix(".")
