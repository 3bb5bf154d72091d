"""The fault that a user injected, which is the root cause of most problems in a teaching cluster."""

from collections.abc import Iterator

from core.analysis.readmodel.cluster_view import Past
from core.analysis.why.answer import Clause, Verdict, clause
from core.analysis.why.availability import panel_of
from core.analysis.why.formatting import ago
from core.analysis.why.view import View
from core.journal.events import Intervened
from core.journal.fault_verbs import HEALS, fault_verb
from core.journal.sentences import sentence
from core.lib.language import trc


def last_action(view: View, target: str) -> Past[Intervened] | None:
    """Return the latest fault or repair on `target` or on one of its network links."""
    found = [*view.journal(Intervened, most=1, target=target), *view.journal(Intervened, most=1, peer=target)]
    return min(found, key=lambda past: past.age, default=None)


def last_fault(view: View, target: str, verdict: Verdict = Verdict.FAILS) -> Iterator[Clause]:
    """Yield a clause for the latest fault on `target` or on one of its network links. Yield nothing if the latest
    action undid a fault or the journal no longer has it. `verdict` is the clause's verdict."""
    last = last_action(view, target)
    if last is not None and fault_verb(last.event.verb).effect != HEALS:
        done = f"{sentence(last.event)}, {ago(last.age)}"
        yield clause(verdict, done, panel_of(target), trc("a proof", "the event log"), view.now - last.age)
