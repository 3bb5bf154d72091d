"""Label selectors as text: what each form selects, and the words for what is none."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery.labelselectors import label_selector
from core.lib.kube.errors import BadRequest

SETS = {
    "web": {"app": "web", "tier": "front", "size": "10"},
    "db": {"app": "db", "size": "9"},
    "bare": {},
    "words": {"in": "notin", "size": "many", "empty": ""},
}


@pytest.mark.parametrize(
    ("text", "selected"),
    [
        ("", "web db bare words"),
        ("app=web", "web"),
        ("app == web", "web"),
        ("app!=web", "db bare words"),
        ("app", "web db"),
        ("!app", "bare words"),
        ("! app , size", "words"),
        ("app in (web,db)", "web db"),
        ("app notin (web)", "db bare words"),
        ("app=web,tier=front", "web"),
        ("app=web,tier=back", ""),
        ("size>9", "web"),
        ("size<10", "db"),
        ("empty=", "words"),
        ("empty=,app", ""),
        ("empty in ()", "words"),
        ("empty in (a,)", "words"),
        ("empty in (,a)", "words"),
        ("empty in (a,,b)", "words"),
        ("in in (in,notin)", "words"),
        ("in=notin", "words"),
    ],
)
def test_a_text_selects(text, selected):
    test = label_selector(text)
    assert [name for name, labels in SETS.items() if test(labels)] == selected.split()


OPERATORS = "in, notin, =, ==, !=, gt, lt"
LABEL = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end"
    " with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is"
    " '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
)


@pytest.mark.parametrize(
    ("text", "told"),
    [
        (",a", "found ',', expected: !, identifier, or 'end of string'"),
        ("a,", "found '', expected: identifier after ','"),
        ("a,=b", "found '=', expected: identifier after ','"),
        ("a=b=c", "found '=', expected: ',' or 'end of string'"),
        ("!a=b", "found '=', expected: ',' or 'end of string'"),
        ("!=a", "found '!=', expected: !, identifier, or 'end of string'"),
    ],
)
def test_what_stands_between_requirements_is_told(text, told):
    with pytest.raises(BadRequest) as error:
        label_selector(text)
    assert error.value.message == told


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("!,a", "found ',', expected: identifier"),
        ("a b", f"found 'b', expected: {OPERATORS}"),
        ("a!b", f"found '!', expected: {OPERATORS}"),
        ("a==(", "found '(', expected: identifier"),
        ("a in b", "found 'b' expected: '('"),
        ("a in (", "found '', expected: ',', ')' or identifier"),
        ("a in (b", "found '', expected: ',' or ')'"),
        ("a in (b c)", "found 'c', expected: ',' or ')'"),
        ("a in (b,", "found '', expected: ',', or identifier"),
        ("a in (b,=)", "found '=', expected: ',', or identifier"),
        ("a=-b", f'values[0][a]: Invalid value: "-b": {LABEL}'),
        ("a in (-c,-b)", f'[values[0][a]: Invalid value: "-b": {LABEL}, values[1][a]: Invalid value: "-c": {LABEL}]'),
        ("a>b", "values[0]: Invalid value: \"b\": for 'Gt', 'Lt' operators, the value must be an integer"),
        ("/a", '<nil>: Invalid value: "/a": prefix part must be non-empty'),
    ],
)
def test_what_is_no_requirement_is_told(text, told):
    with pytest.raises(BadRequest) as error:
        label_selector(text)
    assert error.value.message == f"unable to parse requirement: {told}"


@given(st.text(st.sampled_from("ab=!<>(), in") | st.characters(codec="utf-8")))
def test_any_text_is_a_selector_or_refused(text):
    try:
        test = label_selector(text)
    except BadRequest as error:
        assert error.message
    else:
        assert test({"a": "b"}) in (True, False)
