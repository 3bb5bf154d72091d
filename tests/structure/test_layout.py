"""The folders of the tests mirror those of `core`, and tests share code only through `tests/support`."""

import ast
import re

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

TESTS = ROOT / "tests"
SOURCES = [path for path in sorted(TESTS.rglob("*.py")) if "node_modules" not in path.parts]
LAYERS = {"teaching", "web", "analysis", "terminal", "simulator", "kubernetes", "linux", "lib"}
UNMIRRORED = {"e2e", "lint", "structure", "support"}
RECORDERS = "tests/e2e/upgrade/record*.py"  # these run in the tree of a release, and import its modules
IMPORT = re.compile(r"^ *(from (?:tests|\.)[\w.]* import (?:\([^)]*\)|.*)|import tests\b.*)", re.MULTILINE)


def forbidden_imports(source):
    """Return the relative imports, and the names that `source` imports from `tests` but not from `tests.support`."""
    names = []
    for node in ast.parse("\n".join(IMPORT.findall(source))).body:
        prefix = f"{'.' * node.level}{node.module or ''}." if isinstance(node, ast.ImportFrom) else ""
        names += [prefix + alias.name for alias in node.names]
    return [name for name in names if name.split(".")[:2] != ["tests", "support"]]


def test_folders_mirror_the_packages_of_core():
    folders = {path.parent.relative_to(TESTS).parts for path in SOURCES if path.parent != TESTS}
    packages = {"/".join(parts[:2]) if parts[0] in LAYERS else parts[0] for parts in folders}
    assert packages >= LAYERS
    assert {name for name in packages if not (ROOT / "core" / name / "__init__.py").exists()} == UNMIRRORED


def test_no_test_is_at_the_top_or_in_support():
    assert {path.name for path in TESTS.glob("*.py")} == {"__init__.py", "conftest.py", "settings.py"}
    assert list(TESTS.glob("support/**/test_*.py")) == []


def test_code_is_shared_only_through_support():
    paths = [*SOURCES, *ROOT.glob("bench/**/*.py"), *ROOT.glob("tools/**/*.py")]
    found = {path: forbidden_imports(path.read_text()) for path in paths if not path.match(RECORDERS)}
    assert {path: names for path, names in found.items() if names} == {}


@pytest.mark.parametrize(
    "source",
    [
        "from tests.web.test_a import (\n    b,\n)",
        "def a():\n    from tests import conftest",
        "import tests.lib.helpers",
        "from . import test_a",
    ],
)
def test_a_forbidden_import_is_found(source):
    assert forbidden_imports(source)
