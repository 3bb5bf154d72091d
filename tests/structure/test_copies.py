"""Nothing stands twice: no sentence, no name that Kubernetes gave, no function. What two modules say, one imports."""

import ast
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from itertools import islice

import pytest

from tests.support.structure.code import ROOT, bare, statements

SENTENCE = re.compile(r"(\S*[A-Za-z]{2}\S*\s+){4}")  # at least five words
GIVEN = re.compile(r"system:[a-z:-]+[a-z]|([a-z0-9-]+\.)*(kubernetes|k8s)\.io/(?!v\d)[\w./-]+")
NODES_MIN = 30  # of a function's syntax tree; what is smaller is not worth a name

Trees = dict[str, ast.Module]


def texts(tree: ast.Module) -> Iterator[str]:
    """Sentences, and the labels, annotations, taints, users and groups of Kubernetes; not the pieces of a longer text."""
    nodes = list(ast.walk(tree))
    parts = {id(part) for node in nodes if isinstance(node, ast.JoinedStr) for part in node.values}
    for node in nodes:
        text = node.value if isinstance(node, ast.Constant) and id(node) not in parts else None
        if isinstance(text, str) and (SENTENCE.match(text) or GIVEN.fullmatch(text)):
            yield text


def functions(tree: ast.Module) -> Iterator[str]:
    """What each function does, whatever it calls its arguments and variables."""
    for node in statements(tree):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            body = ast.Module(node.body, [])
            if len(list(islice(ast.walk(body), NODES_MIN))) == NODES_MIN:
                yield numbered(ast.dump(body), own_names(node))


def numbered(text: str, names: list[str]) -> str:
    """A dumped tree with numbers for names."""
    return re.sub(r"id='(\w+)'", lambda found: f"id={names.index(found[1])}" if found[1] in names else found[0], text)


def own_names(function: ast.AST) -> list[str]:
    """Arguments and variables, in the order in which they come."""
    nodes = list(ast.walk(function))
    names = [node.arg for node in nodes if isinstance(node, ast.arg)]
    names += [node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)]
    return list(dict.fromkeys(names))


def copies(find: Callable[[ast.Module], Iterator[str]], trees: Trees) -> dict[str, list[str]]:
    """What `find` finds in several modules → those."""
    places = defaultdict(list)
    for path, tree in trees.items():
        for each in set(find(tree)):
            places[each].append(path)
    return {each: paths for each, paths in places.items() if len(paths) > 1}


@pytest.fixture(scope="module")
def trees() -> Trees:
    paths = [path for path in sorted((ROOT / "core").rglob("*.py")) if "migrations" not in path.parts]
    return {str(path.relative_to(ROOT)): bare(path.read_text()) for path in paths}


@pytest.mark.parametrize("find", [texts, functions])
def test_nothing_is_written_twice(find: Callable[[ast.Module], Iterator[str]], trees: Trees) -> None:
    assert copies(find, trees) == {}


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


def test_copy_under_other_names_would_be_seen() -> None:
    planted = {"one.py": bare(ONE), "other.py": bare(OTHER.replace("self, ", "")), "third.py": bare(OTHER)}
    assert copies(texts, planted) == {
        "this name has no letters at all": ["one.py", "other.py", "third.py"],
        "kubernetes.io/hostname": ["other.py", "third.py"],
    }
    assert ["one.py", "other.py"] in copies(functions, planted).values()
