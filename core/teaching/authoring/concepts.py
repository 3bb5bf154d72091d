"""Checks that a lab teaches the concepts that its `lab.yaml` lists."""

import re

from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.parsing.fields import BadLab
from core.teaching.parsing.text import displayed_text


def concept_problems(lab: Lab) -> list[BadLab]:
    """Report each concept that no step mentions. Case does not matter, and a word may have an ending."""
    text = " ".join(displayed_text(each) for step in lab.steps for each in (step.text, step.result))
    return [
        BadLab(CARD, 1, f"the concept {concept!r} does not occur in {LESSON}; teach it or remove it from 'concepts'")
        for concept in lab.concepts
        if not re.search(rf"(?<!\w){re.escape(concept)}", text, re.IGNORECASE)
    ]
