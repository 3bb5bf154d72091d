"""Regular expressions in RE2 syntax."""

import re
from itertools import product

import pytest

from core.lib.apimachinery import re2, steps

pytestmark = pytest.mark.quick

TEXTS = ["".join(letters) for length in range(5) for letters in product("aB -", repeat=length)]


@pytest.mark.parametrize(
    "pattern",
    [
        r"^a+B?$",
        r"(?i)ab|b",
        r"a|aB",
        r"(a|B){2,3}?-",
        r"\ba\B",
        r"[^a\s]+",
        r"(?P<n>[a-z-])\x42.",
        r"(?:a*)*B",
        r"\W\w{2}",
    ],
)
def test_pattern_agrees_with_python(pattern):
    ours, theirs = re2.compile(pattern), re.compile(pattern)
    assert [ours.matches(text) for text in TEXTS] == [bool(theirs.search(text)) for text in TEXTS]
    assert [list(ours.find_all(text)) for text in TEXTS] == [[m[0] for m in theirs.finditer(text)] for text in TEXTS]


@pytest.mark.parametrize(
    ("pattern", "text", "matches"),
    [("a$", "a\n", False), ("(?m)a$", "a\n", True), (r"\d", "٣", False), (r"^\pL[[:digit:]]\Q.\E\z", "é1.", True)],
)
def test_pattern_follows_go_where_python_differs(pattern, text, matches):
    assert re2.compile(pattern).matches(text) is matches


@pytest.mark.parametrize(
    ("pattern", "problem"),
    [
        ("(a", "missing closing ): `(a`"),
        ("a)", "unexpected ): `a)`"),
        ("[a", "missing closing ]: `[a`"),
        ("(?=a)", "invalid or unsupported Perl syntax: `(?=`"),
        (r"(a)\1", r"invalid escape sequence: `\1`"),
        ("a**", "invalid nested repetition operator: `**`"),
        ("a{1001}", "invalid repeat count: `{1001}`"),
        ("(a{999}){999}", "expression too large: `(a{999}){999}`"),
    ],
)
def test_invalid_pattern_is_refused(pattern, problem):
    with pytest.raises(re2.PatternError) as caught:
        re2.compile(pattern)
    assert str(caught.value) == f"error parsing regexp: {problem}"


def test_steps_are_linear_and_do_not_depend_on_the_cache():
    counters = [steps.StepCounter(), steps.StepCounter()]
    for counter in counters:
        with steps.counting(counter):
            assert not re2.compile("^(x+x+)+y$").matches("x" * 10_000)
    assert counters[0].spent == counters[1].spent < 10_000
