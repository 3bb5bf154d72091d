"""Sizes, ages, tables and `--format`, as Docker prints them. Pure."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

import orjson

from core.lib.kube.go.tabwriter import table
from core.terminal.workstation.docker.errors import DockerError, not_simulated

ACTION = re.compile(r"\{\{([^{}]*)\}\}")
FIELD = re.compile(r'(?:(json|index) +)?(\.[\w.]*)(?: +(?:([0-9]{1,4})|"([^"]*)"))?')
TEMPLATE_MAX = 400
AGES = (
    ("years", 365 * 86400),
    ("months", 30 * 86400),
    ("weeks", 7 * 86400),
    ("days", 86400),
    ("hours", 3600),
    ("minutes", 60),
    ("seconds", 1),
)


def short_id(digest: str) -> str:
    """Return the first 12 digits of a digest."""
    return digest.removeprefix("sha256:")[:12]


def age_text(seconds: float) -> str:
    """Return a duration in its largest unit."""
    ages = (f"{int(seconds // length)} {unit}" for unit, length in AGES if seconds >= 2 * length)
    return next(ages, "1 second" if seconds >= 1 else "Less than a second")


def truncated(text: str, width: int | None) -> str:
    """Return a text on one line, cut to a width."""
    text = text.replace("\n", " ").replace("\t", " ")
    return text if width is None or len(text) <= width else f"{text[: width - 1]}…"


def listing(rows: Sequence[Mapping[str, str]], headings: Mapping[str, str], template: str) -> list[str]:
    """Return the lines of a list: a table with the fields in `headings`, or else what the template makes of each row."""
    template = template.replace("\\t", "\t").replace("\\n", "\n")
    if template in ("", "table"):
        cells = [[row[name] for name in headings] for row in (headings, *rows)]
    elif template.startswith("table "):
        titles = {name: name.upper() for row in rows[:1] for name in row} | dict(headings)
        cells = [render(template.removeprefix("table "), row).split("\t") for row in (titles, *rows)]
    else:
        return [render(template, row) for row in rows]
    return table(cells, 3, 10).rstrip("\n").split("\n")


def render(template: str, value: Any) -> str:
    """Fill in a Go template that has only fields, `json` and `index`. Raises DockerError."""
    if len(template) > TEMPLATE_MAX:
        raise not_simulated(f"a template of more than {TEMPLATE_MAX} characters")
    return ACTION.sub(
        lambda found: _evaluate(found[1].strip(), value), "{{json .}}" if template == "json" else template
    )


def _evaluate(action: str, value: Any) -> str:
    if (found := FIELD.fullmatch(action)) is None:
        raise DockerError(
            "cluster-viz: --format supports only fields, json and index. For more, pipe --format json to jq"
        )
    function, path, number, key = found.groups()
    indexes = [int(number)] if number else [key] if key else []
    for step in (*filter(None, path.split(".")), *indexes):
        try:
            value = value[step]
        except LookupError, TypeError:
            raise DockerError(f'template parsing error: at <{action}>: no entry for key "{step}"') from None
    return orjson.dumps(value).decode() if function == "json" else _go_text(value)


def _go_text(value: Any) -> str:
    if isinstance(value, dict):
        return f"map[{' '.join(f'{key}:{_go_text(each)}' for key, each in sorted(value.items()))}]" if value else "{}"
    if isinstance(value, list | None):
        return f"[{' '.join(map(_go_text, value or ()))}]"
    return str(value).lower() if isinstance(value, bool) else str(value)
