"""A debrief as a Markdown document."""

import re
from collections.abc import Iterator

from core.labs.drills.session import DrillSession
from core.labs.drills.steps import Cause
from core.labs.drills.timeline import timeline_of
from core.labs.parsing.text import TERM, THING
from core.language import tr
from core.workstation.screen import printable


def fenced(text: str, indent: str = "") -> str:
    """Return a code block that no line of `text` can end."""
    fence = "`" * max(3, 1 + max(map(len, re.findall("`+", text)), default=0))
    return "\n".join(indent + line for line in (fence, *printable(text).splitlines(), fence))


def post_mortem(session: DrillSession) -> str:
    """Return the document, in the reader's language. The debrief must be open."""
    return "\n\n".join(filter(None, _blocks(session))) + "\n"


def _blocks(session: DrillSession) -> Iterator[str]:
    drill, result = session.drill, session.result

    def say(text: str) -> str:
        """Translate the author's Markdown, and replace the links that only the lab page understands."""
        plain = TERM.sub(lambda found: found[2] or found[1], drill.lab.translations.say(text))
        return THING.sub(lambda found: found[2] or found[1], plain).strip()

    yield "# " + tr("Post-mortem: {title}", title=say(drill.lab.title))
    yield tr("A simulated incident from the drill `{name}`, seed {seed}.", name=drill.lab.name, seed=drill.card.seed)
    yield from (f"## {tr('Ticket')}", say(drill.ticket.text))
    yield from (f"## {tr('Cause')}", f"`{drill.cause.objects[0]}`: {say(drill.cause.cause)}", say(drill.debrief.text))
    yield f"## {tr('Diagnosis')}"
    if (given := session.record(Cause.kind).given) is None:
        yield tr("You did not give a diagnosis.")
    else:
        choice, cause = drill.cause.chosen(given, drill.card.seed)
        yield tr("Your diagnosis is correct.") if result.is_diagnosed else tr("Your diagnosis is not correct.")
        yield from (fenced(choice), say(cause))
    yield from (f"## {tr('Timeline')}", tr("Times are on the cluster’s clock, in minutes from the start of the drill."))
    for entry in timeline_of(session.run):
        yield f"- **{entry.time}** {entry.title}"
        yield fenced(entry.text, "  ") if entry.text else ""
    yield f"## {tr('The shortest way to the cause')}"
    for clue in drill.debrief.path:
        yield from (fenced(clue.run), say(clue.say))
    yield from (f"## {tr('How to prevent it')}", say(drill.debrief.prevention))
