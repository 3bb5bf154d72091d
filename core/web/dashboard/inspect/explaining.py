"""The chain of reasons below a panel's first sentence: `core/analysis/why` answers, and here each clause gets its link.

A panel that explains what is wrong keeps its sentence, and the chain follows; otherwise the chain's first clause is the
sentence.
"""

from dataclasses import replace

from core.analysis.incidents.explanations import explain_symptom, notices_beside
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Chain, Evidence
from core.analysis.why.outlook import root_cause
from core.analysis.why.subjects import UnknownSubject
from core.lib.language import tr
from core.web.dashboard.inspect.notice_rows import FURTHER_NOTICES, LEADING_NOTICES, notice_rows
from core.web.dashboard.inspect.panel import Panel, Reason, Reasons, Why
from core.web.dashboard.object_notices import shown_notices
from core.web.dashboard.time_links import time_link


def explained(view: ClusterView, address: str, panel: Panel) -> Panel:
    """The panel with its reasons and its notices, if it has any. The notices come first, unless something fails."""
    try:
        chain = explain_symptom(view, address)
    except UnknownSubject:
        return panel  # a list, or something that neither waits nor fails
    if chain:
        panel = with_chain(view, address, panel, chain)
    if notices := notice_rows(view, notices_beside(chain, shown_notices(view, address)), address):
        place = FURTHER_NOTICES if panel.why.is_wrong else LEADING_NOTICES
        panel = replace(panel, rows={**panel.rows, place: notices})
    return panel


def with_chain(view: ClusterView, address: str, panel: Panel, chain: Chain) -> Panel:
    """Return the panel with this explanation."""
    reasons, steps = linked(view, chain, address)
    if panel.why.is_wrong:
        return replace(panel, reasons=Reasons(None, reasons, steps, chain.advice))
    if chain.clauses[0].is_assumption and chain.is_wrong:  # below an assumption, the cause would be out of sight
        cause = next((each.text for each in chain.clauses[1:] if each.mismatch), "") or root_cause(chain)
        why = Why(f"{chain.question} {reasons[0].text} {cause}", is_wrong=True)
        return replace(panel, why=why, reasons=Reasons(None, reasons[1:], steps, chain.advice))
    first, *others = reasons
    why = Why(f"{chain.question} {first.text}", chain.is_wrong)
    return replace(panel, why=why, reasons=Reasons(first, tuple(others), steps, chain.advice))


def linked(view: ClusterView, chain: Chain, here: str) -> tuple[tuple[Reason, ...], tuple[Reason, ...]]:
    """Its clauses and what comes next, each with its link. A link names its thing only where that is another than before:
    the first is `here`."""
    started = view.cluster.started
    before = [here, *(one.evidence.subject for one in chain.clauses)]
    clauses = (
        Reason(one.text, one.verdict, label(one.evidence, last), link(one.evidence, started), one.evidence.what)
        for one, last in zip(chain.clauses, before, strict=False)
    )
    steps = ((step.sentence, Evidence(step.subject)) for step in chain.next)
    return tuple(clauses), tuple(Reason(text, "next", label(proof), link(proof, started)) for text, proof in steps)


def link(proof: Evidence, started: float) -> str:
    """Return the dashboard link to the panel of a proof, at the proof's time if it has one."""
    return f"#{proof.subject}" if proof.at is None else time_link(proof.at, started, proof.subject)


def label(proof: Evidence, before: str = "") -> str:
    """`worker-1 · status.allocatable`; `before`: the thing that was named last."""
    if proof.what and proof.subject == before:
        return proof.what
    kind, _, rest = proof.subject.partition("/")
    name = rest if kind == "component" else rest.rpartition("/")[2]
    if kind == "waterfall":
        name = rest.split("/")[1]
    if kind == "controller":
        name = tr("{loop} controller", loop=rest)
    return " · ".join(filter(None, (name or kind, proof.what)))
