"""Lab expressions have the values of their dialect of CEL, and stop at their budget."""

from dataclasses import replace

import pytest

from core.lib.apimachinery import cel
from core.teaching.expressions import compiling as expressions
from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import BadExpression, Expression, NotYet
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

VALUES = {
    "now": 600.0,
    "members": ["etcd-0", "etcd-1"],
    "roles": {"etcd-0": "leader", "etcd-1": "follower"},
    "fsync": {"etcd-0": 1.0, "etcd-1": 0.1},
    "answers": {"n": 3.0, "i": 3, "s": "abc", "none": None, "list": ["a", "b"], "big": 2**62},
}


def outcome(text, values=VALUES):
    try:
        return repr(Expression(text).of(values, lambda sender, receiver: [sender, "", receiver]))
    except NotYet:
        return "not yet"
    except BadExpression as error:
        return f"fails {error}"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("-7 / 2", "-3"),
        ("1 / 0", "not yet"),
        ("9223372036854775807 + 1", "not yet"),
        ("answers.n == 3", "True"),
        ("answers.i in [3.0]", "True"),
        ("answers.n - 1", "not yet"),
        ("answers.none == null", "True"),
        ("answers.none.x", "not yet"),
        ("answers.missing == null", "not yet"),
        ("has(answers.missing)", "False"),
        ("answers.missing || true", "True"),
        ("answers.missing && false", "False"),
        ("answers.missing && true", "not yet"),
        ("[1, 2][2]", "not yet"),
        ("[0, 1].exists(x, 1 / x == 1)", "True"),
        ("[0, 1].filter(x, 1 / x == 1)", "not yet"),
        ("roles.exists_one(m, roles[m] == 'leader')", "True"),
        ("[1].map(now, now + 1)", "[2]"),
        ("[1, 'a'] + [2]", "[1, 'a', 2]"),
        ("{'a': 1, 'a': 2}", "fails duplicate key in map"),
        ("{'a-b': 1}.`a-b`", "1"),
        ("'abc'.matches('(?i)B')", "True"),
        ("'a'.matches('(')", "not yet"),
        ("int(' 12 ')", "12"),
        ("int('1.5')", "not yet"),
        ("string(now)", "'600'"),
        ("string(duration('1.5s'))", "'1.500s'"),
        ("duration('90m').getMinutes()", "90"),
        ("timestamp(0).getHours('Europe/Berlin')", "1"),
        ("type(answers.n) == double", "True"),
        ("connect('a', 'b')", "['a', '', 'b']"),
    ],
)
def test_an_expression_has_its_value_or_none_yet(text, expected):
    assert outcome(text) == expected


@pytest.mark.parametrize("text", ["connect('a', 'b')", "[1, 'a']", "{'a': 1}.`a`", "int(true)"])
def test_admission_policies_do_not_get_the_dialect(text):
    with pytest.raises(cel.CompileError):
        cel.compile(text, [])


def test_a_long_run_can_be_scanned():
    journal = [{"kind": "request", "code": 200}] * 150_000
    assert outcome("journal.filter(e, e.kind != 'fault' && e.code < 400).size()", {"journal": journal}) == "150000"


@pytest.mark.parametrize("doubling", [".map(s, s + s)", in_soak(".map(s, [s, s])")])
def test_a_huge_result_is_stopped(doubling):
    assert "budget" in outcome(f"['abcdefgh']{doubling * 45}")


@pytest.mark.parametrize("text", ["roles.filter(m, roles[m] == 'follower')[0]", "parts.map(p, p)"])
def test_no_list_is_made_of_a_map(text):
    with pytest.raises(BadExpression, match="a map has no order"):
        Expression(text)


def test_the_first_follower_is_the_first_of_the_members():
    roles = {f"etcd-{number}": "follower" if number else "leader" for number in range(7)}
    first = Expression("members.filter(m, roles[m] == 'follower')[0]")
    assert first.of({"members": list(roles), "roles": roles}, lambda *_: []) == "etcd-1"


def test_a_connection_without_a_result_is_an_error_that_can_be_absorbed():
    def connect(sender, receiver):
        raise NotYet

    assert Expression("connect('a', 'b').size() > 0 || true").of({}, connect) is True


@pytest.mark.django_db
def test_an_exceeded_budget_affects_only_that_step_of_that_student(monkeypatch):
    monkeypatch.setattr(expressions, "STEPS_MAX", 50_000)
    goal = Expression("answers.words.all(a, answers.words.all(b, a == b))")
    heavy, light = {"words": ["a"] * 500}, {"words": ["a"]}
    one, other = (moment_of(World(name, members=1, workers=0)) for name in ("one", "other"))
    began = mark(one)
    for answers in (heavy, light):  # the second fails without an evaluation
        with pytest.raises(BadExpression, match="budget"):
            CelContext(one, began, answers).ask(goal)
    assert CelContext(other, began, light).ask(goal) is True
    assert CelContext(one, replace(began, seq=began.seq + 1), light).ask(goal) is True
