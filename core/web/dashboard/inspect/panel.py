"""What every panel is made of, whatever it is about. `templates/dashboard/inspect/panel.html` shows it, top to
bottom."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.analysis.why.formatting import capitalized
from core.journal.fault_verbs import CHANGES, FAULT_VERBS, HEALS, fault_verb
from core.lib.impairments import BY_VERB
from core.lib.language import marked, tr
from core.models import State
from core.web.dashboard.inspect.hands import Hands

STRENGTHENS = ("promote", "replicate", "hand-back")  # they heal, though nothing was broken
LABELS = {
    # verb → the label of its button
    "kill": marked("Kill"),
    "restart": marked("Restart"),
    "pause": marked("Pause"),
    "resume": marked("Resume"),
    "promote": marked("Promote"),
    "wipe": marked("Wipe"),
    "heal": marked("Reconnect"),
}
ORDERS = {
    # verb → the same with its target and its peer
    "partition": marked("Partition {target} from {peer}"),
    "switch": marked("Switch {target} to {peer}"),
    "load": marked("Send {peer} requests/s to {target}"),
    "exhaust": marked("Exhaust {peer} on {target}"),
}
WITH_ARGUMENT = frozenset({*BY_VERB, "split", "deliver", "discard", "prevote"})


class Why(NamedTuple):
    """The sentence on top: a question a learner has, and its answer. `is_wrong` when it tells of trouble."""

    text: str
    is_wrong: bool


def well(text: str) -> Why:
    """Of what is as it should be."""
    return Why(text, is_wrong=False)


def wrong(text: str) -> Why:
    """Of trouble: the panel's first sentence is red."""
    return Why(text, is_wrong=True)


def at_work(work: str) -> Why:
    """Of a process that does what it is for; `work` is marked."""
    return well(tr("What does it do? {work}", work=tr(work)))


class Reason(NamedTuple):
    """A clause of an answer of `core/analysis/why`, or what happens next, and the link to its proof: its text, where
    it leads, and what it shows there. `verdict`: holds, waits, fails; or next."""

    text: str
    verdict: str
    label: str
    link: str
    shows: str = ""


class Reasons(NamedTuple):
    """What stands below the first sentence of a panel; `proof` is that of the sentence itself, if the answer gave it."""

    proof: Reason | None
    clauses: tuple[Reason, ...]
    next: tuple[Reason, ...]
    advice: str = ""


@dataclass(frozen=True, slots=True)
class Act:
    """A button: do `verb` to `target`, and for wires to its `peer`. `label` is its text, if not the verb."""

    verb: str
    target: str
    peer: str = ""
    label: str = ""

    @property
    def id(self) -> str:
        """Names the button by what it does: a panel that is renewed moves buttons, and must never turn one into another
        under somebody's finger."""
        return re.sub(r"[^\w-]+", "-", f"{self.verb}-{self.target}-{self.peer}")

    @property
    def foreseen(self) -> str:
        """The panel in which one can look what it would do; nothing for what is not worth it."""
        return f"predict/{self.verb}/{self.target}" if self.verb in ("kill", "fill") else ""

    @property
    def impact_panel(self) -> str:
        """The address of the impact report of the fault that this action fixes. Empty if it fixes none."""
        return f"fault/{self.target}" if self.tone == HEALS and self.verb not in STRENGTHENS else ""

    @property
    def tone(self) -> str:
        """Its colour: breaks, heals, or none."""
        fault = FAULT_VERBS.get(self.verb)
        return fault.effect if fault and fault.effect != CHANGES else ""

    @property
    def text(self) -> str:
        """Its text."""
        return self.label or (tr(LABELS[self.verb]) if self.verb in LABELS else self.verb.capitalize())

    @property
    def order(self) -> str:
        """`Kill node/worker-1`, `Cut node/worker-1 from apiserver`."""
        template = ORDERS.get(self.verb) or fault_verb(self.verb).to_do
        message = capitalized(tr(template))  # unfilled, for a name stays small
        order = message.format(target=self.target, peer=self.peer).strip()
        return f"{order} {self.peer}" if self.verb in WITH_ARGUMENT and self.peer else order


class ActiveFault(NamedTuple):
    """An active impairment in words, and the button that ends it."""

    text: str
    cure: Act


class Degradable(NamedTuple):
    """The active impairments of a panel's subject. With a `target`, the panel has a button to inject more."""

    target: str
    active: tuple[ActiveFault, ...]


@dataclass(frozen=True, slots=True)
class Panel:
    """One thing, looked into.

    kick      what kind of thing it is
    tone      the colour of its system: etcd, api, ctl, sch, node, net, run
    figures   (name, value): the few numbers that are seen at a glance
    notes     what must be known to read the panel rightly: what is simulated, what may be old
    acts      what can be done to it
    commands  what shows the same on a real cluster
    facts     what `facts.py` read, for the part of the template that is its own
    rows      what of that part are words already, by the names the template knows them by
    yaml      the object as it is stored, highlighted
    reasons   why that is so, clause by clause, of what waits or fails
    hands     what can be done to that object by kubectl, and here by buttons
    """

    kick: str
    title: str
    tone: str
    why: Why
    figures: tuple[tuple[str, Any], ...] = ()
    notes: tuple[str, ...] = ()
    acts: tuple[Act, ...] = ()
    commands: tuple[str, ...] = ()
    facts: Any = None
    rows: Mapping[str, Any] = field(default_factory=dict)
    yaml: str = ""
    reasons: Reasons | None = None
    hands: Hands | None = None
    degradable: Degradable | None = None


def lifecycle(target: str, state: str) -> tuple[Act, ...]:
    """The buttons that fit the state of a process or a machine."""
    match state:
        case State.STOPPED:
            return (Act("restart", target),)
        case State.PAUSED:
            return Act("resume", target), Act("kill", target)
    return Act("kill", target), Act("pause", target)
