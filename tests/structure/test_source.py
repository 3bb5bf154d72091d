"""The rules that need the syntax tree of every module. They share this file so that one worker parses the source once.

`copies.py`, `functions.py`, `homes.py` and `unused.py` in `tests/support/structure` explain them, and list the exceptions.
"""

from pathlib import PurePath

import pytest

from tests.support.structure.code import ROOT, other_pieces, pieces
from tests.support.structure.copies import copies
from tests.support.structure.functions import LONG
from tests.support.structure.homes import RULES, rules_in
from tests.support.structure.summaries import summary_of
from tests.support.structure.unused import (
    ENTRIES,
    NOT_READ,
    modules_named_in_tables,
    names_used_outside_python,
    unused,
)

PACKAGES = ("core/", "cluster_viz/", "tools/", "bench/")


@pytest.fixture(scope="module")
def modules():
    """The summary of each module, by its path."""
    paths = [path for package in PACKAGES for path in sorted((ROOT / package).rglob("*.py"))]
    return {str(path.relative_to(ROOT)): summary_of(path.read_text()) for path in (*paths, ROOT / "manage.py")}


def within(modules, *packages):
    """Return the modules of these packages, without the migrations."""
    return {path: each for path, each in modules.items() if path.startswith(packages) and "/migrations/" not in path}


# -- Copies ------------------------------------------------------------------------------------------------------------


def copied_texts(modules):
    return copies({path: module.texts for path, module in modules.items()})


def copied_functions(modules):
    return copies({path: module.function_bodies for path, module in modules.items()})


@pytest.mark.parametrize("find", [copied_texts, copied_functions])
def test_nothing_is_written_twice(find, modules):
    assert find(within(modules, "core/")) == {}


ONE = """
def refuse(name):
    'Say no.'
    letters = [letter for letter in name if letter.isalpha()]
    return letters[0] if letters else fail('this name has no letters at all')
"""
OTHER = """
class Form:
    def check(self, given):
        found = [sign for sign in given if sign.isalpha()]
        return found[0] if found else fail('this name has no letters at all')

    def label(self):
        return 'kubernetes.io/hostname'
"""


def test_copy_under_other_names_would_be_seen():
    sources = {"one.py": ONE, "other.py": OTHER.replace("self, ", ""), "third.py": OTHER}
    planted = {path: summary_of(source) for path, source in sources.items()}
    assert copied_texts(planted) == {
        "this name has no letters at all": ["one.py", "other.py", "third.py"],
        "kubernetes.io/hostname": ["other.py", "third.py"],
    }
    assert ["one.py", "other.py"] in copied_functions(planted).values()


# -- Functions ---------------------------------------------------------------------------------------------------------


def test_a_function_of_more_than_sixty_lines_says_why(modules):
    assert [
        (path, name, lines)
        for path, module in within(modules, "core/", "cluster_viz/", "tools/").items()
        for name, lines, above in module.long_functions
        if not LONG.search(above)
    ] == []


def test_a_function_of_many_branches_says_why(modules):
    checked = within(modules, "core/", "cluster_viz/", "tools/")
    assert [(path, found) for path, module in checked.items() for found in module.unexplained_exemptions] == []


# -- Homes of rules ----------------------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def stated_rules(modules):
    """The rules that each module, script and template states."""
    stated = {path: module.rules for path, module in within(modules, "core/").items()}
    for path in (*(ROOT / "static/js").rglob("*.js"), *(ROOT / "templates").rglob("*.html")):
        stated[str(path.relative_to(ROOT))] = rules_in(list(other_pieces(path.read_text())))
    return stated


@pytest.mark.parametrize("name", RULES)
def test_rule_has_one_home(name, stated_rules):
    rule = RULES[name]
    known = (rule.home, *rule.besides)
    said = sorted(path for path, names in stated_rules.items() if name in names)
    assert [path for path in said if not path.startswith(known)] == [], f"ask {rule.home}: {rule.why}"
    assert [one for one in known if not any(path.startswith(one) for path in said)] == [], "these do not speak of it"


@pytest.mark.parametrize("name", RULES)
def test_second_home_would_be_seen(name):
    planted = RULES[name].planted
    kind = ".js" if planted.startswith("const") else ".py"
    assert name in rules_in(pieces(planted, kind))


# -- Unused code -------------------------------------------------------------------------------------------------------


def test_every_name_is_used_by_the_program(modules):
    assert unused(modules, names_used_outside_python()) == NOT_READ


@pytest.mark.parametrize(
    "other",
    [
        pytest.param('"""The qualified name."""  # qualified', id="prose"),
        pytest.param('from a import qualified\n__all__ = ["qualified"]', id="re-export"),
        pytest.param("def __call__(qualified):\n    return qualified", id="local variable"),
    ],
)
def test_dead_name_is_not_hidden_by(other):
    assert unused({"a.py": summary_of("def qualified(): ..."), "b.py": summary_of(other)}) == {"a.py: qualified"}


@pytest.mark.parametrize("other", ["from a import f as g\ng()", "import a\na.f()", 'load("core.a.f")'])
def test_name_that_another_module_reads_is_used(other):
    assert not unused({"a.py": summary_of("def f(): ..."), "b.py": summary_of(other)})


def test_every_module_is_imported_by_the_program(modules):
    program = {PurePath(path): module for path, module in modules.items() if path.startswith(PACKAGES)}
    known = modules_named_in_tables().union(*(module.imports for module in program.values()))
    files = [path for path in program if path.stem != "__init__" and path.parent.name != "commands"]
    orphans = {str(path) for path in files if ".".join(path.with_suffix("").parts) not in known}
    assert {path for path in orphans if not path.startswith(("bench/", "core/migrations/"))} == ENTRIES
