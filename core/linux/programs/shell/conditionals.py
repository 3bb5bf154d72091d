"""Evaluates `[[ ]]` of bash."""

import re
from typing import Any

from core.linux.programs.shell import expansion, globs, parameters, prompts, variables
from core.linux.programs.shell.builtins import conditions
from core.linux.programs.shell.state import Shell


def holds(shell: Shell, test: tuple[Any, ...]) -> bool:
    """Return whether a test of the tree is true."""
    operator: str = test[0]
    operands = test[1:]
    shell.system.work(1)
    if operator in ("&&", "||"):
        return (all if operator == "&&" else any)(holds(shell, each) for each in operands)
    if operator == "!":
        return not holds(shell, operands[0])
    left = expansion.string(shell, operands[0])
    escape = {"=~": _escape_expression, "=": globs.escape, "==": globs.escape, "!=": globs.escape}.get(operator)
    right = "".join(expansion.pattern(shell, word, escape or str) for word in operands[1:])
    prompts.trace(shell, f"[[ {left} {operator} {right} ]]" if operands[1:] else f"[[ {operator} {left} ]]")
    if operator == "-v":
        found = parameters.REFERENCE.fullmatch(left)
        return found is not None and parameters.value_of(shell, found[1], found[2]) not in (None, [])
    if len(operands) == 1:
        return conditions.unary(shell, operator, left)
    if operator in ("=", "==", "!="):
        if "nocasematch" in shell.options:
            right, left = variables.change_case(right, False), variables.change_case(left, False)
        return globs.matches(shell.system, right, left) == (operator != "!=")
    if operator == "=~":
        groups = conditions.search(shell, right, left, ignore_case="nocasematch" in shell.options)
        variables.store(shell, "BASH_REMATCH", variables.array_of(groups))
        return bool(groups)
    if operator in conditions.COMPARISONS:
        return conditions.COMPARISONS[operator](variables.calculate(shell, left), variables.calculate(shell, right))
    return conditions.binary(shell, left, operator, right)


def _escape_expression(text: str) -> str:
    return re.sub(r"[][\\.*+?^$(){}|]", r"\\\g<0>", text)
