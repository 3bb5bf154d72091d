"""The rows about notices, for panels and the text view."""

from collections.abc import Iterable
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.mismatches import path_text
from core.analysis.why.notices.model import Notice
from core.lib.language import tr
from core.web.dashboard.object_notices import object_name

ROWS_MAX = 30
LEADING_NOTICES, FURTHER_NOTICES = "leading_notices", "further_notices"
"""The keys in a panel's `rows`, for notices above and below its explanation."""


class NoticeRow(NamedTuple):
    """A notice in words. Its link has a `label`, and shows `field` in the YAML of the object that it is on."""

    subject: str
    label: str
    text: str
    advice: str
    field: str


def notice_rows(view: ClusterView, notices: Iterable[Notice], here: str = "") -> tuple[NoticeRow, ...]:
    """Return the rows of the first notices. A link names its object, unless that is the panel `here`."""
    return tuple(_row(view, notice, here) for notice in list(notices)[:ROWS_MAX])


def _row(view: ClusterView, notice: Notice, here: str) -> NoticeRow:
    clause = notice.clause
    advice = clause.mismatch.advice if clause.mismatch else ""
    field = clause.evidence.what if clause.evidence.subject == notice.subject else ""
    if field and clause.mismatch and (edited := path_text(clause.mismatch.field.path)).startswith(field):
        field = edited
    label = tr("Show the field") if field and notice.subject == here else object_name(view, notice.subject)
    return NoticeRow(notice.subject, label, clause.text, advice, field)
