"""`str.format` without attribute or index lookups, which are how it escapes a sandbox in real Python."""

import re
from collections.abc import Mapping, Sequence
from string import Formatter
from typing import Any

from core.lib.language import phrase
from core.teaching.exercise_format.code import values
from core.teaching.exercise_format.code.budget import PYTHON_SAYS, Budget, Stopped

SPEC = re.compile(r"(.?[<>^])?[+ -]?[0-9]{0,3},?(\.[0-9]{1,2})?[bdefgsxX%]?")  # at most 999 characters wide
BAD_FIELD = phrase("format has no argument for the field `{field}`; a field is empty, a position or a name")
BAD_SPEC = phrase("format does not support `{spec}` for {what}")


def formatted(template: str, given: Sequence[Any], named: Mapping[str, Any], budget: Budget) -> str:
    """Return `template.format(*given, **named)`, paying for each part before it is added. Raises Stopped."""
    budget.spend(len(template) + 1)
    try:
        pieces = list(Formatter().parse(template))
    except ValueError as error:
        raise Stopped(PYTHON_SAYS.format(error_of_python=str(error))) from None
    arguments = {str(position): value for position, value in enumerate(given)} | dict(named)
    parts, automatic = [], 0
    for literal, field, spec, conversion in pieces:
        parts.append(literal)
        if field is None:
            continue
        name = field or str(automatic)
        automatic += not field
        if name not in arguments:
            raise Stopped(BAD_FIELD.format(field=name[:20]))
        parts.append(_field(arguments[name], spec or "", conversion, budget))
    return "".join(parts)


def _field(value: Any, spec: str, conversion: str | None, budget: Budget) -> str:
    if conversion not in (None, "r", "s"):
        raise Stopped(BAD_SPEC.format(spec=f"!{conversion}", what=values.word(value)))
    text = values.in_words(value, budget, int(conversion == "r"))
    if not spec:
        return text
    refused = Stopped(BAD_SPEC.format(spec=f":{spec[:20]}", what=values.word(value)))
    if not SPEC.fullmatch(spec):
        raise refused
    try:
        text = format(value if type(value) in values.NUMBERS and not conversion else text, spec)
    except ValueError:
        raise refused from None
    budget.spend_on(text)
    return text
