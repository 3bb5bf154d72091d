"""The panels of a fault, which compare its actual impact with the prediction and the user's guess."""

from typing import NamedTuple

from core.analysis.incidents.impact.serialization import ImpactReport, is_recovered
from core.analysis.incidents.impact.summary import ASPECTS, Aspect, percent
from core.analysis.incidents.predictions.forecast import AHEAD, AHEAD_MAX
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.impairments import BY_VERB
from core.lib.kube.controlplane import CONTROLLER_PREFIX
from core.lib.language import tr, trc, trn
from core.lib.language.durations import duration
from core.models import State
from core.web.dashboard.inspect.controller.switches import repair_acts
from core.web.dashboard.inspect.fault import facts, words
from core.web.dashboard.inspect.fault.availability import history_rows
from core.web.dashboard.inspect.fault.facts import Case
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.panel import Act, Panel, lifecycle
from core.web.dashboard.inspect.traffic import period_text
from core.web.dashboard.inspect.widgets.strips import Piece, Strip, strip
from core.web.dashboard.templatetags.formatting import clock
from core.web.dashboard.time_links import time_link


def fault(view: ClusterView, subject: str) -> Panel:
    """`subject`: its number in the journal, or its target."""
    return panel(view, facts.done(view, subject))


def predict(view: ClusterView, subject: str) -> Panel:
    """`subject`: kill/node/worker-1 …"""
    return panel(view, facts.thought_of(view, subject))


def panel(view: ClusterView, found: Case) -> Panel:
    """Of both."""
    fault = found.fault
    shown = found.happened or found.predicted
    return Panel(
        kick=tr("impact report") if found.happened else tr("prediction"),
        title=words.title(found),
        tone="api",
        why=words.why(found),
        acts=() if found.happened is None else heals(view, found),
        facts=found,
        rows={
            **history_rows(shown, found.started if found.happened else None, share),
            "remarks": (*words.remarks(found), *_about_roles(view, found)),
            "aspects": [row(found, aspect) for aspect in ASPECTS],
            "strips": [(answers(one, shown["until"]), source(one)) for one in shown["services"]] if shown else [],
            "span": duration(shown["until"]) if shown else "",
            "moves": shown["moved"] if shown else [],
            "action": Act(fault.verb, fault.target, fault.peer, words.action(fault)),
        },
    )


def _about_roles(view: ClusterView, found: Case) -> tuple[str, ...]:
    if not view.manual_roles or found.happened:
        return ()
    return (tr("The prediction assumes that you do none of the work that you have taken over."),)


def heals(view: ClusterView, found: Case) -> tuple[Act, ...]:
    """What mends it, while it is broken."""
    target, peer = found.fault.target, found.fault.peer
    members = {member["name"]: member["state"] for member in view.status["etcd"]["members"]}
    state = view.parts[target].state if target in view.parts else members.get(target, State.RUNNING)
    if target.startswith(CONTROLLER_PREFIX):
        return tuple(act for act in repair_acts(view) if act.target == target)
    if view.is_taken_over(target):
        return ()
    if frozenset((target, peer)) in view.cuts:
        return (Act("heal", target, peer, tr("Reconnect to {peer}", peer=peer)),)
    if impairment := BY_VERB.get(found.fault.verb):
        cures = (each.cure for each in degradable(view, target).active)
        return tuple(cure for cure in cures if (cure.target, cure.peer) == (target, impairment.clear_argument(peer)))
    if found.fault.verb == "split" and view.cuts:
        return (Act("heal", target),)
    return () if state == State.RUNNING else lifecycle(target, state)


class Choice(NamedTuple):
    """One answer to a question. `is_right` is set if the impact report agrees with it."""

    value: str
    text: str
    is_chosen: bool


class Row(NamedTuple):
    """One aspect of the impact: the question, the guess, the prediction, and what happened at which time."""

    key: str
    label: str
    ask: str
    choices: tuple[Choice, ...]
    guessed: str
    was_right: bool | None
    predicted: str
    happened: str
    address: str
    at: str


def row(found: Case, aspect: Aspect) -> Row:
    """What is known about it so far."""
    guess = found.guess.get(aspect.key, "")
    is_asked = bool(aspect.ask) and aspect.is_asked(found.fault.target) and found.predicted is None
    choices = aspect.choices if is_asked else {}
    report = found.happened
    at = aspect.at(report) if report else None
    time = 0.0 if report is None or at is None else report["fault"]["at"] + at
    return Row(
        key=aspect.key,
        label=tr(aspect.label),
        ask=tr(aspect.ask) if is_asked else "",
        choices=tuple(Choice(value, tr(text), value == guess) for value, text in choices.items()),
        guessed=tr(aspect.choices.get(guess, "")),
        was_right=aspect.answer(report) == guess if report and guess and is_over(report, aspect) else None,
        predicted=aspect.describe(found.predicted) if found.predicted else "",
        happened=aspect.describe(report) if report else "",
        address=time_link(time, found.started) if time else "",
        at=clock(time - found.started) if time else "",
    )


def is_over(report: ImpactReport, aspect: Aspect) -> bool:
    """Whether the answer is what it will be: before that no guess is judged."""
    is_pending = aspect.key == "moved" and not is_recovered(report)  # pods can still move while some are missing
    return bool(report["until"] >= (AHEAD_MAX if is_pending else AHEAD)) or aspect.is_known(report)


def source(service: ImpactReport) -> str:
    """Return where the figures of a Service come from."""
    counted = {"requests" in piece for piece in service["pieces"]}
    if len(counted) > 1:
        return tr("partly counted")
    return trc("of requests", "counted") if True in counted else trc("of requests", "estimated")


def answers(service: ImpactReport, until: float) -> Strip:
    """How a Service answered."""
    pieces = (Piece(piece["start"], piece["end"], *share(piece)) for piece in service["pieces"])
    return strip(service["service"], pieces, 0.0, until)


def share(piece: ImpactReport) -> tuple[str, str]:
    """Its tone and its text."""
    if "requests" in piece:
        return period_text(piece["start"], piece["end"], piece["requests"], piece["failed"])
    answering, listed, time = piece["answering"], piece["listed"], duration(piece["end"] - piece["start"])
    if not listed:
        return "bad", tr("no endpoints for {span}", span=time)
    if answering == listed:
        return "ok", trn(
            "{count} of {count} endpoint responds for {span}",
            "{count} of {count} endpoints respond for {span}",
            listed,
            span=time,
        )
    tone = "wait" if answering else "bad"
    return tone, tr("{share} of connections fail for {span}", share=percent(1 - answering / listed), span=time)
