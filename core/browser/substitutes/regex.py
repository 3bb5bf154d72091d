"""Replaces `regex` with `re`. Syntax that `re` lacks is translated, or raises NotImplementedError.

`re` cannot stop a match, so `timeout` has no effect. The outer page restarts a worker that hangs.
"""

import logging
import re
from functools import partialmethod
from typing import Any

ASCII, DOTALL, IGNORECASE, POSIX = re.ASCII, re.DOTALL, re.IGNORECASE, 1 << 16
Match, error = re.Match, re.error
TOKEN = re.compile(r"(?s)\\.|\[\^?+\]?+(?:\[:\^?\w+:\]|\\.|[^\]])*+\]|\(\?<(?![=!])|\(\?p\)|\(\?:\(\?i\)")
SET_PART = re.compile(r"(?s)\[:(\^?\w+):\]|\\.|[\[&~|]")
GAP = re.compile(r"bad escape \\[pPKGXRLgh]|unknown (extension|flag)|global flags|look-behind|redefinition|range .*\\")
SPELLINGS = {r"\m": r"\b(?=\w)", r"\M": r"\b(?<=\w)", r"\z": r"\Z", r"\h": r"[ \t]", "(?<": "(?P<", "(?p)": ""}
SPELLINGS["(?:(?i)"] = "(?i:"  # grep puts each pattern into a group
CLASSES = {"alpha": "a-zA-Z", "digit": "0-9", "alnum": "a-zA-Z0-9", "upper": "A-Z", "lower": "a-z", "word": r"\w"}
CLASSES |= {"space": r" \t-\r", "blank": r" \t-\t", "xdigit": "0-9a-fA-F", "punct": r"!-/:-@\[-`{-~"}
CLASSES |= {"print": " -~", "graph": "!-~", "cntrl": r"\x7f\0-\x1f", "ascii": r"\0-\x7f"}


class Pattern[AnyStr: (bytes, str)]:
    """A compiled pattern."""

    def __init__(self, text: str, flags: int = 0, cache_pattern: bool = True) -> None:
        self._is_longest = flags & POSIX or "(?p)" in TOKEN.findall(text)
        try:
            self._re = re.compile(TOKEN.sub(_translate, text), flags & ~POSIX)
        except (error, KeyError) as problem:
            if isinstance(problem, KeyError) or GAP.search(str(problem)) or re.search(r"\(\*[A-Z]", text):
                gap = f"outside the installed product, the regular expression {text}"
                logging.getLogger("core.browser").error("%s is not simulated", gap)  # see `fails_on_internal_error`
                raise NotImplementedError(gap) from None
            raise
        self.groups, self.groupindex, self.findall = self._re.groups, self._re.groupindex, self._re.findall

    def _find(self, method: str, text: str, pos: int = 0, timeout: float | None = None) -> Any:
        found = longer = getattr(self._re, method)(text, pos)
        while self._is_longest and longer and longer.end() < len(text):
            ends_later = f"(?:{self._re.pattern})(?<=(?s:.){{{found.end() + 1}}})"
            longer = re.compile(ends_later, self._re.flags).match(text, found.start())
            found = longer or found
        return found

    search = partialmethod(_find, "search")
    match = partialmethod(_find, "match")
    fullmatch = partialmethod(_find, "fullmatch")


compile = Pattern


def escape(text: str, special_only: bool = True) -> str:
    """Return a pattern that matches `text`."""
    return re.escape(text) if special_only else re.sub(r"\W", r"\\\g<0>", text)


def _translate(token: re.Match[str]) -> str:
    if token[0].startswith("["):
        return "[" + SET_PART.sub(lambda part: CLASSES[part[1]] if part[1] else "\\" + part[0][-1], token[0][1:])
    return SPELLINGS.get(token[0], token[0])
