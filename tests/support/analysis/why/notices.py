"""What a learner reads in a cluster's notices."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.notices.model import Notice
from core.analysis.why.notices.table import notices_of
from core.lib.language import speaking
from tests.support.lib.language.english import is_english


def text_of(notice: Notice) -> str:
    """Return a notice's sentences, followed by its advice."""
    mismatch = notice.clause.mismatch
    return f"{notice.clause.text} {mismatch.advice}" if mismatch else notice.clause.text


def noticed(view: ClusterView, subject: str | None = None) -> list[str]:
    """Return the text of each notice, and check that it is translated."""
    with speaking("de"):
        german = [text_of(each) for each in notices_of(view, subject)]
    assert list(filter(is_english, german)) == []
    return [text_of(each) for each in notices_of(view, subject)]
