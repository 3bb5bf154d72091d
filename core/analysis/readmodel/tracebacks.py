"""Finds the objects that a reader was reading when it raised an exception."""

import dis
from collections.abc import Iterator
from types import TracebackType

TUPLE_MAX = 4  # items; a longer one is a list of objects, which singles out none


def dicts_in(step: TracebackType) -> list[dict[str, object]]:
    """Return the dicts among the local variables of one call. Those that its failing expression reads come first."""
    variables = step.tb_frame.f_locals
    operands = [variables[name] for name in _names_read(step) if isinstance(variables.get(name), dict | list)]
    found = [each for each in map(_wrapped, _unpacked(list(variables.values()))) if isinstance(each, dict)]
    return sorted(found, key=lambda each: not any(_contains(each, operand) for operand in operands))


def _wrapped(value: object) -> object:
    return value if isinstance(value, dict) else getattr(value, "obj", None) or getattr(value, "pod", None)


def _unpacked(values: list[object]) -> Iterator[object]:
    """Yield the values, and then the items of each short tuple, such as `*args`."""
    yield from values
    for value in values:
        if isinstance(value, tuple) and len(value) <= TUPLE_MAX:
            yield from value


def _names_read(step: TracebackType) -> Iterator[str]:
    """Yield the variables of the expression that has failed."""
    instructions = list(dis.get_instructions(step.tb_frame.f_code))
    start, end = _span([each for each in instructions if each.offset <= step.tb_lasti][-1])
    for each in instructions:
        if each.opname.startswith(("LOAD_FAST", "LOAD_DEREF")) and start <= _span(each)[0] < end:
            yield from each.argval if isinstance(each.argval, tuple) else (each.argval,)


def _span(instruction: dis.Instruction) -> tuple[tuple[int, int], tuple[int, int]]:
    """Return the line and the column at which an instruction's source starts, and those at which it ends."""
    line, end_line, column, end_column = (each or 0 for each in instruction.positions or dis.Positions())
    return (line, column), (end_line, end_column)


def _contains(obj: dict[str, object], part: object) -> bool:
    """Return whether `part` is an API object itself, or one of its fields."""
    fields: list[object] = [obj] if "metadata" in obj else []  # any other dict can be large, or contain itself
    while fields:
        field = fields.pop()
        if field is part:
            return True
        if isinstance(field, dict | list):
            fields.extend(field.values() if isinstance(field, dict) else field)
    return False
