"""CEL with Kubernetes' libraries. The results and messages are those of kube-apiserver 1.34."""

import pytest

from core.lib.apimachinery import cel, steps
from core.lib.kube.requests import User

OBJECT = {"i": 5, "s": "Hello World", "l": [3, 1, 2], "m": {"b": "B", "a": "A"}}


def evaluate(source, budget=None, **variables):
    variables = {"o": OBJECT} | variables
    return cel.compile(source, variables.keys(), mutating=True).evaluate(variables, budget or cel.Budget())


@pytest.mark.parametrize(
    "source",
    [
        "-7 / 2 == -3 && -7 % 2 == -1 && 1 < 1.5 && o.i == 5.0 && dyn(true) != 1",
        "o.absent == 1 || true",
        "!(o.absent == 1 && false)",
        "[0, 1].exists(x, 1 / x == 1)",
        r"'\x41\101\u0041' == 'AAA' && r'\n'.size() == 2 && b'\xff'.size() == 1",
        "has(o.m.a) && !has(o.m.c) && 'a' in o.m && 2 in o.l && o.l[0] == 3",
        "o.?absent.x.orValue(1) == 1 && o.l[?9].or(optional.of(1)).value() == 1 && [?o.?absent, ?o.?i] == [5]",
        "o.?s.optMap(x, x.size()).value() == 11 && o.l.last().value() == 2",
        "o.l.map(x, x > 1, x * 2) == [6, 4] && o.l.filter(x, x < 3) == [1, 2] && o.l.exists_one(x, x == 1)",
        "o.m.map(key, key) == ['a', 'b']",
        "o.m.transformMap(k, v, v + k) == {'a': 'Aa', 'b': 'Bb'} && o.l.exists(i, v, i == 1 && v == 1)",
        "o.l.sum() == 6 && o.l.min() == 1 && !o.l.isSorted() && o.l.indexOf(2) == 2 && sets.contains(o.l, [1])",
        "o.s.split('', 3) == ['H', 'e', 'llo World'] && o.s.replace('l', '', 2).lowerAscii() == 'heo world'",
        "o.s.findAll('[lo]*') == ['', '', 'llo', '', 'o', 'l', ''] && o.s.matches('^H')",
        "'%s %d %.2f %x'.format([[1.5], 5, 1234.567, 'ab']) == '[1.500000] 5 1,234.57 6162' && string(1e6) == '1e+06'",
        "duration('1h30m').getMinutes() == 90 && string(duration('1.5s')) == '1.5s'",
        "(timestamp('2024-03-01T09:00:00Z') + duration('1h')).getHours('Europe/Berlin') == 11",
        "quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('500m').add(1).asApproximateFloat() == 1.5",
        "url('https://[::1]:80/x y?q=1&q=2').getQuery() == {'q': ['1', '2']} && !isURL('../x')",
        "cidr('10.0.0.0/8').containsIP('10.1.1.1') && ip('::1').isLoopback() && !ip.isCanonical('2001:DB8::1')",
        "semver('1.2.3').isGreaterThan(semver('1.2.3-rc.1')) && semver('v1.02', true).minor() == 2",
        "format.dns1123Label().validate(o.s).hasValue() && format.named('uuid').hasValue()",
        "type(o.i) == int && type(duration('1s')) == google.protobuf.Duration",
    ],
)
def test_expression_is_true(source):
    assert evaluate(source) is True


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("o.absent", "no such key: absent"),
        ("o.l[-1]", "index out of bounds: -1"),
        ("o.i / 0", "division by zero"),
        ("9223372036854775807 + o.i", "integer overflow"),
        ("o.s > 1", "no such overload"),
        ("o.i.lowerAscii()", "no such overload: lowerAscii(int)"),
        ("int(o.s)", "type conversion error from 'string' to 'int'"),
        ("o.?absent.value()", "optional.none() dereference"),
    ],
)
def test_evaluation_error(source, message):
    with pytest.raises(cel.EvaluationError) as caught:
        evaluate(source)
    assert str(caught.value) == message


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("1 == 'a'", "1:3: found no matching overload for '_==_' applied to '(int, string)'\n | 1 == 'a'\n | ..^"),
        ("true &&\nnope", "2:1: undeclared reference to 'nope' (in container '')"),
        ("Object{}", "1:7: undeclared reference to 'Object' (in container '')"),
        ("[1, 'a']", "1:5: expected type 'int' but found 'string'"),
        ("(1", "1:3: Syntax error: missing ')' at '<EOF>'"),
        ("1 = 1", "1:3: Syntax error: token recognition error at: '= '"),
        ("'a'.matches('(')", "1:13: invalid matches argument"),
        pytest.param("(" * 2000, "-1:0: expression recursion limit exceeded", id="nested"),
        pytest.param("1" + "+1" * 2000, "-1:0: max recursion depth exceeded", id="chained"),
    ],
)
def test_compile_error(source, message):
    with pytest.raises(cel.CompileError) as caught:
        cel.compile(source, ())
    assert str(caught.value).startswith(f"ERROR: <input>:{message}")


def test_mutation_becomes_json():
    patch = evaluate("[JSONPatch{op: 'add', path: jsonpatch.escapeKey('a/b'), value: Object.spec{n: 1u, ?x: o.?x}}]")
    assert cel.to_json(patch) == [{"op": "add", "path": "a~1b", "value": {"n": 1}}]


def test_lazy_variable_is_computed_once_and_only_when_read():
    calls = []
    variables = cel.Lazy({"a": lambda: calls.append("a") or 1, "b": lambda: calls.append("b")})
    assert (evaluate("v.a + v.a", v=variables), calls) == (2, ["a"])


def test_authorizer_checks_for_the_given_user():
    authorizer = cel.Authorizer(lambda user, spec: (True, f"{user.name} {spec}"), User("alice"), {"resource": "pods"})
    assert evaluate("authorizer.requestResource.name('a').check('get').reason()", authorizer=authorizer) == (
        "alice {'resourceAttributes': {'resource': 'pods', 'name': 'a', 'verb': 'get'}}"
    )


def test_evaluations_share_a_budget():
    budget = cel.Budget(30)
    evaluate("o.l.all(x, x > 0)", budget)
    assert budget.remaining == 12
    with pytest.raises(cel.BudgetExceeded):
        evaluate("o.l.all(x, x > 0)", budget)


@pytest.mark.parametrize(
    "source",
    [
        "big.contains(big) || true",
        "big.replace('a', big)",
        pytest.param("[big]" + ".map(x, x + x)" * 40, id="doubled string"),
        pytest.param("dyn([1]{0}) == [2 - 1]{0}".format(".map(x, [x, x])" * 60), id="doubled tree"),
        "big.findAll('a*b|a')",
    ],
)
def test_expensive_expression_is_cancelled(source):
    with (
        steps.counting(steps.StepCounter(spent=steps.STEPS_MAX - 100_000)),
        pytest.raises(cel.CostLimitExceeded, match=r"^operation cancelled: actual cost limit exceeded$"),
    ):
        evaluate(source, big="a" * 20_000)
