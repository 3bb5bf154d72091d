"""What a learner reads when asking why: the question, the clauses, and what happens next, in one text."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Chain, worst
from core.analysis.why.chains import ask
from core.lib.language import speaking
from core.linux.network.topology import Walk
from tests.support.lib.language.english import is_english


def told(chain: Chain | None) -> str:
    """Nothing when all is well."""
    if chain is None:
        return ""
    clauses = " ".join(f"[{one.verdict}] {one.text}" for one in chain.clauses)
    return " ".join([chain.question, clauses, *(f"→ {step.sentence}" for step in chain.next)])


def assert_is_the_same_in_german(chain: Chain, german: Chain | None) -> None:
    """So every case of these tests is one of the translation, too."""
    assert german is not None
    assert [(one.verdict, one.evidence.subject) for one in german.clauses] == [
        (one.verdict, one.evidence.subject) for one in chain.clauses
    ]
    assert [(step.after, step.subject) for step in german.next] == [(step.after, step.subject) for step in chain.next]
    texts = [
        german.question,
        *(f"{one.text} {one.evidence.what}" for one in german.clauses),
        *(step.sentence for step in german.next),
    ]
    assert list(filter(is_english, texts)) == []


def asked(moment: ClusterView, address: str, walk: Walk | None = None) -> tuple[str, str]:
    """The text, and the worst verdict of its clauses."""
    chain = ask(moment, address, walk)
    if chain is not None:
        with speaking("de"):
            assert_is_the_same_in_german(chain, ask(moment, address, walk))
    return told(chain), worst(chain.clauses) if chain is not None else ""
