r"""The condition that a field has one value of a goal.

In a text, `*` stands for any characters, and a text such as `>=2` is a comparison. A backslash makes either literal.

Where a value has several spellings, the condition tests the author's own first. The feedback then quotes that one.
"""

import operator
import posixpath
import re
from math import isfinite

from core.kubernetes.runtime.references import DOCKER_HUB, BadReference, parse_reference
from core.lib.kube import quantities
from core.lib.kube.numbers import INT64_MAX
from core.teaching.exercise_format.declared_goals.cel_text import all_of, any_of, literal

ANY = "*"
WILDCARD = re.compile(r"(?<!\\)\*")
COMPARISON = re.compile(r"(>=|<=|==|!=|>|<) *(-?\d{1,18}(?:\.\d{1,9})?[A-Za-z]{0,2})")
OPERATORS = {
    ">=": operator.ge,
    "<=": operator.le,
    "==": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    "<": operator.lt,
}
SPECIAL = re.compile(r"[\\.+*?()|\[\]{}^$]")  # in a regular expression
HUB_PREFIX = r"((index\.)?docker\.io/)?(library/)?"
SAME_DIRECTORY = r"(\.?/)*"  # repeated slashes, and `./`


class BadValue(ValueError):
    """No field can have this value. `str()` completes a sentence that starts with the field's path."""


def escaped(text: str) -> str:
    """Return the value of a goal that matches exactly this text."""
    return f"\\{text}" if comparisons(text) else text.replace("*", r"\*")


def unescaped(text: str) -> str:
    """Return the text that a value without wildcards matches."""
    return text[1:] if text.startswith("\\") and comparisons(text[1:]) else text.replace(r"\*", "*")


def has_wildcard(text: str) -> bool:
    """Return whether a value has a `*` that is not escaped."""
    return bool(WILDCARD.search(text))


def comparisons(value: object) -> list[tuple[str, str]]:
    """Return the operators and operands of a value such as `>=2` or `>=2, <5`, or nothing for any other value."""
    found = [COMPARISON.fullmatch(part.strip()) for part in value.split(",")] if isinstance(value, str) else []
    return [(each[1], each[2]) for each in found if each] if all(found) else []


def text_condition(field: str, text: str) -> str:
    """Compare a string. A comparison reads it as a quantity."""
    if comparisons(text):
        return all_of(f"isQuantity({field})", quantity_condition(field, text))
    match [literal(unescaped(part)) if part else "" for part in WILDCARD.split(text)]:
        case [whole]:
            return f"{field} == {whole or literal('')}"
        case [start, ""]:
            return f"{field}.startsWith({start or literal('')})"
        case ["", end]:
            return f"{field}.endsWith({end})"
        case ["", middle, ""] if middle:
            return f"{field}.contains({middle})"
    return _matches(field, _pattern(text))


def number_condition(field: str, value: object, *, is_whole: bool = True) -> str:
    """Compare a number. Raises BadValue."""
    tests = comparisons(value) or [("==", str(value))]
    return all_of(*(f"{field} {sign} {_number(operand, is_whole)}" for sign, operand in tests))


def accepts_zero(value: object) -> bool:
    """Return whether 0 meets a valid number or comparison."""
    return all(OPERATORS[sign](0, float(operand)) for sign, operand in comparisons(value) or [("==", str(value))])


def quantity_condition(field: str, text: str) -> str:
    """Compare amounts, so that `0.5` equals `500m`. Raises BadValue."""
    tests = []
    for sign, operand in comparisons(text) or [("==", text)]:
        try:
            quantities.parse(operand)
        except quantities.BadQuantity:
            raise BadValue(f"must be a quantity such as 500m or 1Gi, or a comparison, not {text!r}") from None
        tests.append(f"quantity(string({field})).compareTo(quantity({literal(operand)})) {sign} 0")
    return all_of(*tests) if comparisons(text) else any_of(f"{field} == {literal(text)}", *tests)


def image_condition(field: str, text: str) -> str:
    """Accept an image with or without Docker Hub's prefixes and the tag `latest`. Raises BadValue."""
    if has_wildcard(text):
        name = re.sub(f"^{HUB_PREFIX}", "", text)
        pattern = f"{_pattern(name[:-2])}([:@].*)?" if name.endswith(":*") else _pattern(name)
        return any_of(text_condition(field, text), _matches(field, HUB_PREFIX + pattern))
    try:
        image = parse_reference(text)
    except BadReference:
        raise BadValue(f"must be an image such as nginx:1.27, not {text!r}") from None
    name = _pattern(image.repository_name)
    if image.registry == DOCKER_HUB:
        name = HUB_PREFIX + _pattern(image.repository.removeprefix("library/"))
    tag = "(:latest)?" if image.tag == "latest" else f":{_pattern(image.tag)}"
    version = f"(:[^@]+)?@{_pattern(image.digest)}" if image.digest else tag
    return any_of(text_condition(field, text), _matches(field, name + version))


def mount_path_condition(field: str, text: str) -> str:
    """Accept a path with any slashes before, between and after its directories."""
    directories = [_pattern(each) for each in posixpath.normpath(f"/{text}").split("/") if each]
    pattern = "/".join(SAME_DIRECTORY + each for each in directories) + r"(/\.?)*"
    return any_of(text_condition(field, text), _matches(field, pattern))


def schedule_condition(field: str, text: str) -> str:
    """Accept any schedule with the same times. Its `*` belongs to the cron format."""
    schedule = literal(unescaped(text))
    return any_of(f"{field} == {schedule}", f"sameSchedule({field}, {schedule})")


def _number(text: str, is_whole: bool) -> str:
    if re.fullmatch(r"-?\d{1,19}", text, re.ASCII) and abs(int(text)) <= INT64_MAX:
        return str(int(text))
    if not is_whole and re.fullmatch(r"-?[0-9]+\.[0-9]+(e[-+]?[0-9]+)?", text) and isfinite(float(text)):
        return text
    raise BadValue(
        f"""must be {"an integer" if is_whole else "a number"}, or a comparison such as ">=2", not {text!r}"""
    )


def _pattern(text: str) -> str:
    return ".*".join(SPECIAL.sub(r"\\\g<0>", unescaped(part)) for part in WILDCARD.split(text))


def _matches(field: str, pattern: str) -> str:
    return f"{field}.matches({literal(f'(?s)^{pattern}$')})"
