"""Asks the room for the cause of the original fault, as a poll with the drill's own choices.

The poll exists only during the debrief, so it needs no place among the questions that a class can keep. Afterward, the
live drill has the number of votes for each choice.
"""

from collections import Counter
from textwrap import shorten

from core.lib.language import ENGLISH, marked, speaking, tr
from core.lib.language.speech import LANGUAGES
from core.models import LiveDrill, OwnPoll
from core.teaching.classes.room import own_polls
from core.teaching.classes.room.chart import Chart
from core.teaching.classes.room.lab_polls import LABEL_MAX
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.parsing.text import displayed_text

QUESTION = marked("What caused the problem in the ticket?")


def show_poll(live: LiveDrill, drill: DrillLab, phase: str) -> None:
    """Put the poll into the room view in place of any other. The caller locks the class, and saves `live.poll`."""
    if live.poll is None:
        live.poll = _new_poll(live, drill)
        live.poll.save()
    own_polls.set_phase(live.poll, phase)


def remove_poll(live: LiveDrill) -> None:
    """Delete the poll with its votes, and keep their numbers. The caller locks the class, and saves `live.debrief`."""
    if live.poll is None:
        return
    counts = _vote_counts(live)
    live.debrief["votes"] = [counts[index] for index in range(len(live.poll.choices))]
    live.poll.delete()
    live.poll = None


def poll_chart(live: LiveDrill, drill: DrillLab, phase: str) -> Chart:
    """Return the part of the poll that a phase shows, also before the poll exists and after it was deleted."""
    try:
        poll = live.poll
    except OwnPoll.DoesNotExist:  # an instructor has just finished the live drill
        live.refresh_from_db(fields=["poll", "debrief"])
        poll = live.poll
    return own_polls.counted_chart(poll or _new_poll(live, drill), phase, _vote_counts(live))


def _vote_counts(live: LiveDrill) -> Counter[int]:
    if live.poll is None:
        return Counter(dict(enumerate(live.debrief.get("votes", ()))))
    return Counter(live.poll.votes.values_list("choice", flat=True))


def _new_poll(live: LiveDrill, drill: DrillLab) -> OwnPoll:
    """Return the poll unsaved. If the drill has more causes than a poll has letters, some wrong ones are left out."""
    causes = drill.cause.choices(drill.card.seed)
    wrong = [cause for cause in causes if cause != drill.cause.cause]
    omitted = wrong[len(own_polls.LETTERS) - 1 :]
    offered = [cause for cause in causes if cause not in omitted]
    question, *choices = original = _texts(drill, offered, ENGLISH)
    translations = {code: dict(zip(original, _texts(drill, offered, code), strict=True)) for code in LANGUAGES}
    correct = offered.index(drill.cause.cause)
    return OwnPoll(course=live.course, question=question, choices=choices, correct=correct, translations=translations)


def _texts(drill: DrillLab, causes: list[str], language: str) -> list[str]:
    """Return the question, followed by the causes without their Markdown."""
    with speaking(language):
        choices = [displayed_text(drill.lab.translations.say(cause)) for cause in causes]
        return [tr(QUESTION), *(shorten(choice, LABEL_MAX, placeholder="…") for choice in choices)]
