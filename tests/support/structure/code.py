"""The program's text as pieces that can be searched: what it does, without what it says about itself."""

import ast
import re
from collections.abc import Iterator
from itertools import chain
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def blocks(node: ast.AST) -> Iterator[list[ast.AST]]:
    """Yield each list of statements, at any depth. This skips the expressions, which are most of a tree."""
    for field in ("body", "handlers", "cases", "orelse", "finalbody"):
        if block := getattr(node, field, None):
            yield block
            for child in block:
                yield from blocks(child)


def statements(tree: ast.Module) -> Iterator[ast.AST]:
    return chain.from_iterable(blocks(tree))


def is_text(node: ast.AST) -> bool:
    return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)


def bare(text: str) -> ast.Module:
    """The syntax tree of a module without docstrings and the texts under declarations."""
    tree = ast.parse(text)
    for block in blocks(tree):
        block[:] = [node for node in block if not is_text(node)]
    return tree


def python_pieces(tree: ast.Module) -> Iterator[str]:
    """Each function, and what stands outside of them, in one spelling: single quotes, no remarks."""
    outside = []
    for statement in tree.body:
        for node in statement.body if isinstance(statement, ast.ClassDef) else [statement]:
            if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
                yield ast.unparse(node)
            else:
                outside.append(ast.unparse(node))
    yield "\n".join(outside)


def other_pieces(text: str) -> Iterator[str]:
    """Paragraphs of a script or a template, without remarks."""
    yield from re.split(r"\n\s*\n", re.sub(r"(?s:/\*.*?\*/)|(?<!:)//.*|\{#.*?#\}", "", text))


def pieces(text: str, kind: str) -> list[str]:
    """`kind` is the ending of the file's name."""
    return list(python_pieces(bare(text)) if kind == ".py" else other_pieces(text))
