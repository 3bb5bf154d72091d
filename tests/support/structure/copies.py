"""Nothing stands twice: no sentence, no name that Kubernetes gave, no function. What two modules say, one imports."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from itertools import islice

from tests.support.structure.code import statements

SENTENCE = re.compile(r"(\S*[A-Za-z]{2}\S*\s+){4}")  # at least five words
GIVEN = re.compile(r"system:[a-z:-]+[a-z]|([a-z0-9-]+\.)*(kubernetes|k8s)\.io/(?!v\d)[\w./-]+")
NODES_MIN = 30  # of a function's syntax tree; what is smaller is not worth a name


def texts(nodes: list[ast.AST]) -> Iterator[str]:
    """Sentences, and the labels, annotations, taints, users and groups of Kubernetes; not the pieces of a longer text."""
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


def copies(found: Mapping[str, Iterable[str]]) -> dict[str, list[str]]:
    """Given what each module has, return what several have, with those modules."""
    places = defaultdict(list)
    for path, items in found.items():
        for each in set(items):
            places[each].append(path)
    return {each: paths for each, paths in places.items() if len(paths) > 1}
