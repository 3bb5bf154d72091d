"""The groups of controls that a lab can hold back until a step needs them. `static/css/activities.css` hides them."""

from core.teaching.labs.parsing.fields import Fields

FIELD = "controls"
CONTROLS = ("clock", "health", "find", "levels", "timeline", "panes", "terminal")


def read_controls(fields: Fields, default: tuple[str, ...] = ()) -> tuple[str, ...]:
    """Take the field from `lab.yaml` or from a step. Raises BadLab."""
    names = fields.texts(FIELD, list(default))
    for name in names:
        if name not in CONTROLS:
            fields.report(f"{FIELD!r} can list {', '.join(CONTROLS)}, but not {name!r}", FIELD)
    return names
