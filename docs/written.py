"""The files that are generated from the code. `WRITTEN` maps each path to a function from its old text to its new text.

A function either ignores the old text or replaces parts of it with `section`. `make docs` writes the files, and a test in
tests/structure checks that they are up to date.
"""

import re
from collections.abc import Callable

from core.apiserver.verbs.effectless import TABLE, shown
from core.labs.loading.registry import lab_catalog
from core.labs.variables import VARIABLES
from docs import cli, glossary, journal_events, questions
from docs.packages import ROOT, as_table
from tests.compare.faults import outcomes

__all__ = ["ROOT", "WRITTEN"]


def architecture(text: str) -> str:
    """docs/architecture.md with the first sentence of each package's docstring."""
    return section(text, "packages", as_table())


def command_line(text: str) -> str:
    """docs/cli.md with every subcommand and its arguments."""
    return section(text, "commands", cli.as_reference())


def kubernetes_api(text: str) -> str:
    """docs/kubernetes-api.md with each field and kind that is accepted without effect."""
    rows = [(row.resource, f"`{shown(row.path)}`" if row.path else "the whole kind", row.why) for row in TABLE]
    head = ("| Resource | Field | Reason |", "|---|---|---|")
    return section(
        text, "effectless", "\n".join((*head, *(f"| `{name}` | {field} | {why} |" for name, field, why in rows)))
    )


def labs(text: str) -> str:
    """docs/labs.md with what expressions see."""
    rows = (f"| `{name}` | {variable.help} |" for name, variable in VARIABLES.items())
    return section(text, "variables", "\n".join(("| Variable | Value |", "|---|---|", *rows)))


def concepts(text: str) -> str:
    """docs/concepts.md with the labs, and the concepts that each teaches."""
    rows = (f"| {lab.title} | {', '.join(lab.sentences)} |" for lab in lab_catalog().labs.values())
    return section(text, "labs", "\n".join(("| Lab | Concepts |", "|---|---|", *rows)))


def why(text: str) -> str:
    """docs/why.md with all questions, and one of them as an example."""
    return section(section(text, "questions", questions.as_table()), "example", questions.as_example())


def symptoms(text: str) -> str:
    """docs/symptoms.md with the faults of `make compare-faults`."""
    return section(text, "faults", outcomes.as_table())


def section(text: str, name: str, content: str) -> str:
    """`text` with `content` between the comments that begin and end the generated section `name`."""
    begin, end = f"<!-- {name}: written by `make docs` -->\n", f"\n<!-- end of {name} -->"
    assert begin in text, f"no section {name!r}"
    return re.sub(f"{re.escape(begin)}.*?{re.escape(end)}", lambda _: f"{begin}{content}{end}", text, flags=re.DOTALL)


WRITTEN: dict[str, Callable[[str], str]] = {
    "docs/architecture.md": architecture,
    "docs/cli.md": command_line,
    "docs/kubernetes-api.md": kubernetes_api,
    "docs/glossary.md": glossary.as_document,
    "docs/labs.md": labs,
    "docs/concepts.md": concepts,
    "docs/symptoms.md": symptoms,
    "docs/why.md": why,
    "docs/journal.md": journal_events.as_document,
    "static/js/events.gen.js": journal_events.as_module,
}
