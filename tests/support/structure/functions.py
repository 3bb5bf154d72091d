"""A function is read in one look; where that cannot be, a remark says why."""

import ast
import re

from tests.support.structure.code import statements

LINES_MAX = 60
LONG = re.compile(r"# Long: \w+ \w+")
"""Stands on the line above a function of more than LINES_MAX lines, and goes on with the reason."""

COMPLEX = re.compile(r"# noqa: C901(?! – \w+ \w+).*")
"""ruff counts the branches of a function (pyproject.toml); who exempts one says why in the same remark."""


def long_functions(text, tree):
    """Name, lines, and the line above, of each function that is longer than one look."""
    lines = text.splitlines()
    for node in statements(tree):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.end_lineno - node.lineno >= LINES_MAX:
            first = min([node.lineno, *(decorator.lineno for decorator in node.decorator_list)])
            yield node.name, node.end_lineno - node.lineno + 1, lines[first - 2]
