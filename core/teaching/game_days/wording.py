"""Translates the problems of a run."""

from collections.abc import Iterable

from core.lib.language import translate_noted
from core.teaching.exercise_format.model.lab import Lab


def sentences(lab: Lab, problems: Iterable[str]) -> list[str]:
    """Translate problems, which are sentences of the lab or of the product."""
    own = {each.say for name in ("rules", "wants") for each in getattr(lab.experiment, name, ())}
    return [lab.translations.say(each) if each in own else translate_noted(each) for each in problems]
