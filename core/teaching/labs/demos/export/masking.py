"""Masks Secret values, credentials and host paths in the content of an export.

A value such as `1` or `web` also occurs by chance, where a mask would damage the page and give the value away. So how
widely a value is masked depends on its form:

    distinctive        in every string
    a word             in text, but not in the names and keywords that the player reads
    short, or a name   after its key, as a command's input or output, and in captions if `let` has stored it

A public field's value (`public_fields.py`) counts as a name. After that field's name, it is masked only in a Secret.
"""

import re
from collections.abc import Iterable
from functools import cache
from html import escape, unescape
from pathlib import Path
from typing import Any

from django.conf import settings

from core.lib.kube import masking
from core.lib.kube.masking import LENGTH_MIN, LONG_MIN, forms_of, is_distinctive
from core.models import Cluster, DemoRun, Revision
from core.teaching.labs.demos.export.public_fields import public_fields
from core.teaching.labs.demos.export.secret_values import CREDENTIALS, entries_of, is_about_secret
from core.teaching.labs.demos.script import Script
from core.teaching.labs.parsing.text import html
from core.web.dashboard.history.diffs import HIDDEN
from core.web.dashboard.recording.contents import TEXT_FIELDS

HTML_FIELDS = ("caption", "panel", "part")
TAG_AND_TEXT = re.compile(r"(<nav.*?</nav>|<[^>]*>)([^<]*)", re.DOTALL)
ATTRIBUTE = re.compile(r'([\w-]+)="([^"]*)"')
LINE_BREAKING = re.compile(r'<span class="name">([^<]*)</span>|<wbr>')
START = r"(?:(?<![\w-])|(?<= -\w)|(?<=\\n))"  # also after a short flag, as in `mysql -pVALUE`, or after `\n`
SEPARATOR = r"""[\\"']*[=:] *[\\"']*"""  # between a key and its value
CREDENTIAL_KEY = re.compile(r"(?i)pass|pwd|pin|token|key|secret")
END = r"(?![\w-]|\.\w)"


def masked(content: Any, cluster: Cluster, script: Script) -> Any:
    """Return JSON `content` with masks. Call it after the script has been played on the cluster."""
    records = DemoRun.objects.get(cluster=cluster).acts.values()
    commands = [each for record in records for each in record.get("said", ())]
    return Masker(cluster, script, commands).walk(content)


class Masker:
    """Knows the confidential values of one demo."""

    def __init__(self, cluster: Cluster, script: Script, commands: list[list[str]]) -> None:
        entries = set(entries_of(cluster, script, commands))
        values = {form for _, value in entries for form in forms_of(value) if form.strip("|>-")}
        object_keys = Revision.objects.filter(cluster=cluster).values_list("key", flat=True)
        names = {name for key in object_keys for name in key.split("/")}
        settings_in_secrets = values - {value for key, value in entries if CREDENTIAL_KEY.search(key)}
        fields = public_fields(cluster, names) if settings_in_secrets else set()
        public = sorted((name, value) for name, value in fields if value in settings_in_secrets)
        names |= {value for _, value in public}
        self.words = {value for value in values - names if len(value) >= LENGTH_MIN}
        distinctive = {word for word in self.words if len(word) >= LONG_MIN and is_distinctive(word)}
        paths = [settings.DATA_DIR, settings.BASE_DIR, Path.home()]
        distinctive |= {str(path) for path in paths if len(path.parts) > 2}  # nodes and containers have /root and /app
        self.values, self.distinctive = values, distinctive
        self.words |= distinctive
        stored = values & {output.strip() for line, output in commands if line.startswith("let ")}
        keys = _any_of(key for key, _ in entries)
        after_key = f"(?:{keys}){SEPARATOR}({_any_of(values)}){END}"
        public_field = "|".join(f"{re.escape(name)}{SEPARATOR}{re.escape(value)}{END}" for name, value in public)
        self._in_secret = re.compile(START + after_key)
        self._in_text = [
            *CREDENTIALS,
            re.compile(f"{START}(?!{public_field or '(?!)'}){after_key}"),
            re.compile(rf"""\b(?:echo|printf) (?:-n |["']?%s["']? )?["']?({_any_of(values)})["']? *[|>]"""),
        ]
        self.in_captions = re.compile(f"{START}({_any_of(stored)}){END}")
        self.in_output = re.compile(rf"^(?:\w+=)?({_any_of(values)})$", re.MULTILINE)
        rendered = (html(value).strip().removeprefix("<p>").removesuffix("</p>") for value in self.words)
        self.as_markdown = re.compile(_any_of(form for form in rendered if "<" in form))
        self._string = cache(self._mask_string)

    def patterns_for(self, text: str) -> list[re.Pattern[str]]:
        """Return the patterns whose first group is confidential in a text."""
        return [*self._in_text, self._in_secret] if is_about_secret(text) else [*self._in_text]

    def walk(self, value: Any, field: str = "") -> Any:
        """Mask all strings of a JSON value."""
        if isinstance(value, dict):
            return {self.walk(name): self.walk(part, name) for name, part in value.items()}
        if isinstance(value, list | tuple):
            return [self.walk(item, field) for item in value]
        return self._string(value, field) if isinstance(value, str) else value

    def _mask_string(self, text: str, field: str) -> str:
        if field in HTML_FIELDS and "<" in text:
            plain = LINE_BREAKING.sub(r"\1", text)
            result = TAG_AND_TEXT.sub(lambda found: self._element(found, field), self.as_markdown.sub(HIDDEN, plain))
            return text if result == plain else result
        is_text = field in (*TEXT_FIELDS, "value", "title") or (field != "class" and (" " in text or "=" in text))
        if is_text:
            return _mask(text, self.words, self.patterns_for(text))
        return _mask(text, self.distinctive, CREDENTIALS)

    def _element(self, found: re.Match[str], field: str) -> str:
        def attribute(pair: re.Match[str]) -> str:
            return f'{pair[1]}="{_escaped(self._string(unescape(pair[2]), pair[1]), pair[2])}"'

        tag, text = found.groups()
        patterns = self.patterns_for(unescape(text))
        if field == "caption":
            patterns.append(self.in_captions)
        if tag.startswith(("<samp", "<pre")):
            patterns.append(self.in_output)
        return ATTRIBUTE.sub(attribute, tag) + _escaped(_mask(unescape(text), self.words, patterns), text)


def _mask(text: str, values: Iterable[str], patterns: Iterable[re.Pattern[str]]) -> str:
    text = masking.masked(text, values)
    for pattern in patterns:
        text = pattern.sub(_hide_group, text)
    return text


def _any_of(values: Iterable[str]) -> str:
    return "|".join(map(re.escape, sorted(filter(None, values), key=len, reverse=True))) or "(?!)"


def _hide_group(found: re.Match[str]) -> str:
    return found.string[found.start() : found.start(1)] + HIDDEN + found.string[found.end(1) : found.end()]


def _escaped(text: str, original: str) -> str:
    return original if text == unescape(original) else escape(text)
