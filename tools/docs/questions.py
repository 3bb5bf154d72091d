"""Generates the manual's table of questions, and the example of how to add one."""

import ast
from pathlib import Path

from core.analysis.why.questions import QUESTIONS, Question
from tools.docs.packages import ROOT

EXAMPLE = Path("core/analysis/why/balancer.py")


def as_table() -> str:
    """Return a table with one row for each question."""
    rows = ["| Question | Applies to | What it finds | Module |", "|---|---|---|---|"]
    return "\n".join([*rows, *map(row, QUESTIONS)])


def row(question: Question) -> str:
    """Return the row of a question, with the description from its module's docstring."""
    module = Path(question.why.__module__.replace(".", "/") + ".py")
    manual = " ".join((ast.get_docstring(ast.parse((ROOT / module).read_text())) or "").split("\n\n")[0].split())
    about = ", ".join(f"`{kind}`" for kind in question.about) or "any object"
    return f"| {question.name} | {about} | {manual.partition(': ')[2]} | `{module}` |"


def as_example() -> str:
    """Return the example's source and its row in `QUESTIONS`."""
    found = next(question for question in QUESTIONS if question.why.__module__.endswith(f".{EXAMPLE.stem}"))
    line = f'Question("{found.name}", {found.about}, {EXAMPLE.stem}.why)'.replace("'", '"')
    return f"```python\n{(ROOT / EXAMPLE).read_text().rstrip()}\n```\n\nThis is its row:\n\n```python\n{line}\n```"
