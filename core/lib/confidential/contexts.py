"""Reads the text around a value: does it mark the value as a password, or as a part of the syntax?"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial

from core.lib.confidential.spans import Span
from core.lib.confidential.texts import is_about_secret
from core.lib.confidential.words import PASSWORD_KEY, Value, is_distinctive, is_setting, is_telling

CONTEXT_MAX = 200  # characters before a value
SCAN_MAX = 100  # values; with more, the patterns are quicker than a search for each
WORD = r"[\w.-]++"
ASSIGNMENT = re.compile(rf"""(?<![\w.-])(?=({WORD})[\\"']*+(=|: *+)[\\"']*+([^\s\\"',;&|}})]{{1,300}}+))""")
VARIABLE = re.compile(rf"""name"?: *"?({WORD})"?,?\s+"?value"?: *["']?([^\s"',}}]++)""")
PASSWORD_ARGUMENT = re.compile(
    r"""(?:://[^\s/:@]*+:(?=[^\s/@]++@)|\b(?:mysql|mariadb)[^;|&\n]{0,200}? -p|\bredis-cli[^;|&\n]{0,200}? -a """
    r"""|(?:password|requirepass) (?=\S++\s*+(?:$|-))| (?:-u|--user) [^\s:]++:)["']?([^\s"'@;&|]++)""",
    re.MULTILINE,
)
LISTED_ARGUMENT = re.compile(  # in a manifest's `args`, as YAML or JSON
    r"""(?:(?<![\w-])--[\w-]*(?:password|requirepass)|\bredis-cli[^;|&]{0,200}?[\s"']-a)"""
    r"""["']?(?:,\s*+|\s++- )["']?([^\s"',\]]++)"""
)
PRINTED = re.compile(r"""\b(?:echo|printf) (?:-n |["']?%s["']? )?["']?([^\s"']++)["']? *[|>]""")
REFERENCE_KEY = re.compile(r"(?i)^-*(?:key|secret)$|name$|ref$|file$|topologykey")
BEFORE_FLAG = re.compile(r"""(?:^|[\s"'\[])--$""")
BEFORE_IMAGE = re.compile(r"""\bimage["']?[=:] *["']?[\w./-]*$""")
SCHEME_END = re.compile(r"[a-z+]*://")


class PublicValues:
    """Values that also occur by chance. They are confidential only where the text gives them as a password."""

    def __init__(self, values: Iterable[Value]) -> None:
        self._keys: dict[str, set[str]] = {}
        for value in values:
            self._keys.setdefault(value.text, set()).add(value.key)
        self._passwords = {text for text, keys in self._keys.items() if not all(map(is_setting, keys))}

    def spans(self, text: str, key: str = "") -> Iterator[Span]:
        """Yield the occurrences after a key or a flag. `key` is that of the whole text, if it has one."""
        if len(self._keys) <= SCAN_MAX and not any(each in text for each in self._keys):
            return
        if key and self._is_password(key, text):
            yield Span(0, len(text), text)
        is_in_secret = cache(partial(is_about_secret, text))
        for found in ASSIGNMENT.finditer(text):
            if found[3] not in self._keys:
                continue
            if self._is_password(found[1], found[3]) or self._is_entry(found, is_in_secret):
                yield Span(*found.span(3), found[3])
        for found in VARIABLE.finditer(text):
            if self._is_password(found[1], found[2]):
                yield Span(*found.span(2), found[2])
        for found in (*PASSWORD_ARGUMENT.finditer(text), *LISTED_ARGUMENT.finditer(text)):
            if found[1] in self._passwords:
                yield Span(*found.span(1), found[1])
        for found in PRINTED.finditer(text):
            if found[1] in self._keys:
                yield Span(*found.span(1), found[1])

    def _is_password(self, key: str, text: str) -> bool:
        is_password_key = PASSWORD_KEY.search(key) and not REFERENCE_KEY.search(key)
        return bool(is_password_key) and text in self._passwords and text not in ("true", "false")

    def _is_entry(self, found: re.Match[str], is_in_secret: Callable[[], bool]) -> bool:
        """Whether a value follows its own key, in a Secret or in a list of variables."""
        text, (key, separator, value) = found.string, found.groups()
        if not any(own and (key == own or key.endswith(f"_{own}")) for own in self._keys[value]):
            return False
        is_variable = separator == "=" and text[found.start() - 1 : found.start()] in ("", "\n") and "_" in key
        return is_variable or is_in_secret()


def is_syntax(text: str, span: Span) -> bool:
    """Return whether a plain word is a URL's scheme, a flag or a short word of an image's name here."""
    if is_distinctive(span.value):
        return False
    before = text[max(0, span.start - CONTEXT_MAX) : span.start]
    is_image = not is_telling(span.value) and BEFORE_IMAGE.search(before)
    return bool(is_image or SCHEME_END.match(text, span.end) or BEFORE_FLAG.search(before))
