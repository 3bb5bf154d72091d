"""An answer for a terminal."""

from collections.abc import Iterator

from core.analysis.why.answer import Chain, Verdict

SIGNS = {Verdict.HOLDS: "•", Verdict.WAITS: "…", Verdict.FAILS: "✕"}
NO_PROBLEM = "{subject}: nothing is pending or failing"


def as_text(subject: str, chain: Chain | None) -> str:
    """The question, a line for each clause with its proof below, and what comes next."""
    return NO_PROBLEM.format(subject=subject) if chain is None else "\n".join(lines(subject, chain))


def lines(subject: str, chain: Chain) -> Iterator[str]:
    """Of something that there is to explain."""
    yield f"{subject}: {chain.question}"
    for one in chain.clauses:
        yield f"  {SIGNS[one.verdict]} {one.text}"
        yield f"      {one.evidence.subject.rstrip('/')} {one.evidence.what}".rstrip()
    if chain.clauses and chain.advice:
        yield f"  What to do: {chain.advice}"
    for step in chain.next:
        yield f"  → {step.sentence}"
