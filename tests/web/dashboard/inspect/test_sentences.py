"""Whatever a learner can read in the inspector, and be told by `core/analysis/why`, a test has read: each sentence is
quoted by one that has it said."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

SENTENCE, QUOTE = 5, 3
"""Words that make a sentence, and how many of them in a row are a quotation."""
COMMANDS = ("kubectl ", "curl ", "etcdctl ", "etcdutl ", "iptables-save ")
"""What is for a shell is no sentence."""
PLACE = re.compile(r"\{\w+(?:[!:][^{}]*)?\}")

Run = tuple[str, ...]


def texts(path: Path) -> Iterator[str]:
    """The literal texts of a module without its docstrings; what a text fills in is cut out of it."""
    told: set[ast.AST] = set()
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Expr):
            told.add(node.value)
        elif isinstance(node, ast.Call) and getattr(node.func, "id", "") == "trc":
            told.add(node.args[0])  # a context is said to translators
        elif isinstance(node, ast.JoinedStr):
            parts = [part for part in node.values if isinstance(part, ast.Constant)]
            told.update(parts)
            yield " … ".join(str(part.value) for part in parts)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in told:
            yield " … ".join(filter(None, PLACE.split(node.value)))


def runs(text: str) -> set[Run]:
    """Every QUOTE words in a row, between what is filled in."""
    pieces = ([word.strip(".,:;?") for word in piece.split()] for piece in text.split("…"))
    return {tuple(words[at : at + QUOTE]) for words in pieces for at in range(len(words) - QUOTE + 1)}


@pytest.mark.parametrize("package", ["web/dashboard/inspect", "analysis/why"])
def test_every_sentence_is_quoted_by_a_test(package: str) -> None:
    quoted = {
        run for path in (ROOT / "tests" / package).rglob("test_*.py") for text in texts(path) for run in runs(text)
    }
    said = ROOT / "core" / package
    assert said.is_dir()
    assert [
        f"{path.relative_to(said)}: {text}"
        for path in sorted(said.rglob("*.py"))
        for text in texts(path)
        if len(text.split()) >= SENTENCE and not text.startswith(COMMANDS) and runs(text) and not runs(text) & quoted
    ] == []
