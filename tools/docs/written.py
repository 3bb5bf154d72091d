"""The files that are generated from the code. `WRITTEN` maps each path to a function from its old text to its new text.

A function either ignores the old text or replaces parts of it with `section`. `make docs` writes the files, and a test in
tests/structure checks that they are up to date.
"""

import re
from collections.abc import Callable

from core.kubernetes.apiserver.verbs.effectless import TABLE, shown
from core.lib.releases import RELEASES
from core.teaching.expressions.variables import VARIABLES
from core.web.dashboard.api.operations import OPERATIONS
from tests.support.compare.faults import outcomes
from tests.support.compare.nodes import recordings
from tests.support.compare.resilience import recordings as outages
from tests.support.upstream import checklist
from tools.docs import (
    cli,
    concept_steps,
    decision_index,
    glossary,
    journal_events,
    questions,
    resilience_tables,
    script_commands,
)
from tools.docs.packages import ROOT, as_table

__all__ = ["ROOT", "WRITTEN"]


def packages(text: str) -> str:
    """docs/internals/packages.md with the first sentence of each package's docstring."""
    return section(text, "packages", as_table())


def command_line(text: str) -> str:
    """docs/reference/cli.md with every subcommand and its arguments."""
    return section(text, "commands", cli.as_reference())


def resilience(text: str) -> str:
    """docs/reference/resilience.md with the faults and the weaknesses."""
    text = section(text, "faults", resilience_tables.faults())
    return section(text, "weaknesses", resilience_tables.weaknesses())


def comparisons(text: str) -> str:
    """docs/internals/comparisons.md with the Pods, faults and outages on a real cluster."""
    text = section(text, "nodes", recordings.as_tables())
    text = section(text, "faults", outcomes.as_table())
    return section(text, "real outages", outages.as_table())


def kubernetes_api(text: str) -> str:
    """docs/reference/differences.md with the gates and warnings that differ, and each field and kind without effect."""
    by_reason: dict[tuple[str, str], list[str]] = {}
    for row in TABLE:
        field = f"`{shown(row.path)}`" if row.path else "the whole kind"
        by_reason.setdefault((row.why, row.resource), []).append(field)
    rows = (f"| {why} | `{resource}` | {', '.join(fields)} |" for (why, resource), fields in sorted(by_reason.items()))
    text = section(text, "gates", checklist.gates_table())
    text = section(text, "warned gates", checklist.warned_gates())
    text = section(text, "warnings", checklist.warnings_table())
    return section(text, "effectless", "\n".join(("| Reason | Resource | Fields |", "|---|---|---|", *rows)))


def control_api(text: str) -> str:
    """docs/reference/control-api.md with every operation."""
    rows = (
        f"| `{method.upper()} {path}` | {operation.summary} |"
        for path, methods in OPERATIONS.items()
        for method, operation in methods.items()
    )
    return section(text, "operations", "\n".join(("| Request | Purpose |", "|---|---|", *rows)))


def labs(text: str) -> str:
    """docs/reference/labs.md with what expressions see."""
    rows = (f"| `{name}` | {variable.help} |" for name, variable in VARIABLES.items())
    return section(text, "variables", "\n".join(("| Variable | Value |", "|---|---|", *rows)))


def scripts(text: str) -> str:
    """docs/reference/scripts.md with the interpreter's commands."""
    return section(text, "script commands", script_commands.as_table())


def releases(text: str) -> str:
    """docs/upgrading.md with each release and its formats."""
    header = "|Release|Commit|Date|Migration|`.cvz`|Backup|Report|"
    rows = ("| " + " | ".join(str(cell or "–") for cell in release) + " |" for release in RELEASES)
    return section(text, "releases", "\n".join((header, "|---" * len(RELEASES[0]) + "|", *rows)))


def concepts(text: str) -> str:
    """docs/reference/concepts.md with the steps that teach each concept, and the concepts of each lab."""
    return section(concept_steps.with_steps(text), "labs", concept_steps.lab_table())


def why(text: str) -> str:
    """docs/reference/diagnostics.md with all questions."""
    return section(text, "questions", questions.as_table())


def extending(text: str) -> str:
    """docs/internals/extending.md with one question as an example."""
    return section(text, "example", questions.as_example())


def section(text: str, name: str, content: str) -> str:
    """`text` with `content` between the comments that begin and end the generated section `name`."""
    begin, end = f"<!-- {name}: written by `make docs` -->\n", f"\n<!-- end of {name} -->"
    assert begin in text, f"no section {name!r}"
    return re.sub(f"{re.escape(begin)}.*?{re.escape(end)}", lambda _: f"{begin}{content}{end}", text, flags=re.DOTALL)


WRITTEN: dict[str, Callable[[str], str]] = {
    "docs/internals/packages.md": packages,
    "docs/internals/extending.md": extending,
    "docs/decisions/index.md": decision_index.as_document,
    "docs/reference/control-api.md": control_api,
    "docs/reference/cli.md": command_line,
    "docs/reference/differences.md": kubernetes_api,
    "docs/reference/glossary.md": glossary.as_document,
    "docs/reference/labs.md": labs,
    "docs/reference/scripts.md": scripts,
    "docs/upgrading.md": releases,
    "docs/internals/comparisons.md": comparisons,
    "docs/reference/resilience.md": resilience,
    "docs/reference/concepts.md": concepts,
    "docs/reference/diagnostics.md": why,
    "docs/reference/journal.md": journal_events.as_document,
    "static/js/events.gen.js": journal_events.as_module,
}
