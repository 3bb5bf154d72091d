"""The author's view of the dashboard, as the fields of a step."""

import re
from typing import Any

from django.http import HttpRequest

from core.lib.kube.names import ALPHABET
from core.teaching.material.editor.fields import list_in
from core.teaching.parsing.presentation import LEVELS, address_problem, subject_problem
from core.web.dashboard.parts.names import parts_problem

VIEW_FIELDS = ("level", "focus", "highlight", "parts", "browse")
SUBJECTS_MAX = 20
RANDOM = f"[{ALPHABET}]"
GENERATED_NAME = re.compile(rf"((?:pod|container)/[^/]+/[^/]+?)(?:-{RANDOM}{{6,10}})?-{RANDOM}{{5}}(?=/|$)")


def posted_view(request: HttpRequest) -> dict[str, Any]:
    """Return the fields for the view that an action has sent, without any that a step cannot show."""
    level, address, parts = (request.POST.get(name, "").strip() for name in ("level", "browse", "parts"))
    view = {
        "level": level if level in LEVELS else "",
        "focus": _subjects(request.POST.get("focus", ""), is_focus=True),
        "highlight": _subjects(request.POST.get("highlight", ""), is_focus=False),
        "parts": [] if parts_problem(tuple(parts.split())) else parts.split(),
        "browse": "" if not address or address_problem(address) else address,
    }
    return {name: value for name, value in view.items() if value}


def stored_view(fields: dict[str, Any]) -> dict[str, str]:
    """Return the view that the fields of a step or a lab describe. Spaces separate the items of a list."""
    texts = {name: " ".join(map(str, list_in(fields, name))) for name in VIEW_FIELDS}
    return {name: text for name, text in texts.items() if text}


def _subjects(text: str, *, is_focus: bool) -> list[str]:
    """A student's Pods have other names, so a pattern stands for a generated name."""
    subjects = [each for each in text.split()[:SUBJECTS_MAX] if not subject_problem(each, is_focus=is_focus)]
    return list(dict.fromkeys(GENERATED_NAME.sub(r"\1-*", each) for each in subjects))
