"""Reduces a message to the text that `messages.yaml` allows. Pure.

A message can quote any part of a manifest, and any output of a program, so no search for credentials would find them all.
"""

import re
from importlib.resources import files

import yaml

from core.lib.kube.remembering import remembered
from core.web.dashboard.history.diffs import HIDDEN

LENGTH_MAX = 2048
PLACEHOLDERS = {"{}": r"[\w.:/@-]{1,320}", "{list}": r"[\w./, -]*", "{rest}": ".*", "{next}": "(?P<next>)"}
UNKNOWN_TEXT = re.compile(r"[^\s:,.](?:.*[^\s:,.])?", re.DOTALL)  # without the punctuation around it


def _pattern(template: str) -> re.Pattern[str]:
    parts = re.split(r"(\{\w*\})", template)
    return re.compile("".join(PLACEHOLDERS.get(part) or re.escape(part) for part in parts))


_ALLOWED = yaml.safe_load((files("core.web.dashboard.recording") / "messages.yaml").read_text())
BEGINNINGS = [_pattern(line) for line in _ALLOWED["beginnings"].splitlines()]
PHRASE = re.compile(f"({'|'.join(map(re.escape, _ALLOWED['phrases'].splitlines()))})")


@remembered(4096)
def shareable(message: str) -> str:
    """Return the message with `HIDDEN` in place of all text that is not known to be safe."""
    message, end = message[:LENGTH_MAX], 0
    while matches := [match for pattern in BEGINNINGS if (match := pattern.match(message, end))]:
        longest = max(matches, key=lambda match: match.end())
        end = longest.end()
        if longest.lastgroup != "next":
            break
    parts = PHRASE.split(message[end:])
    parts[::2] = [UNKNOWN_TEXT.sub(HIDDEN, part) for part in parts[::2]]
    return message[:end] + "".join(parts)
