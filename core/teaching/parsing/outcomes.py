"""Reads `outcomes`: what a learner can do after a lab."""

from core.teaching.parsing.fields import Fields

FIELD = "outcomes"
OUTCOMES_MAX = 6


def read_outcomes(card: Fields) -> tuple[str, ...]:
    """Return the outcomes that `lab.yaml` lists, and report a list that the lab's last step could not show."""
    outcomes = card.take(FIELD, list, [])
    if not all(isinstance(each, str) and each.strip() for each in outcomes):
        card.report(f"each entry of {FIELD!r} must be a text; put it in quotes if it contains a colon", FIELD)
        return ()
    if len(outcomes) > OUTCOMES_MAX:
        card.report(f"{FIELD!r} has {len(outcomes)} entries; keep at most {OUTCOMES_MAX}", FIELD)
    return tuple(each.strip() for each in outcomes)
