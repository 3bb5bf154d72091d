"""Nobody gets out, and nobody holds up the server: each attempt ends with a sentence, soon, and in little memory."""

import ast
import sys
import tracemalloc

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from core.teaching.exercise_format.code.budget import Stopped
from core.teaching.exercise_format.code.interpreter import KNOWN
from tests.support.teaching.labs.code.programs import printed
from tests.support.work import costing_less_than

MEGABYTES = 40

OUT = {
    "by the class of a value": "().__class__.__bases__[0].__subclasses__()",
    "by the class, called": "print([].__class__())",
    "by a method that no table has": "print(''.__getattribute__('__class__'))",
    "by the globals of a function": "def f():\n    pass\nprint(f.__globals__)",
    "by the frame of a generator": "print((x for x in [1]).gi_frame)",
    "by the globals of ours": "print(len.__self__)",
    "by a format with attributes": "print('{0.__class__}'.format(1))",
    "by a format with an index": "print('{0[0]}'.format([len]))",
    "by a format within a format": "print('{0:{1.__class__}}'.format(1, 2))",
    "by a pattern with attributes": "print(f'{(1).__class__}')",
    "by %": "print('%s' % 1)",
    "by getattr": "print(getattr(1, '__class__'))",
    "by builtins": "print(__builtins__)",
    "by import": "__import__('os').system('true')",
    "by eval": "eval('1')",
    "by exec": "exec('import os')",
    "by open": "open('/etc/passwd')",
    "by type": "type('A', (), {})",
    "by letters that are read as others": "print(().__𝒸lass__)",
    "by a name that is read as another": "𝘦𝘷𝘢𝘭('1')",
    "by a decorator": "@print\ndef f():\n    pass",
    "by a default value": "def f(a=print):\n    pass",
    "by a match": "match 1:\n    case int(real=x):\n        print(x)",
    "by the scope of a comprehension": "print([__class__ for x in [1]])",
    "by a walrus": "print([y := 1 for x in [1]], y)",
    "by global": "def f():\n    global len\n    len = 1",
    "by del": "del len",
    "by an exception": "try:\n    1 / 0\nexcept Exception as e:\n    print(e.__traceback__)",
    "by a star": "print(*[1])",
    "by half a letter": "print('\\ud800')",
}


@pytest.mark.parametrize("program", OUT.values(), ids=OUT)
def test_there_is_no_way_out(program: str) -> None:
    with pytest.raises(Stopped):
        printed(program)


LONG = {
    "a loop without end": "while True:\n    pass",
    "a loop that swallows what stops it": "while True:\n    try:\n        while True: pass\n    except: pass",
    "a list that grows while one goes through it": "a = [1]\nfor x in a:\n    a.append(x)",
    "a function that calls itself": "def f():\n    f()\nf()",
    "two that call each other": "def f(x):\n    return [g(x) for y in [1]]\ndef g(x):\n    return f(x)\nf(1)",
    "itself by a lambda": "f = lambda f: f(f)\nf(f)",
    "itself by sorting": "def f(x):\n    return sorted([1], key=f)\nf(1)",
    "a large range": "list(range(10 ** 1))".replace("10 ** 1", "9" * 18),
    "a range beyond all machines": "range(-9223372036854775807, 9223372036854775807)",
    "a long text": "x = 'a' * 999999999999",
    "a long list": "x = [0] * 999999999999",
    "a text that doubles": "x = 'ab'\nwhile True:\n    x += x",
    "a list that doubles": "x = [1]\nwhile True:\n    x = x + x",
    "a list that grows by itself": "x = [1]\nwhile True:\n    x.extend(x)",
    "a text of joined texts": "x = 'ab' * 1000\nwhile True:\n    x = x.join([x, x, x])",
    "a text padded by format": "x = '{:999999999999}'.format(1)",
    "a text formatted into itself": "x = 'ab'\nwhile True:\n    x = '{0}{0}{0}'.format(x)",
    "a text of many wide fields": "x = ('{0:999}' * 3000).format(1)",
    "uniting long sets": "a = set(range(5000))\nwhile True:\n    a | a",
    "a number that grows": "x = 9\nwhile True:\n    x = x * x",
    "a long number": f"x = {'9' * 5000}",
    "a number from a long text": "int('9' * 5000)",
    "one list in another, twice, and so on": "x = [1]\nfor i in range(25):\n    x = [x, x]\nprint(x)",
    "two such lists, compared": (
        "x = [1]\ny = [1]\nfor i in range(25):\n    x = [x, x]\n    y = [y, y]\nprint(x == y)"
    ),
    "a list that holds itself": "x = []\nx.append(x)\nprint(x)",
    "two of them, compared": "x = []\nx.append(x)\ny = []\ny.append(y)\nprint(x == y)",
    "very deep": "x = []\nfor i in range(9000):\n    x = [x]\nprint(x)",
    "a flood of words": "while True:\n    print('a' * 1000)",
    "comprehensions within each other": "x = [1 for a in range(99) for b in range(99) for c in range(99)]",
    "keys that are long": "x = {}\nfor i in range(99999):\n    x['a' * 999 + str(i)] = i",
    "taking from the front of a long list": "x = list(range(9000))\nwhile True:\n    x.pop(0)\n    x.append(1)",
    "looking through a long text": "x = 'a' * 99999\nwhile True:\n    'b' in x",
    "comparing long dicts": (
        "a = {i: i for i in range(2000)}\nb = {i: i for i in range(1, 2001)}\nwhile True:\n    a == b"
    ),
    "going through a long dict": "a = {i: i for i in range(2000)}\nwhile True:\n    for x in a:\n        break",
}


@pytest.mark.parametrize("program", LONG.values(), ids=LONG)
def test_whatever_would_take_long_is_stopped(program: str) -> None:
    with costing_less_than(100), pytest.raises(Stopped):
        printed(program, 60_000)


@pytest.mark.parametrize(
    "program", [program for name, program in LONG.items() if name.startswith(("a l", "a t", "keys"))]
)
def test_whatever_would_fill_memory_is_stopped(program: str) -> None:
    tracemalloc.start()
    try:
        with pytest.raises(Stopped):
            printed(program, 60_000)
        assert tracemalloc.get_traced_memory()[1] < MEGABYTES * 2**20
    finally:
        tracemalloc.stop()


DEEP = {
    "brackets": "(" * 7000,
    "brackets that are closed": "(" * 3000 + ")" * 3000,
    "lists": "[" * 100 + "]" * 100,
    "brackets that are no Python": "{(" * 6 + "1:" + ")}" * 6,
    "lambdas in brackets": "(lambda: " * 12,
    "unequal brackets": "f(" * 12 + "**" + ")" * 12,
    "signs": "-" * 7000 + "1",
    "not": "not " * 1500 + "1",
    "a long sum": "x = " + "+".join("1" * 3000),
    "calls of calls": "f" + "()" * 3000,
    "entries of entries": "f" + "[0]" * 2000,
    "lambdas": "lambda: " * 900 + "1",
    "either or": "1 if 1 else " * 500 + "1",
    "patterns": "f'{" + "-" * 5000 + "1}'",
    "blocks": "".join(" " * depth + "if 1:\n" for depth in range(90)) + " " * 90 + "pass",
    "else ifs": "if 1:\n  pass\n" + "elif 1:\n  pass\n" * 500,
    "a text without end": "'''" + "a" * 7000,
    "no text": "\0",
    "too much text": "#" * 8001,
}


@pytest.mark.parametrize("program", DEEP.values(), ids=DEEP)
def test_parser_is_not_led_astray(program: str) -> None:
    with costing_less_than(100), pytest.raises(Stopped):
        printed(program)


def test_only_what_is_in_the_tables_is_known() -> None:
    """A new Python has new nodes: they are refused until somebody writes a row."""
    assert {kind.__name__ for kind in KNOWN} & {
        "Attribute",
        "Import",
        "Try",
        "ClassDef",
        "With",
        "Yield",
        "Await",
    } == set()
    assert all(issubclass(kind, ast.AST) for kind in KNOWN)


WORDS = """if else for in while def return lambda and or not is None True 0 1 99 -1 2.5 '' 'ab' x y f len range sorted print
str list int max sum zip ( ) [ ] { } , : . = + - * / // % == != < <= += append pop items get join split sort key= ; \n"""
PIECES = [
    "def f(x): return f(x)",
    "x = [1]",
    "x.append(x)",
    "f'{x}'",
    "[x for x in x]",
    "x[0]",
    "{'a': x}",
    "while 1:",
    "\n    ",
]


@settings(max_examples=300, deadline=5000, suppress_health_check=[HealthCheck.too_slow])
@given(st.lists(st.sampled_from(WORDS.split(" ") + PIECES), max_size=40).map(" ".join) | st.text(max_size=200))
@example("x = [1]\nx.sort(key=x.append)")
def test_no_text_does_anything_but_end(program: str) -> None:
    before = sys.getrecursionlimit()
    try:
        printed(program, 5000)
    except Stopped as stopped:
        assert str(stopped)
    assert sys.getrecursionlimit() == before


VALUES = st.sampled_from(
    ["x", "y", "0", "1", "-3", "2.5", "'ab'", "''", "None", "True", "[]", "[1, 2]", "(1, 'a')", "{'a': 1}", "len", "f"]
)


SIGNS = "+ - * / // % == < >= in and or is"
METHODS = (
    "format add union discard append pop items get join split sort remove index update setdefault strip extend keys"
)
FUNCTIONS = "len range sorted print str list int max min sum zip enumerate any all reversed f"


def _larger(inner: st.SearchStrategy[str]) -> st.SearchStrategy[str]:
    signs, names, functions = (st.sampled_from(row.split()) for row in (SIGNS, METHODS, FUNCTIONS))
    return st.one_of(
        st.builds("({} {} {})".format, inner, signs, inner),
        st.builds("{}({})".format, functions, inner),
        st.builds("{}({}, {})".format, functions, inner, inner),
        st.builds("({}).{}({})".format, inner, names, inner),
        st.builds("({})[{}]".format, inner, inner),
        st.builds("({})[{}:{}]".format, inner, inner, inner),
        st.builds("[{} for x in {}]".format, inner, inner),
        st.builds("{{x for x in {}}}".format, inner),
        st.builds("{{{}: {}}}".format, inner, inner),
        st.builds("sorted({}, key=lambda y: {})".format, inner, inner),
        st.builds('f"{{{}}}"'.format, inner.filter(lambda text: '"' not in text and "\\" not in text)),
    )


@settings(max_examples=400, deadline=5000, suppress_health_check=[HealthCheck.too_slow])
@given(st.lists(st.recursive(VALUES, _larger, max_leaves=8), min_size=1, max_size=5))
def test_no_expression_does_anything_but_end(expressions: list[str]) -> None:
    lines = [f"x = {each}\ny = [x, {each}]" for each in expressions]
    program = "x = 1\ny = [1, 'a']\ndef f(x):\n    return [x, y]\n" + "\n".join(lines) + "\nprint(x, y)"
    try:
        printed(program, 5000)
    except Stopped as stopped:
        assert str(stopped)
