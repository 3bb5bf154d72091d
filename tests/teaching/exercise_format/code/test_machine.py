"""The small Python does what Python does, as far as it goes; where it ends it says so, with the line."""

import contextlib
import io

import pytest

from core.teaching.exercise_format.code.budget import Budget, Stopped
from core.teaching.exercise_format.code.interpreter import Interpreter, read
from tests.support.teaching.labs.code.programs import printed

SAME = {
    "reckoning": "print(1 + 2 * 3, 7 // 2, -7 // 2, 7 % 3, -7 % 3, 7 / 2, -(3), 2.5 * 2)",
    "texts": "print('a' + 'b' * 3, 'web-3'.split('-'), 'a,b'.rpartition(','), '-'.join(['a', 'b']), 'É'.lower())",
    "a text in a list": "print(['it\\'s', None, True, 1.0, ('a',), {'b': [2]}], 'it\\'s')",
    "slices": "a = list(range(9))\nprint(a[2:5], a[:-2], a[::3], a[::-1], 'hello'[1:3], a[-1])",
    "a list is one thing under two names": "a = b = [1]\nb += [2]\nb.append(3)\na[0] = 9\nprint(a, b)",
    "a tuple is not changed by +=": "a = b = (1,)\nb += (2,)\nprint(a, b)",
    "dicts": (
        "d = {'a': 1, 2: 'b'}\n"
        "d['c'] = d.get('x', 5)\n"
        "d.update({'a': 7})\n"
        "for k, v in d.items():\n"
        "    print(k, v, k in d)\n"
        "print(d.pop('a'), d.setdefault('b', 3), list(d))"
    ),
    "comparing": "print(1 < 2 <= 2, 'a' < 'b', [1, [2]] == [1, [2]], 1 == 1.0, 1 == '1', True == 1, 3 in (1, 3))",
    "nothing": "x = None\nprint(x is None, x is not None, None == 0, not x)",
    "and, or": "print(0 or 'a', 1 and 0, [] or {}, 'x' if [] else 'y', None and 1 / 0)",
    "loops": (
        "for i in range(9):\n"
        "    if i == 2:\n"
        "        continue\n"
        "    if i == 5:\n"
        "        break\n"
        "    print(i)\n"
        "else:\n"
        "    print('all')"
    ),
    "a loop that ends by itself": "i = 0\nwhile i < 3:\n    i += 1\nelse:\n    print('all', i)",
    "functions": "def f(a, b):\n    if a > b:\n        return a\n\nprint(f(2, 1), f(b=2, a=1))",
    "functions that call themselves": "def f(n):\n    return 1 if n < 2 else n * f(n - 1)\nprint(f(6))",
    "names of a function": "x = 1\ndef f():\n    x = 2\n    return x\nprint(f(), x)",
    "a function keeps where it was made": (
        "def f(n):\n    return lambda m: n + m\nprint(f(1)(2), [g(1) for g in [lambda x: x + 1]])"
    ),
    "comprehensions": (
        "x = 5\n"
        "print([x * y for x in range(3) if x for y in range(x)], {k: 1 for k in 'ab'}, x, sum(i for i in (1, 2)))"
    ),
    "names in a comprehension": "def f(a):\n    return [a for a in a if a]\nprint(f([0, 1]))",
    "unpacking": "a, (b, c) = 1, [2, 3]\n[d, e] = 'xy'\nprint(a, b, c, d, e)",
    "sorting": (
        "a = ['bb', 'a', 'cc']\n"
        "print(sorted(a), sorted(a, key=len), sorted(a, key=lambda x: (len(x), 0)[0], reverse=True), min(a), max(3, 1))"
    ),
    "built-in": "print(len('abc'), any([0]), all([]), list(enumerate('ab')), list(zip('ab', [1, 2])), int('12') + int(3.9))",
    "patterns": "n = 3\nprint(f'web-{n + 1} {[n]} {{}}')",
    "format": "print('{}-{}'.format('w', 1), '{1}{0}{{}}'.format(1, [2]), '{caller:03d} {t!r:>6}'.format(caller=7, t='a'))",
    "sets": (
        "have = {p['name'] for p in [{'name': 'a'}, {'name': 'b'}, {'name': 'a'}]}\n"
        "want = same = set('bc')\n"
        "print(sorted(have - want), sorted(have | want), have & want, len(have), 'a' in have, set(), not set())\n"
        "want -= {'c'}\n"
        "print(same, same <= have, have >= same, have <= same, have == {'b', 'a'}, have.difference(['a']))\n"
        "have.add('d')\nhave.discard('x')\nhave.remove('a')\nhave.update('e')\nprint(sorted(have))"
    ),
    "methods": "a = [3, 1, 2]\na.sort()\na.remove(1)\na.extend('x')\nprint(a, a.index(3), a.pop(0), a)",
}


@pytest.mark.parametrize("program", SAME.values(), ids=SAME)
def test_it_does_what_python_does(program: str) -> None:
    told = io.StringIO()
    with contextlib.redirect_stdout(told):
        exec(program, {})
    assert "\n".join(printed(program)) == told.getvalue().rstrip("\n")


REFUSED = {
    "import os": "line 1: `import` is not supported",
    "x = 1\nclass A: pass": "line 2: `class` is not supported",
    "try:\n    pass\nexcept ValueError:\n    pass": "line 1: `try` is not supported; if the API",
    "def f():\n    yield 1": "line 2: `yield` is not supported",
    "print(2 ** 8)": "line 1: `**` is not supported",
    "pod = {}\nprint(pod.metadata)": 'line 2: read a field as in `pod["metadata"]`',
    "def f(a=1):\n    pass": "line 1: parameters must be plain names, without defaults, `*` or `/`",
    "print(f'{1:>9}')": "an f-string field cannot use `:` or `!`",
    "{1, 2}[0]": "a set cannot be indexed",
    "{[1]}": "a set entry must be a string or a number, not a list",
    "1 | 2": "unsupported operands: a number | a number",
    "'{} {}'.format(1)": "format has no argument for the field `1`",
    "'{:d}'.format('a')": "format does not support `:d` for a string",
    "'{'.format(1)": "Single '{' encountered",
    "if x\n    pass": "line 1: expected ':'",
    "x = 1\nprint(y)": "line 2: the name `y` is not defined",
    "def f():\n    print(x)\n    x = 1\nf()": "line 2: `x` is used before it is assigned",
    "x = {'a': 1}\nx['b']": "line 2: the dict has no key 'b'",
    "x = [1]\nx[3]": "line 2: index 3 is out of range; the length is 1",
    "[].foo()": "a list has no method `foo`; it has append",
    "len()": "this function takes 1 argument, not 0",
    "def f(a):\n    pass\n\nf(1, 2)": "line 4: f takes 1 argument, not 2",
    "'a' + 1": "unsupported operands: a string + a number",
    "1 / 0": "division by zero",
    "sorted([1, 'a'])": "cannot compare a string with a number",
    "5()": "a number is not callable",
    "for x in 5: pass": "a number is not iterable",
    "return 5": "`return` must be inside a function",
    "break": "`break` and `continue` must be inside a loop",
    "def f():\n    break\nf()": "`break` and `continue` must be inside a loop",
    "x = 1\nx is 1": "use `is` only with None, True or False",
    "a, b = [1]": "cannot unpack: expected 2 values, got 1",
}


@pytest.mark.parametrize(("program", "says"), REFUSED.items())
def test_what_is_wrong_is_said_with_its_line(program: str, says: str) -> None:
    with pytest.raises(Stopped) as caught:
        printed(program)
    assert says in str(caught.value)


@pytest.mark.quick
def test_program_remembers_what_stands_at_its_top() -> None:
    machine = Interpreter(
        read("seen = []\ndef see(x):\n    seen.append(x)\n    return len(seen)"), Budget(1000), lambda *_: None
    )
    assert [machine.ask("see", ("a",)), machine.ask("see", ("b",))] == [1, 2]
