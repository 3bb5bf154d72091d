"""What is declared is used: a name that only its tests know is deleted, and comes back from the history when needed."""

import ast
import re
from collections import Counter
from pathlib import Path

import pytest

pytestmark = pytest.mark.long

ROOT = Path(__file__).resolve().parent.parent.parent
PROGRAM = [
    path for folder in ("core", "cluster_viz", "docs", "bench") for path in sorted((ROOT / folder).rglob("*.py"))
]
SAID_ELSEWHERE = [*(ROOT / "templates").rglob("*.html"), ROOT / "pyproject.toml", ROOT / "manage.py"]

FORMATS = {str(path.relative_to(ROOT)) for path in ROOT.glob("cluster_viz/locale/*/formats.py")}
BY_OTHERS = {"cluster_viz/settings.py", "core/apps.py", *FORMATS}
"""Files whose names Django looks for."""

ENTRIES = {
    "core/admin.py",
    "core/apps.py",
    "core/dashboard/urls.py",
    "core/classroom/urls.py",
    "core/labs/urls.py",
    "cluster_viz/__main__.py",
    "cluster_viz/asgi.py",
    "cluster_viz/urls.py",
    "docs/__main__.py",
    "docs/messages.py",
    *FORMATS,
    "core/labs/moments.py",  # a filter of templates, named in the settings
}
"""Files that Django, a server or Python begin with."""


def declared(path):
    """The names that a module declares at its top; a decorated class or function is known to whoever decorates it."""
    for node in ast.parse(path.read_text()).body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef | ast.AsyncFunctionDef) and not node.decorator_list:
            yield node.name
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (name.id for target in targets for name in ast.walk(target) if isinstance(name, ast.Name))


def test_every_name_is_used_by_the_program():
    words = Counter(word for path in (*PROGRAM, *SAID_ELSEWHERE) for word in re.findall(r"\w+", path.read_text()))
    assert [
        f"{path.relative_to(ROOT)}: {name}"
        for path in PROGRAM
        if str(path.relative_to(ROOT)) not in BY_OTHERS and "migrations" not in path.parts
        for name in declared(path)
        if words[name] == 1 and not name.startswith("__")
    ] == []


def imported(path):
    """The modules and names that a file imports, each with its whole path."""
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield node.module
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def test_every_module_is_imported_by_the_program():
    known = {name for path in PROGRAM for name in imported(path)}
    modules = [path.relative_to(ROOT) for path in PROGRAM if path.stem != "__init__" and path.parent.name != "commands"]
    orphans = {str(path) for path in modules if ".".join(path.with_suffix("").parts) not in known}
    assert {path for path in orphans if not path.startswith(("bench/", "core/migrations/"))} == ENTRIES
