"""Replaces the Secret values and credentials of a saved demo with a placeholder that keeps the script playable."""

import re
from base64 import b64encode
from typing import Any

from core.lib.kube.masking import MASK, masked
from core.teaching.labs.demos.export.masking import Masker, mask_text

PLACEHOLDER = "REDACTED"
SYNTAX = re.compile(r"((?<=\w )secret(?=[ /])|\bsecret:|\bimage[=:] *[^\s,]+)")  # with passwords such as `postgres`
LITERAL = re.compile(r"true|false|\d{1,5}")  # replaced only after its key
NAME = r"(?i)(?:password|passwd|token|api_?key)"
VALUE = r"""["']?((?<=")[^"$\n]+(?=")|(?<=')[^'\n]+(?=')|[^\s"'$`,;{}|&]+)"""
ASSIGNMENTS = [re.compile(f"{NAME}={VALUE}"), re.compile(rf"""{NAME}["']?,?\s+"?value"?: *{VALUE}""")]


def with_placeholders(value: Any, masker: Masker) -> Any:
    """Return a text or a manifest without its confidential values."""
    match value:
        case {"kind": "Secret", "data": dict(data)}:
            placeholders = {key: _base64("{}" if key.startswith(".docker") else PLACEHOLDER) for key in data}
            return with_placeholders(value | {"data": None}, masker) | {"data": placeholders}
        case {"name": str(name), "value": str()} if re.search(f"{NAME}$", name):
            return value | {"value": PLACEHOLDER}
        case dict():
            return {key: each if key == "image" else with_placeholders(each, masker) for key, each in value.items()}
        case list():
            return [with_placeholders(each, masker) for each in value]
    return _text(value, masker) if isinstance(value, str) else value


def _text(text: str, masker: Masker) -> str:
    encoded = {_base64(word + end) for word in masker.words for end in ("", "\n")}
    words = [word for word in masker.words if not LITERAL.fullmatch(word)]
    parts = SYNTAX.split(masked(text, encoded, _base64(PLACEHOLDER)))
    parts[::2] = [masked(part, words) for part in parts[::2]]
    patterns = [*masker.in_text, *ASSIGNMENTS, *[masker.in_output] * ("\n" in text)]
    return mask_text("".join(parts), masker.distinctive, patterns).replace(MASK, PLACEHOLDER)


def _base64(text: str) -> str:
    return b64encode(text.encode()).decode()
