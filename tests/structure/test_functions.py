"""A function is read in one look; where that cannot be, a remark says why."""

import ast
import re
from pathlib import Path

from tests.support.structure.code import statements

ROOT = Path(__file__).resolve().parent.parent.parent
FILES = [
    path
    for package in ("core", "cluster_viz", "tools")
    for path in sorted((ROOT / package).rglob("*.py"))
    if "migrations" not in path.parts
]

LINES_MAX = 60
LONG = re.compile(r"# Long: \w+ \w+")
"""Stands on the line above a function of more than LINES_MAX lines, and goes on with the reason."""

COMPLEX = re.compile(r"# noqa: C901(?! – \w+ \w+).*")
"""ruff counts the branches of a function (pyproject.toml); who exempts one says why in the same remark."""


def long_functions(path):
    """Name, lines, and the line above, of each function that is longer than one look."""
    text = path.read_text()
    lines = text.splitlines()
    for node in statements(ast.parse(text)):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.end_lineno - node.lineno >= LINES_MAX:
            first = min([node.lineno, *(decorator.lineno for decorator in node.decorator_list)])
            yield node.name, node.end_lineno - node.lineno + 1, lines[first - 2]


def test_a_function_of_more_than_sixty_lines_says_why():
    assert [
        (path.relative_to(ROOT), name, lines)
        for path in FILES
        for name, lines, above in long_functions(path)
        if not LONG.search(above)
    ] == []


def test_a_function_of_many_branches_says_why():
    assert [(path.relative_to(ROOT), found) for path in FILES for found in COMPLEX.findall(path.read_text())] == []
