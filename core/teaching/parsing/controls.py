"""The groups of controls that a lab can hold back until a step needs them. `static/css/activities.css` hides them."""

import re

from core.teaching.parsing.fields import Fields

FIELD = "controls"
BY_HAND = "by-hand"
CONTROLS = ("clock", "health", "find", "levels", "timeline", "panes", "terminal", "power", "scale", BY_HAND)
MENTIONS = {
    # group → how a lesson names one of its controls, in English or German
    "clock": r"[\d¼]×|\b(the speed|clock|Geschwindigkeit|Tempo|Uhr)\b|\*(Step|Schritt|Pause)\*",
    "health": r"\*(Healthy|Incidents|Faults|Chaos)",
    "find": r"\*(Find|Suchen)\*",
    "levels": r"\*(Cluster|Application|Access|Overview|Components|Internals|Objects|Traffic|Anwendung)\*|Ebene \*",
    "timeline": r"\b(timeline|Zeitleiste)\b",
    "panes": r"(?<!\*)\*(Deployment|Service|Job|CronJob|ConfigMap|Pod with a volume|StatefulSet)\*|\bexample manifest",
    "terminal": r"\b(new|New|second|another|neuen|zweiten) (terminal|tab|Tab)\b"
    r"|\b([Uu]pload (\w+ )?files?|hochladen)\b|\*Upload",
    "power": r"\*(Kill|Restart|Beenden|Neu starten)\*|\b([Kk]ill(?! [$%])|power button|Ein-/Aus-Taste)",
    "scale": r"\*Scale (up|down)\*|\*[+−]\* in (the|its|der|seiner) (row|Zeile)\b",
    BY_HAND: r"\*(Take over|Übernehmen)\*",
}


def mentioned_controls(*texts: str) -> set[str]:
    """Return the groups that a step's text or hints name."""
    words = " ".join(" ".join(texts).split())
    return {name for name, pattern in MENTIONS.items() if re.search(pattern, words)}


def read_controls(fields: Fields, default: tuple[str, ...] = ()) -> tuple[str, ...]:
    """Take the field from `lab.yaml` or from a step. Raises BadLab."""
    names = fields.texts(FIELD, list(default))
    for name in names:
        if name not in CONTROLS:
            fields.report(f"{FIELD!r} can list {', '.join(CONTROLS)}, but not {name!r}", FIELD)
    return names
