"""Recognizes the words of a command that its author did not choose: flags, kinds, programs, verbs and fields. Pure."""

import re
from functools import cache

from core.lib.apimachinery import gotypes
from core.lib.kube.resources import REGISTRY
from core.linux.programs import registry
from core.terminal.kubectl.cli import allowlist

CONTEXT_MAX = 200  # characters before a word that decide its role
BEFORE_FLAG = re.compile(r"(?<!\S)--?(?:[a-z0-9]+-)*\Z")
BEFORE_PROGRAM = re.compile(r"(?:^|[|;&(`#]|\s--|\b(?:sudo|watch|do|then)|\s-c ['\"])\s*\Z", re.MULTILINE)
BEFORE_VERB = re.compile(r"\b(?:kubectl|k)(?: +-n +\S+| +--\S+)*(?: +(?:rollout|set|config|auth))? +\Z")
BEFORE_FIELD = re.compile(r"\b(?:metadata|spec|status)[\w.\[\]*]*\.\Z")
AFTER_KEY = re.compile(r"[\"']?:")
NAME_CHARACTER = re.compile(r"[\w@-]")


def is_fixed_word(text: str, start: int, end: int) -> bool:
    """Return whether the word `text[start:end]` has a fixed meaning at its position."""
    before, word = text[max(start - CONTEXT_MAX, 0) : start], text[start:end]
    if BEFORE_FLAG.search(before):
        return True
    if NAME_CHARACTER.match(before[-1:]) or NAME_CHARACTER.match(text, end):
        return False
    if word in _programs() and BEFORE_PROGRAM.search(before):
        return True
    if word in _verbs() and BEFORE_VERB.search(before):
        return True
    if word in _fields() and (AFTER_KEY.match(text, end) or BEFORE_FIELD.search(before)):
        return True
    return word in _kinds()


@cache
def _kinds() -> set[str]:
    return {name for row in REGISTRY.values() for name in (row.kind, row.singular, row.plural, *row.short_names)}


@cache
def _programs() -> set[str]:
    from core.terminal.workstation import programs  # slow to import

    return {*registry.PROGRAMS, *programs.PROGRAMS}


@cache
def _verbs() -> set[str]:
    return {*allowlist.VERBS, *(part for parts in allowlist.PARTS.values() for part in parts)}


@cache
def _fields() -> set[str]:
    return {field.name for message in gotypes.facts().messages for field in gotypes.fields_of(message)}
