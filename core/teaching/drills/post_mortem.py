"""A debrief as a Markdown document."""

import re
from collections.abc import Callable, Iterator

from core.lib.language import decimal, tr
from core.teaching.drills.goal_list import goal_states, task_score
from core.teaching.drills.goal_points import GoalPoints, Score
from core.teaching.drills.outage_debrief import outage_context
from core.teaching.drills.path_output import path_outputs
from core.teaching.drills.session import DrillSession
from core.teaching.drills.steps import Cause
from core.teaching.drills.timeline import timeline_of
from core.teaching.drills.worked_repair import worked_repair
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.parsing.text import TERM, THING
from core.terminal.workstation.screen import printable


def fenced(text: str, indent: str = "", language: str = "") -> str:
    """Return a code block that no line of `text` can end."""
    fence = "`" * max(3, 1 + max(map(len, re.findall("`+", text)), default=0))
    return "\n".join(indent + line for line in (fence + language, *printable(text).splitlines(), fence))


def post_mortem(session: DrillSession) -> str:
    """Return the document, in the reader's language. The debrief must be open."""
    return "\n\n".join(filter(None, _blocks(session))) + "\n"


def _incident(session: DrillSession, say: Callable[[str], str]) -> Iterator[str]:
    drill = session.drill
    yield tr("A simulated incident from the drill `{name}`, seed {seed}.", name=drill.lab.name, seed=drill.card.seed)
    yield from (f"## {tr('Ticket')}", say(drill.ticket.text))
    yield from (f"## {tr('Cause')}", f"`{drill.cause.objects[0]}`: {say(drill.cause.cause)}", say(drill.debrief.text))
    if not session.policy.is_live:  # a class votes on the diagnosis instead
        yield from _diagnosis(session, say)
    if outage := outage_context(session, say):
        yield "## " + tr("How the outage spreads if you do nothing (the ticket opens at 0:00)")
        yield from (f"1. **{link.time}** {link.text}" for link in outage["chain"])
        yield "{title}. {readings}.".format_map(outage["chart"]["plots"][0]) if outage["chart"] else ""
        yield "## " + tr("The source, and what we simplified")
        yield from (f"{outage['source'].title}: <{outage['source'].url}>", outage["simplified"])


def _diagnosis(session: DrillSession, say: Callable[[str], str]) -> Iterator[str]:
    drill, result = session.drill, session.result
    yield f"## {tr('Diagnosis')}"
    if (given := session.record(Cause.kind).given) is None:
        yield tr("You did not give a diagnosis.")
    else:
        choice, cause = drill.cause.chosen(given, drill.card.seed)
        yield tr("Your diagnosis is correct.") if result.is_diagnosed else tr("Your diagnosis is not correct.")
        yield from (fenced(choice), say(cause))


def _points(points: Score | GoalPoints) -> str:
    earned, maximum = decimal(f"{points.earned:g}"), decimal(f"{points.maximum:g}")
    return tr("Points: {earned} of {maximum}", earned=earned, maximum=maximum)


def _task(session: DrillSession, say: Callable[[str], str]) -> Iterator[str]:
    drill, goals = session.drill, goal_states(session)
    score = task_score(session, goals)
    yield tr("The task `{name}`, seed {seed}.", name=drill.lab.name, seed=drill.card.seed)
    yield from (f"## {tr('Ticket')}", say(drill.ticket.text), f"## {tr('Goals')}")
    yield _points(score)
    for goal, points in zip(goals, score.goals, strict=True):
        box = "[x]" if goal.status == StepStatus.PASSED else "[ ]"
        yield f"- {box} **{say(goal.name)}** ({_points(points)}) {say(goal.text)}".rstrip()
        yield fenced(goal.reason, "  ") if goal.reason else ""
    yield from (f"{tr(label)}: {decimal(f'{change:+g}')}" for label, change in score.adjustments)
    yield from (f"## {tr('Debrief')}", say(drill.debrief.text))


def _blocks(session: DrillSession) -> Iterator[str]:
    drill = session.drill

    def say(text: str) -> str:
        """Translate the author's Markdown, and replace the links that only the lab page understands."""
        plain = TERM.sub(lambda found: found[2] or found[1], drill.lab.translations.say(text))
        return THING.sub(lambda found: found[2] or found[1], plain).strip()

    yield "# " + tr("Post-mortem: {title}", title=say(drill.lab.title))
    yield from _task(session, say) if drill.card.is_task else _incident(session, say)
    yield from (f"## {tr('Timeline')}", tr("Times are on the cluster’s clock, in minutes from the start of the drill."))
    for entry in timeline_of(session.run):
        yield f"- **{entry.time}** {entry.title}"
        yield fenced(entry.text, "  ") if entry.text else ""
    if drill.debrief.path:
        yield "## " + (tr("Useful commands") if drill.card.is_task else tr("The shortest way to the cause"))
    for clue, output in path_outputs(session.run.cluster, drill.debrief.path):
        yield from (fenced(clue.run, language="sh"), fenced(output), say(clue.say))
    if commands := worked_repair(drill.scripts):
        yield "## " + (tr("One way to solve it") if drill.card.is_task else tr("One way to repair it"))
        yield fenced(commands, language="sh")
    if drill.debrief.prevention:
        yield from (f"## {tr('How to prevent it')}", say(drill.debrief.prevention))
