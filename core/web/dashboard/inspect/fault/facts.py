"""A planned or past fault, with the user's guess, the prediction and the result."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from core.analysis.incidents.impact.serialization import ImpactReport
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.analysis.incidents.predictions.prediction_requests import PROBLEM
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.journal.events import Intervened
from core.journal.fault_verbs import FAULT_VERBS, HEALS, fault_verb
from core.lib.impairments import ETCD, NODES
from core.lib.language import tr

LOOKED_THROUGH = 20  # newest faults on one target


@dataclass(frozen=True, slots=True)
class Case:
    """
    happened     its impact report so far; None if it has not been injected
    predicted    that of a copy that ran ahead, if a user asked
    problem      why there is none, if somebody did
    is_looking   one runs ahead now
    guess        aspect → answer
    age          seconds since it was done
    started      when the cluster's life began
    position     the prediction's position in the job queue, or 0
    """

    fault: PlannedFault
    happened: ImpactReport | None = None
    predicted: ImpactReport | None = None
    problem: str = ""
    is_looking: bool = False
    guess: Mapping[str, str] = field(default_factory=dict)
    age: float = 0.0
    started: float = 0.0
    position: int = 0

    @property
    def subject(self) -> str:
        """Its address before it was done."""
        return f"{self.fault.verb}/{self.fault.target}" + (f",{self.fault.peer}" if self.fault.peer else "")


def done(view: ClusterView, subject: str) -> Case:
    """`subject`: its number in the journal, or a target, of which the last fault is meant. Raises NothingThere."""
    number = int(subject) if subject.isdecimal() and len(subject) < 19 else last_on(view, subject)
    report = view.trials().report(number)
    if report is None:
        raise NothingThere(tr("this fault was not found: it does not exist, or it is older than the recorded history"))
    fault = report["fault"]
    return case(view, PlannedFault(fault["verb"], fault["target"], fault["peer"]), report)


def last_on(view: ClusterView, target: str) -> int:
    """The number of the newest fault on `target`. Raises NothingThere."""
    for past in view.journal(Intervened, most=LOOKED_THROUGH, target=target):
        if fault_verb(past.event.verb).effect != HEALS:
            return past.seq
    group = ETCD if target.startswith(f"{ETCD}-") else NODES if target.startswith("node/") else ""
    if group and (splits := view.journal(Intervened, most=1, target=group, verb="split")):
        return splits[0].seq
    raise NothingThere(
        tr("no fault is recorded for {target}: none was injected, or the record has expired", target=target)
    )


def thought_of(view: ClusterView, subject: str) -> Case:
    """Return the case for `VERB/TARGET[,PEER]`, with its actual impact if the fault is active. Raises NothingThere."""
    verb, _, ends = subject.partition("/")
    target, _, peer = ends.partition(",")
    if not target or verb not in FAULT_VERBS or FAULT_VERBS[verb].effect == HEALS:
        raise NothingThere(
            tr(
                "cannot predict {subject!r}: specify a fault and its target, such as kill/node/worker-1",
                subject=subject,
            )
        )
    entries = view.journal(Intervened, most=1, target=target)
    if entries and (entries[0].event.verb, entries[0].event.peer) == (verb, peer):
        return done(view, str(entries[0].seq))
    view.trials().prepare()
    return case(view, PlannedFault(verb, target, peer))


def case(view: ClusterView, fault: PlannedFault, happened: ImpactReport | None = None) -> Case:
    """With what was expected of it."""
    trials = view.trials()
    age = view.now - happened["fault"]["at"] if happened else 0.0
    prediction = trials.expected(fault, happened["fault"]["at"] if happened else None)
    if prediction is None:
        return Case(fault, happened, age=age, started=view.cluster.started)
    report = prediction.bill or {}
    return Case(
        fault=fault,
        happened=happened,
        predicted=report if report and PROBLEM not in report else None,
        problem=report.get(PROBLEM, ""),
        is_looking=happened is None and trials.is_looking(prediction.pk),
        position=0 if happened else trials.position(prediction.pk),
        guess=prediction.guess,
        age=age,
        started=view.cluster.started,
    )
