"""Renders highlighted JSON, for files that are JSON on a real node, such as the `config.json` that runc reads."""

import json
import re

from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from core.lib.kube.objects import Obj

LINE = re.compile(r'^(\s*)("(?:[^"\\]|\\.)*"): (.*?)(,?)$')
PLAIN = re.compile(r"-?\d+(\.\d+)?|true|false|null")


def highlighted(obj: Obj) -> SafeString:
    """Escaped HTML with a class for keys, numbers and texts."""
    text = json.dumps(obj, indent=2, ensure_ascii=False)
    return mark_safe("\n".join(map(_line, text.splitlines())))  # every part is escaped in _line


def _line(line: str) -> str:
    found = LINE.match(line)
    if not found:
        return escape(line)
    indent, key, value, comma = found.groups()
    kind = "number" if PLAIN.fullmatch(value) else "text" if value[0] == '"' else ""
    tail = f'<span class="{kind}">{escape(value)}</span>' if kind else escape(value)
    return f'{indent}<span class="key">{escape(key)}</span>: {tail}{comma}'
