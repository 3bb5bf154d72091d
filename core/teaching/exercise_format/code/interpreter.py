"""Evaluates a student's program: the top level once, and then its functions on request.

Global variables last as long as the `Interpreter`, which stands for one process. `STATEMENTS` and `EXPRESSIONS` define the
language, and `grammar` rejects every node that is not in them. `return`, `break` and `continue` are return values of the
evaluation, not exceptions.
"""

import ast
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any

from core.lib.language import phrase, phrase_n
from core.teaching.exercise_format.code import grammar, sets, values
from core.teaching.exercise_format.code.budget import Budget, Stopped
from core.teaching.exercise_format.code.functions import (
    FUNCTIONS,
    METHODS,
    NO_ENTRY,
    NO_FIELD,
    Native,
    Tool,
    entries,
    whole,
)
from core.teaching.exercise_format.code.operators import COMPARE, COMPUTE, add

DEPTH_MAX = 160  # nodes below one another in all functions that are being called; Python has three frames for each

NOTHING: Mapping[str, Any] = {}

NO_NAME, NO_VALUE_YET = phrase("the name `{name}` is not defined"), phrase("`{name}` is used before it is assigned")
NO_FUNCTION = phrase("{what} is not callable")
NO_METHOD = phrase("{what} has no method `{name}`; it has {names}")
THIS = phrase("this function")
WRONG_COUNT = phrase("{name} takes {wanted}, not {given}")
NO_PARAMETER = phrase("{name} got an unexpected or repeated argument `{given}`")
TOO_DEEP = phrase("too many nested calls; check for endless recursion")
NO_LOOP = phrase("`break` and `continue` must be inside a loop")
NO_CALL = phrase("`return` must be inside a function")
UNLIKE_NAMES = phrase("cannot unpack: expected {names} values, got {size}")
NO_INDEX = phrase("a set cannot be indexed; use `sorted` to turn it into a list")
NO_STEP = phrase("the step of a slice cannot be 0")
NO_PLACE = phrase("{what} does not support item assignment")


class Leave(Enum):
    """The result of a `break` or `continue` statement."""

    BREAK = 1
    CONTINUE = 2


@dataclass(frozen=True, slots=True)
class Answer:
    """The result of a `return` statement."""

    value: Any


Left = Leave | Answer | None


@dataclass(slots=True, eq=False)
class Scope:
    """The variables of a program, call or comprehension. `own` lists the local names, assigned or not."""

    names: dict[str, Any]
    outer: Scope | None = None
    own: frozenset[str] = frozenset()

    def find(self, name: str) -> Any:
        """Return the value of a name from the innermost scope that has it. Raises Stopped."""
        scope: Scope | None = self
        while scope is not None:
            if name in scope.names:
                return scope.names[name]
            if name in scope.own:
                raise Stopped(NO_VALUE_YET.format(name=name))
            scope = scope.outer
        raise Stopped(NO_NAME.format(name=name))


@dataclass(frozen=True, slots=True, eq=False)
class Function:
    """A function that the student defined. The body of a lambda is an expression."""

    name: str
    parameters: tuple[str, ...]
    body: list[ast.stmt] | ast.expr
    scope: Scope
    own: frozenset[str]
    height: int


class Interpreter:
    """Runs one program. `show` receives printed text and its line. Errors raise Stopped with the line number."""

    def __init__(self, program: grammar.Program, budget: Budget, show: Callable[[str, int], None]) -> None:
        self.budget = budget
        self.line = 0
        self._show = show
        self._heights = program.heights
        self._depth = 0
        self._top = Scope({}, Scope(dict(FUNCTIONS)))
        self._at_its_line(lambda: self._run_all(program.tree.body, self._top))

    def ask(self, name: str, given: Sequence[Any]) -> Any:
        """Call the program's function `name`."""
        self._depth = 0
        return self._at_its_line(lambda: self.call(self._top.find(name), given))

    def call(
        self, function: Any, given: Sequence[Any], named: Mapping[str, Any] = NOTHING, *, owner: tuple[Any, ...] = ()
    ) -> Any:
        """Call a built-in or student-defined function. For a method, `owner` holds the receiver."""
        if isinstance(function, Native):
            _check(function, given, named)
            return function.run(self, *owner, *given, **named)
        if not isinstance(function, Function):
            raise Stopped(NO_FUNCTION.format(what=values.word(function)))
        scope = Scope(_bound(function, given, named), function.scope, function.own)
        self._depth += function.height
        if self._depth > DEPTH_MAX:
            raise Stopped(TOO_DEEP)
        line = self.line
        if isinstance(function.body, ast.expr):
            answer = self.evaluate(function.body, scope)
        else:
            left = self._run(function.body, scope)
            if isinstance(left, Leave):
                raise Stopped(NO_LOOP)
            answer = left.value if left else None
        self.line = line
        self._depth -= function.height
        return answer

    def say(self, text: str) -> None:
        """Print a line for the program."""
        self._show(text, self.line)

    def evaluate(self, node: ast.expr, scope: Scope) -> Any:
        """Return the value of an expression."""
        self.budget.spend(1)
        return EXPRESSIONS[type(node)](self, node, scope)

    def _at_its_line(self, work: Callable[[], Any]) -> Any:
        try:
            return work()
        except Stopped as stopped:
            raise Stopped(stopped.why, stopped.line or self.line) from None
        except RecursionError:  # whoever calls us was deep already
            raise Stopped(TOO_DEEP, self.line) from None

    # -- Statements -----------------------------------------------------------------------------------------------------

    def _run_all(self, body: list[ast.stmt], scope: Scope) -> None:
        left = self._run(body, scope)
        if left is not None:
            raise Stopped(NO_LOOP if isinstance(left, Leave) else NO_CALL)

    def _run(self, body: list[ast.stmt], scope: Scope) -> Left:
        """Run statements in order, until one returns, breaks or continues."""
        for statement in body:
            self.budget.spend(1)
            self.line = statement.lineno
            left: Left = STATEMENTS[type(statement)](self, statement, scope)
            if left is not None:
                return left
        return None

    def _define(self, node: ast.FunctionDef, scope: Scope) -> None:
        parameters = tuple(each.arg for each in node.args.args)
        own = grammar.own_names(node.body)
        scope.names[node.name] = Function(node.name, parameters, node.body, scope, own, self._heights[node])

    def _return(self, node: ast.Return, scope: Scope) -> Left:
        return Answer(self.evaluate(node.value, scope) if node.value else None)

    def _assign(self, node: ast.Assign, scope: Scope) -> None:
        value = self.evaluate(node.value, scope)
        for target in node.targets:
            self._give(target, value, scope)

    def _change(self, node: ast.AugAssign, scope: Scope) -> None:
        """`a += b`. A list or a set changes in place."""
        if isinstance(node.target, ast.Subscript):
            holder = self.evaluate(node.target.value, scope)
            place = self.evaluate(node.target.slice, scope)
            _put(holder, place, self._changed(node, self._entry(holder, place), scope))
        else:
            assert isinstance(node.target, ast.Name), "the parser lets nothing else be changed so"
            scope.names[node.target.id] = self._changed(node, scope.find(node.target.id), scope)

    def _changed(self, node: ast.AugAssign, before: Any, scope: Scope) -> Any:
        more = self.evaluate(node.value, scope)
        if isinstance(before, list) and isinstance(node.op, ast.Add):
            METHODS[list]["extend"].run(self, before, more)
            return before
        after = COMPUTE[type(node.op)](before, more, self.budget)
        if isinstance(before, values.Set):
            before.entries.clear()
            before.entries.update(after.entries)
            return before
        return after

    def _if(self, node: ast.If, scope: Scope) -> Left:
        return self._run(node.body if self.evaluate(node.test, scope) else node.orelse, scope)

    def _for(self, node: ast.For, scope: Scope) -> Left:
        for each in entries(self.evaluate(node.iter, scope), self.budget):
            self.budget.spend(1)
            self._give(node.target, each, scope)
            left = self._run(node.body, scope)
            if left is Leave.BREAK:
                return None
            if isinstance(left, Answer):
                return left
        return self._run(node.orelse, scope)

    def _while(self, node: ast.While, scope: Scope) -> Left:
        while self.evaluate(node.test, scope):
            left = self._run(node.body, scope)
            if left is Leave.BREAK:
                return None
            if isinstance(left, Answer):
                return left
            self.line = node.lineno
        return self._run(node.orelse, scope)

    def _just_evaluate(self, node: ast.Expr, scope: Scope) -> None:
        self.evaluate(node.value, scope)

    def _give(self, target: ast.expr, value: Any, scope: Scope) -> None:
        """Assign to a name, a subscript, or a tuple of targets."""
        if isinstance(target, ast.Name):
            scope.names[target.id] = value
        elif isinstance(target, ast.Subscript):
            _put(self.evaluate(target.value, scope), self.evaluate(target.slice, scope), value)
        else:
            assert isinstance(target, ast.Tuple | ast.List), "nothing else can be assigned to"
            found = list(entries(value, self.budget))
            if len(found) != len(target.elts):
                raise Stopped(UNLIKE_NAMES.format(names=len(target.elts), size=len(found)))
            for one, its in zip(target.elts, found, strict=True):
                self._give(one, its, scope)

    # -- Expressions ----------------------------------------------------------------------------------------------------

    def _call(self, node: ast.Call, scope: Scope) -> Any:
        owner: tuple[Any, ...] = ()
        if isinstance(node.func, ast.Attribute):
            holder = self.evaluate(node.func.value, scope)
            function = _method(holder, node.func.attr)
            owner = () if isinstance(holder, Tool) else (holder,)
        else:
            function = self.evaluate(node.func, scope)
        given = [self.evaluate(each, scope) for each in node.args]
        named = {each.arg or "": self.evaluate(each.value, scope) for each in node.keywords}
        self.line = node.lineno
        return self.call(function, given, named, owner=owner)

    def _entry(self, holder: Any, place: Any) -> Any:
        if isinstance(holder, dict):
            if values.key(place) not in holder:
                raise Stopped(NO_FIELD.format(name=values.in_words(place, self.budget, 1)))
            return holder[place]
        if isinstance(holder, values.Set):
            raise Stopped(NO_INDEX)
        entries(holder, self.budget)
        if isinstance(place, slice):
            self.budget.spend_on(holder)
            return holder[place]
        if not -len(holder) <= whole(place) < len(holder):
            raise Stopped(NO_ENTRY.format(at=place, size=len(holder)))
        return holder[place]

    def _slice(self, node: ast.Slice, scope: Scope) -> slice:
        bounds = [None if each is None else self.evaluate(each, scope) for each in (node.lower, node.upper, node.step)]
        if bounds[2] == 0:
            raise Stopped(NO_STEP)
        return slice(*(each if each is None else whole(each) for each in bounds))

    def _both(self, node: ast.BoolOp, scope: Scope) -> Any:
        """Evaluate `and` or `or` with short-circuiting."""
        value: Any = None
        for each in node.values:
            value = self.evaluate(each, scope)
            if bool(value) is isinstance(node.op, ast.Or):
                break
        return value

    def _turn(self, node: ast.UnaryOp, scope: Scope) -> Any:
        value = self.evaluate(node.operand, scope)
        return not value if isinstance(node.op, ast.Not) else COMPUTE[ast.Sub](0, value, self.budget)

    def _compare(self, node: ast.Compare, scope: Scope) -> bool:
        left = self.evaluate(node.left, scope)
        for sign, right in zip(node.ops, node.comparators, strict=True):
            other = self.evaluate(right, scope)
            if not COMPARE[type(sign)](left, other, self.budget):
                return False
            left = other
        return True

    def _pattern(self, node: ast.JoinedStr, scope: Scope) -> str:
        text = ""
        for each in node.values:
            text = add(text, self.evaluate(each, scope), self.budget)
        return text

    def _lambda(self, node: ast.Lambda, scope: Scope) -> Function:
        parameters = tuple(each.arg for each in node.args.args)
        return Function("lambda", parameters, node.body, scope, frozenset(), self._heights[node])

    def _collect(self, node: ast.ListComp | ast.GeneratorExp | ast.SetComp, scope: Scope) -> list[Any]:
        """Evaluate a comprehension. A generator expression is evaluated eagerly, too."""
        return [self.evaluate(node.elt, inner) for inner in self._turns(node.generators, scope, Scope({}, scope))]

    def _collect_dict(self, node: ast.DictComp, scope: Scope) -> dict[Any, Any]:
        return {
            values.key(self.evaluate(node.key, inner)): self.evaluate(node.value, inner)
            for inner in self._turns(node.generators, scope, Scope({}, scope))
        }

    def _turns(self, generators: list[ast.comprehension], outer: Scope, inner: Scope) -> Iterator[Scope]:
        """Yield `inner` once for each iteration. The first iterable is evaluated in `outer`."""
        first, *others = generators
        for each in entries(self.evaluate(first.iter, outer), self.budget):
            self.budget.spend(1)
            self._give(first.target, each, inner)
            if all(self.evaluate(test, inner) for test in first.ifs):
                yield from self._turns(others, inner, inner) if others else (inner,)


def _bound(function: Function, given: Sequence[Any], named: Mapping[str, Any]) -> dict[str, Any]:
    """Bind arguments to the function's parameters."""
    free = function.parameters[len(given) :]
    for name in named:
        if name not in free:
            raise Stopped(NO_PARAMETER.format(name=function.name, given=name))
    if len(given) + len(named) != len(function.parameters):
        wanted, count = _many(len(function.parameters)), len(given) + len(named)
        raise Stopped(WRONG_COUNT.format(name=function.name, wanted=wanted, given=count))
    return dict(zip(function.parameters, given, strict=False)) | dict(named)


def _check(function: Native, given: Sequence[Any], named: Mapping[str, Any]) -> None:
    """Raise Stopped if the arguments do not fit a built-in function."""
    if not function.least <= len(given) <= function.most:
        wanted = _many(function.least if len(given) < function.least else function.most)
        raise Stopped(WRONG_COUNT.format(name=THIS, wanted=wanted, given=len(given)))
    for each in named:
        if function.named is not None and each not in function.named:
            raise Stopped(NO_PARAMETER.format(name=THIS, given=each))


def _many(count: int) -> str:
    return phrase_n("{count} argument", "{count} arguments", count) if count else phrase("no arguments")


def _method(owner: Any, name: str) -> Native:
    """Look up a method in the table for the type of `owner`."""
    found = owner.methods if isinstance(owner, Tool) else METHODS.get(type(owner), {})
    if name not in found:
        what = phrase("this object") if isinstance(owner, Tool) else values.word(owner)
        raise Stopped(NO_METHOD.format(what=what, name=name, names=", ".join(found) or phrase("no methods")))
    return found[name]


def _put(holder: Any, place: Any, value: Any) -> None:
    if isinstance(holder, dict):
        holder[values.key(place)] = value
    elif isinstance(holder, list):
        if not -len(holder) <= whole(place) < len(holder):
            raise Stopped(NO_ENTRY.format(at=place, size=len(holder)))
        holder[place] = value
    else:
        raise Stopped(NO_PLACE.format(what=values.word(holder)))


Run = Callable[[Interpreter, Any, Scope], Any]
STATEMENTS: dict[type[ast.stmt], Run] = {
    ast.FunctionDef: Interpreter._define,
    ast.Return: Interpreter._return,
    ast.Assign: Interpreter._assign,
    ast.AugAssign: Interpreter._change,
    ast.If: Interpreter._if,
    ast.For: Interpreter._for,
    ast.While: Interpreter._while,
    ast.Expr: Interpreter._just_evaluate,
    ast.Pass: lambda interpreter, node, scope: None,
    ast.Break: lambda interpreter, node, scope: Leave.BREAK,
    ast.Continue: lambda interpreter, node, scope: Leave.CONTINUE,
}
EXPRESSIONS: dict[type[ast.expr], Run] = {
    ast.Constant: lambda interpreter, node, scope: node.value,
    ast.Name: lambda interpreter, node, scope: scope.find(node.id),
    ast.Call: Interpreter._call,
    ast.Subscript: lambda interpreter, node, scope: interpreter._entry(
        interpreter.evaluate(node.value, scope), interpreter.evaluate(node.slice, scope)
    ),
    ast.Slice: Interpreter._slice,
    ast.List: lambda interpreter, node, scope: [interpreter.evaluate(each, scope) for each in node.elts],
    ast.Tuple: lambda interpreter, node, scope: tuple([interpreter.evaluate(each, scope) for each in node.elts]),
    ast.Dict: lambda interpreter, node, scope: {
        values.key(interpreter.evaluate(name, scope)): interpreter.evaluate(value, scope)
        for name, value in zip(node.keys, node.values, strict=True)
    },
    ast.BinOp: lambda interpreter, node, scope: COMPUTE[type(node.op)](
        interpreter.evaluate(node.left, scope), interpreter.evaluate(node.right, scope), interpreter.budget
    ),
    ast.UnaryOp: Interpreter._turn,
    ast.BoolOp: Interpreter._both,
    ast.Compare: Interpreter._compare,
    ast.IfExp: lambda interpreter, node, scope: interpreter.evaluate(
        node.body if interpreter.evaluate(node.test, scope) else node.orelse, scope
    ),
    ast.JoinedStr: Interpreter._pattern,
    ast.FormattedValue: lambda interpreter, node, scope: values.in_words(
        interpreter.evaluate(node.value, scope), interpreter.budget
    ),
    ast.Lambda: Interpreter._lambda,
    ast.ListComp: Interpreter._collect,
    ast.GeneratorExp: Interpreter._collect,
    ast.Set: lambda interpreter, node, scope: sets.set_of(
        [interpreter.evaluate(each, scope) for each in node.elts], interpreter.budget
    ),
    ast.SetComp: lambda interpreter, node, scope: sets.set_of(interpreter._collect(node, scope), interpreter.budget),
    ast.DictComp: Interpreter._collect_dict,
}

KNOWN = frozenset([*STATEMENTS, *EXPRESSIONS, *COMPUTE, *COMPARE, ast.Not, ast.USub])


def read(text: str) -> grammar.Program:
    """Parse and validate a program. Raises Stopped."""
    return grammar.read(text, KNOWN)
