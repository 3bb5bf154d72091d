"""Evaluates the expressions and statements of an awk program. A node `("name", …)` is the method `_name`."""

import math
import operator
import re
from collections.abc import Callable
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.programs.patterns import Pattern
from core.linux.programs.text.awk.syntax import BUILTINS, AwkError, Node, Program
from core.linux.programs.text.awk.values import (
    NOT_A_SCALAR,
    Value,
    format_values,
    is_numeric,
    is_true,
    to_integer,
    to_number,
    to_string,
)
from core.linux.programs.text.awk.variables import Variables
from core.linux.programs.text.expr import COMPARISONS
from core.linux.programs.text.inputs import check_size

ARITHMETIC: dict[str, Callable[..., float]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "%": math.fmod,
    "^": math.pow,
    **{name: getattr(math, name) for name in ("sqrt", "exp", "log", "sin", "cos", "atan2")},
}
REPLACEMENT = re.compile(r"\\[\\&]|&")
NODES_PER_UNIT = 8


class Jump(Exception):
    """`break`, `continue`, `next`, `exit` or `return`."""

    def __init__(self, kind: str, value: Value = None) -> None:
        self.kind = kind
        self.value = value


class Interpreter(Variables):
    """`output` collects [redirection, target, text] until the caller writes it."""

    def __init__(self, system: System, program: Program, state: dict[str, Any]) -> None:
        super().__init__(system, state)
        self.program = program
        self.output: list[tuple[str, str, str]] = []
        self._nodes = self._produced = 0

    def evaluate(self, node: Node | None) -> Value:
        """Return the value of an expression, or run a statement."""
        if node is None:
            return None
        self._nodes += 1
        if self._nodes % NODES_PER_UNIT == 0:
            self.system.work(1)
        return getattr(self, f"_{node[0]}")(*node[1:])

    def _string(self, node: Node) -> str:
        return to_string(self.evaluate(node))

    def _made(self, text: str) -> str:
        """Count a new string, so that a program cannot fill an array with large ones."""
        self.system.work(len(text) // BYTES_PER_UNIT)
        self._produced += len(text)
        check_size(self.system, max(len(text), self._produced // 16))
        return text

    def _block(self, statements: list[Node]) -> None:
        for statement in statements:
            self.evaluate(statement)

    def _if(self, condition: Node, then: Node, otherwise: Node | None) -> Value:
        return self.evaluate(then if is_true(self.evaluate(condition)) else otherwise)

    _choose, _evaluate = _if, evaluate

    def _for(self, start: Node | None, condition: Node | None, step: Node | None, body: Node, runs_once: bool) -> None:
        self.evaluate(start)
        while (runs_once or condition is None or is_true(self.evaluate(condition))) and self._iterate(body):
            runs_once = False
            self.evaluate(step)

    def _each(self, variable: Node, array: str, body: Node) -> None:
        for key in list(self.array(array)):
            self._store(variable, key)
            if not self._iterate(body):
                return

    def _iterate(self, body: Node) -> bool:
        try:
            self.evaluate(body)
        except Jump as jump:
            if jump.kind not in ("break", "continue"):
                raise
            return jump.kind == "continue"
        return True

    def _break(self) -> None:
        raise Jump("break")

    def _continue(self) -> None:
        raise Jump("continue")

    def _next(self) -> None:
        raise Jump("next")

    def _exit(self, status: Node | None) -> None:
        raise Jump("exit", self.evaluate(status))

    def _return(self, value: Node | None) -> None:
        raise Jump("return", self.evaluate(value))

    def _delete(self, target: Node | None) -> None:
        if target is not None and target[0] == "element":
            self.array(target[1]).pop(self._key(target[2]), None)
        else:
            self._named_array(target).clear()

    def _print(self, items: list[Node], redirection: str, target: Node | None) -> None:
        texts = [self._made(self._string(item)) for item in items] if items else [self.record]
        self._send(to_string(self.globals["OFS"]).join(texts) + to_string(self.globals["ORS"]), redirection, target)

    def _printf(self, items: list[Node], redirection: str, target: Node | None) -> None:
        self._send(self._call("sprintf", items), redirection, target)

    def _send(self, text: str, redirection: str, target: Node | None) -> None:
        if redirection == "|":
            self.system.not_simulated("a pipe in awk")
        self.output.append((redirection, to_string(self.evaluate(target)), self._made(text)))

    def _getline(self) -> None:
        self.system.not_simulated("getline of awk")

    def _constant(self, value: Value) -> Value:
        return value

    def _variable(self, name: str) -> Value:
        return self.get(name)

    def _field(self, number: Node) -> Value:
        return self.field(to_integer(self.evaluate(number)))

    def _element(self, name: str, subscripts: list[Node]) -> Value:
        return self.array(name).setdefault(self._key(subscripts), None)

    def _key(self, subscripts: list[Node]) -> str:
        return self._made(to_string(self.globals["SUBSEP"]).join(map(self._string, subscripts)))

    def _in(self, key: Node, name: str) -> float:
        return float(self._key(key[1] if key[0] == "group" else [key]) in self.array(name))

    def _group(self, items: list[Node]) -> Value:
        return [None, *map(self.evaluate, items)][-1]

    def _regex(self, text: str) -> float:
        return float(self.pattern(text).search(self.record) is not None)

    def _as_pattern(self, node: Node) -> Pattern:
        return self.pattern(node[1] if node[0] == "regex" else self._string(node))

    def _concatenate(self, left: Node, right: Node) -> str:
        return self._made(self._string(left) + self._string(right))

    def _unary(self, name: str, operand: Node) -> float:
        value = self.evaluate(operand)
        return float(not is_true(value)) if name == "!" else _calculate(name, 0.0, value)

    def _infix(self, name: str, left: Node, right: Node) -> float:
        one = self.evaluate(left)
        if name in ("&&", "||"):
            return float(is_true(self.evaluate(right)) if is_true(one) == (name == "&&") else name == "||")
        if name in ("~", "!~"):
            return float((self._as_pattern(right).search(to_string(one)) is None) == (name == "!~"))
        other = self.evaluate(right)
        if name not in COMPARISONS:
            return _calculate(name, one, other)
        convert = to_number if is_numeric(one) and is_numeric(other) else to_string
        return float(COMPARISONS[name](convert(one), convert(other)))

    def _resolved(self, target: Node) -> Node:
        """Evaluate a target's subscripts once, because they can have side effects."""
        if target[0] == "element":
            return ("element", target[1], [("constant", self._key(target[2]))])
        return ("field", ("constant", self.evaluate(target[1]))) if target[0] == "field" else target

    def _assign(self, target: Node, name: str, source: Node) -> Value:
        target, value = self._resolved(target), self.evaluate(source)
        return self._store(target, _calculate(name, self.evaluate(target), value) if name else value)

    def _step(self, target: Node, name: str, is_postfix: bool) -> Value:
        before = to_number(self.evaluate(target := self._resolved(target)))
        after = self._store(target, _calculate(name, before, 1.0))
        return before if is_postfix else after

    def _store(self, target: Node, value: Value) -> Value:
        if isinstance(value, dict):
            raise AwkError(NOT_A_SCALAR)
        if isinstance(value, str):
            self._made(value)
        if target[0] == "variable":
            self.set(target[1], value)
        elif target[0] == "field":
            self.set_field(to_integer(self.evaluate(target[1])), value)
        elif target[0] == "element":
            self.array(target[1])[self._key(target[2])] = value
        else:
            raise AwkError("Unexpected token")
        return value

    def _named_array(self, node: Node | None) -> dict[str, Value]:
        if node is None or node[0] != "variable":
            raise AwkError("Not an array")
        return self.array(node[1])

    def _call(self, name: str, arguments: list[Node]) -> Value:
        if name in self.program.functions:
            return self._call_function(*self.program.functions[name], arguments)
        if name not in BUILTINS:
            if name in ("gensub", "strftime", "asort", "asorti", "strtonum", "mktime"):
                self.system.not_simulated(f"the function {name} of awk")
            raise AwkError("Call to undefined function")
        try:
            if name in ("sub", "gsub", "split", "match"):
                return self._call_with_pattern(name, arguments)
            return self._call_builtin(name, [self.evaluate(each) for each in arguments])
        except IndexError, TypeError:
            raise AwkError(f"Wrong number of arguments for {name}") from None

    def _call_function(self, parameters: list[str], body: Node, arguments: list[Node]) -> Value:
        values = [self.evaluate(each) for each in arguments]
        outer, inner = self.locals, dict.fromkeys(parameters) | dict(zip(parameters, values, strict=False))
        self.locals, result = inner, None
        try:
            self.evaluate(body)
        except Jump as jump:
            if jump.kind != "return":
                raise
            result = jump.value
        finally:
            self.locals = outer
        for parameter, node, value in zip(parameters, arguments, values, strict=False):
            if value is None and node[0] == "variable" and isinstance(inner[parameter], dict):
                self.set(node[1], inner[parameter])  # the function made an array of an unset variable
        return result

    def _call_builtin(self, name: str, values: list[Value]) -> Value:
        if name == "length":
            return float(
                len(values[0] if values and isinstance(values[0], dict) else to_string([*values, self.record][0]))
            )
        if name in ARITHMETIC:
            return _calculate(name, *values)
        if name in ("system", "close", "systime"):
            self.system.not_simulated(f"the function {name} of awk")
        if name == "sprintf":
            return self._made(format_values([self._made(each) if isinstance(each, str) else each for each in values]))
        if name in ("rand", "srand", "fflush"):
            return self._random(name, values)
        if name == "int":
            return float(to_integer(values[0]))
        text = self._made(to_string(values[0]))
        if name == "substr":
            start = to_integer(values[1]) - 1
            return text[max(start, 0) : max(start + to_integer(values[2]), 0) if values[2:] else None]
        if name == "index":
            return float(text.find(to_string(values[1])) + 1)
        encoded = text.encode("latin-1")
        return (encoded.upper() if name == "toupper" else encoded.lower()).decode("latin-1")

    def _random(self, name: str, values: list[Value]) -> float:
        seed = self.state.get("seed", 1)
        if name == "srand":
            self.state["seed"] = (to_integer(values[0]) if values else int(self.system.time())) % (1 << 48)
        elif name == "rand":
            self.state["seed"] = (seed * 0x5DEECE66D + 11) % (1 << 48)  # drand48
            return float(self.state["seed"] / (1 << 48))
        return 0.0

    def _call_with_pattern(self, name: str, arguments: list[Node]) -> float:
        if name == "split":
            separator = arguments[2] if arguments[2:] else ("variable", "FS")
            is_regex = separator[0] == "regex"
            source = separator[1] if is_regex else self._string(separator)
            parts = self.split(self._made(self._string(arguments[0])), source, is_regex=is_regex)
            (array := self._named_array(arguments[1])).clear()
            self.system.work(len(parts) // NODES_PER_UNIT)
            array.update((str(number), part) for number, part in enumerate(parts, 1))
            return float(len(parts))
        if name == "match":
            found = self._as_pattern(arguments[1]).search(self._string(arguments[0]))
            start, length = (found.start() + 1, len(found[0])) if found else (0, -1)
            self.globals.update(RSTART=float(start), RLENGTH=float(length))
            return float(start)
        target = self._resolved(arguments[2]) if arguments[2:] else ("field", ("constant", 0.0))
        text, template, pieces, end = self._string(target), self._string(arguments[1]), [], 0
        for match in self._as_pattern(arguments[0]).matches(text):
            check_size(self.system, template.count("&") * len(match[0]))
            filled = REPLACEMENT.sub(lambda part, whole=match[0]: part[0][1:] or whole, template)  # type: ignore[misc]
            pieces.append(self._made(text[end : match.start()] + filled))
            end = match.end()
            if name == "sub":
                break
        if pieces:
            self._store(target, "".join(pieces) + text[end:])
        return float(len(pieces))


def _calculate(name: str, *values: Value) -> float:
    numbers = [to_number(each) for each in values]
    if name in "/%" and not numbers[1]:
        raise AwkError("Division by zero")
    try:
        return ARITHMETIC[name](*numbers)
    except OverflowError:
        return math.inf
    except ValueError:
        return math.nan
