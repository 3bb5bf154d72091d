"""YAML as `sigs.k8s.io/yaml` writes it, and the meaning that it gives to a plain scalar."""

import math
import re
from functools import cmp_to_key
from typing import Any, Final

import yaml

TEXT_TAG = "tag:yaml.org,2002:str"
PLAIN_TAGS = (TEXT_TAG, "tag:yaml.org,2002:yaml")  # the second is PyYAML's for `*`, `&` and `!`
NOT_LETTER = re.compile(r"([0-9]{1,18})|[\W_]")
NUMBER = "a number is out of range"
UNFOLDED = 1 << 20  # a line width
OTHER_BREAKS = re.compile("[\x85\u2028\u2029]")  # line breaks for YAML 1.1, but not for an editor or a browser

NULLS = frozenset(("", "~", "null", "Null", "NULL"))
BOOLEANS: dict[str, bool] = {
    text: value
    for value, words in ((True, "y yes true on"), (False, "n no false off"))
    for word in words.split()
    for text in (word, word.capitalize(), word.upper())
}
INTEGER: Final = re.compile(r"[-+]?(0[bB][01]+|0[oO]?[0-7]+|0[xX][0-9a-fA-F]+|[1-9][0-9]*|0)$")
FLOAT: Final = re.compile(r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$")
NOT_FINITE: Final = re.compile(r"[-+]?\.(inf|Inf|INF)$|\.(nan|NaN|NAN)$")
DATE: Final = re.compile(r"[0-9]{4}-(0?[1-9]|1[0-2])-(0?[1-9]|[12][0-9]|3[01])")
DIGITS_MAX = 70  # more than a 64-bit integer has in binary; Python refuses to read thousands of digits


class YamlError(ValueError):
    """The text is not YAML, or uses a feature that is refused."""


class _Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_text(self, text: str) -> yaml.ScalarNode:
        """Use a literal block for several lines, and double quotes for a string that looks like another type."""
        tag = self.resolve(yaml.ScalarNode, text, (True, False))
        if "\n" in text and not OTHER_BREAKS.search(text):
            return self.represent_scalar(TEXT_TAG, text, "|")
        is_plain = tag in PLAIN_TAGS and not OTHER_BREAKS.search(text) and isinstance(resolve(text), str)
        return self.represent_scalar(TEXT_TAG, text, None if is_plain and not DATE.fullmatch(text) else '"')

    def represent_object(self, value: dict[Any, Any]) -> yaml.MappingNode:
        """Order the keys as go-yaml does."""
        keys = sorted(value, key=cmp_to_key(_compare_keys)) if self.sort_keys else value
        return self.represent_mapping("tag:yaml.org,2002:map", [(key, value[key]) for key in keys])


_Dumper.add_representer(str, _Dumper.represent_text)
_Dumper.add_representer(dict, _Dumper.represent_object)


def _compare_keys(left: Any, right: Any) -> int:
    """At the first difference, signs precede numbers and numbers precede letters. `a2` precedes `a10`."""
    for one, other in zip(str(left), str(right), strict=False):
        if one == other:
            continue
        if one.isalpha() or other.isalpha():
            return -1 if (one.isalpha(), one) < (other.isalpha(), other) else 1
        break
    return -1 if NOT_LETTER.sub(_sortable, str(left)) < NOT_LETTER.sub(_sortable, str(right)) else 1


def _sortable(found: re.Match[str]) -> str:
    return f"1{found[1]:0>18}{len(found[1]):02}" if found[1] else f"0{found[0]}"


def dump(value: Any, *, width: int = UNFOLDED, sort_keys: bool = True) -> str:
    """Return a JSON value as YAML without anchors. Long strings are folded at `width`."""
    return str(yaml.dump(value, Dumper=_Dumper, allow_unicode=True, width=width, sort_keys=sort_keys))


def resolve(text: str) -> Any:
    """What a plain scalar means: nothing, a truth value, a number, else text. Raises YamlError."""
    if text in NULLS:
        return None
    if text in BOOLEANS:
        return BOOLEANS[text]
    if text[0] not in "0123456789+-.":
        return text
    if NOT_FINITE.match(text):
        raise YamlError(f"yaml: {NUMBER}")
    plain = text if text[0] == "." else text.replace("_", "")
    if (integer := _integer(plain)) is not None:
        return integer
    if FLOAT.match(plain) and math.isfinite(number := float(plain)):
        return number
    return text  # as in go-yaml, what overflows a float is a string: a commit hash such as 1234e567


def _integer(plain: str) -> int | None:
    """Return the integer if it fits into 64 bits, signed or unsigned."""
    if len(plain) > DIGITS_MAX or not INTEGER.match(plain):
        return None
    body = plain.lstrip("+-")
    is_octal = len(body) > 1 and body[0] == "0" and body[1].isdigit()  # YAML 1.1: a leading zero means octal
    number = int(plain, 8 if is_octal else 0)
    return number if -(2**63) <= number < 2**64 else None
