"""Regular expressions match alike on every supported Python.

Before 3.11.5, a possessive group keeps the text that its last, failed repetition has consumed, if the group contains a
repeat (CPython issue 106052). Debian 12 has 3.11.2. A last alternative that never matches, `|(?!)`, resets the position.
"""

import re
from importlib import import_module
from pathlib import Path
from re import _constants as ops
from re import _parser

import pytest
from django.conf import settings

ROOT = Path(settings.BASE_DIR)
REPEATS = (ops.MAX_REPEAT, ops.MIN_REPEAT, ops.POSSESSIVE_REPEAT)


def nodes(tree):
    """Yield each operation of a parsed pattern with its argument, at any depth."""
    for item in tree:
        if isinstance(item, tuple) and item and isinstance(item[0], ops._NamedIntConstant):
            yield item
        if isinstance(item, tuple | list | _parser.SubPattern):
            yield from nodes(item)


def is_affected(pattern):
    groups = (
        value[2] for op, value in nodes(_parser.parse(pattern.pattern, pattern.flags)) if op is ops.POSSESSIVE_REPEAT
    )
    found = (list(nodes(group)) for group in groups)
    return any(
        any(op in REPEATS for op, _ in group) and group[-1][0] not in (ops.FAILURE, ops.ASSERT_NOT) for group in found
    )


def patterns_of(module):
    """Yield a module's patterns, also from its tables of their methods."""
    for value in vars(module).values():
        for one in value.values() if isinstance(value, dict) else [value]:
            if isinstance(pattern := getattr(one, "__self__", one), re.Pattern):
                yield pattern


@pytest.mark.parametrize(("pattern", "expected"), [("(a{2})*+", True), ("(a{2}|(?!))*+", False), ("(a|b)*+", False)])
def test_an_affected_pattern_is_recognized(pattern, expected):
    assert is_affected(re.compile(pattern)) == expected


def test_possessive_groups_with_a_repeat_end_in_an_alternative_that_fails():
    sources = [path for path in ROOT.glob("core/**/*.py") if re.search(r"\)([*+?]|\{[\d,]+\})\+", path.read_text())]
    modules = [import_module(".".join(path.relative_to(ROOT).with_suffix("").parts)) for path in sources]
    patterns = [pattern for module in modules for pattern in patterns_of(module)]
    assert patterns
    assert [pattern.pattern for pattern in patterns if is_affected(pattern)] == []
