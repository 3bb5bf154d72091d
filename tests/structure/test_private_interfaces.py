"""The table in docs/internals/extending.md names each private name of a library that the source uses."""

import ast
import re

import pytest

from tests.support.machine import ROOT

DOCUMENTED = {"_meta", "_default_manager", "_base_manager", "_asdict", "_replace", "_fields", "_make", "_exit"}
"""Public in Django and Python, despite the underscore."""

PRIVATE_WORD = re.compile(r"\b_[^\W_]\w*")
DEFINITION = re.compile(r"^ *(?:async def|def|class) (_\w+)[(\[:]", re.MULTILINE)
ASSIGNMENT = re.compile(r"^ *(?:self\.)?(_\w+)(?:: .+)? = ", re.MULTILINE)


def foreign_names(sources):
    """Return the private names that no source defines. Only the few sources that may have one need to be parsed."""
    own = DOCUMENTED.union(*map(DEFINITION.findall, sources), *map(ASSIGNMENT.findall, sources))
    unclear = [source for source in sources if not own.issuperset(PRIVATE_WORD.findall(source))]
    found, _ = private_names(unclear)
    return found - own


def private_names(sources):
    """Return the private names that are imported or read from elsewhere, or reached through `super()`."""
    used, defined, inherited = set(), set(DOCUMENTED), set()
    for source in sources:
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Attribute):
                if isinstance(node.value, ast.Call) and getattr(node.value.func, "id", "") == "super":
                    inherited.add(node.attr)
                is_own = isinstance(node.ctx, ast.Store) and getattr(node.value, "id", "") in ("self", "cls")
                (defined if is_own else used).add(node.attr)
            elif isinstance(node, ast.ImportFrom) and not node.level:
                if node.module.split(".")[0] not in ("core", "cluster_viz"):
                    used.update(node.module.split("."), (alias.name for alias in node.names))
            elif isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
                defined.add(node.name)
            elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
                defined.add(node.id)
    return {name for name in used - defined if re.match(r"_[^_]", name)}, inherited


@pytest.mark.quick
def test_each_private_name_is_in_the_table():
    section = (ROOT / "docs/internals/extending.md").read_text().split("## Private interfaces")[1].split("\n## ")[0]
    listed = set(re.findall(r"`(_\w+)`", section))
    foreign = foreign_names(
        [path.read_text() for top in ("core", "cluster_viz") for path in (ROOT / top).rglob("*.py")]
    )
    _, inherited = private_names(path.read_text() for path in (ROOT / "core/db").rglob("*.py"))
    assert foreign | {name for name in inherited if re.match(r"_[^_]", name)} <= listed


def test_a_private_use_is_found():
    assert foreign_names(["from a._b import c\nc._d()\nself._own = 1\nself._own"]) == {"_b", "_d"}
