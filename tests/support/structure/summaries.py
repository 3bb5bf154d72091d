"""What the rules of `tests/structure/test_source.py` need to know about a module, from one syntax tree.

Parsing the source takes seconds, and all its trees together would need 700 MB.
"""

import ast
from dataclasses import dataclass

from tests.support.structure import copies, functions, homes, unused
from tests.support.structure.code import bare, python_pieces


@dataclass(frozen=True)
class Summary:
    texts: set[str]
    function_bodies: set[str]
    long_functions: list[tuple[str, int, str]]
    unexplained_exemptions: list[str]
    rules: set[str]
    declared_names: list[str]
    read_names: set[str]
    foreign_names: set[str]
    imports: set[str]


def summary_of(text: str) -> Summary:
    tree = bare(text)
    nodes = list(ast.walk(tree))
    read_names, foreign_names = unused.references(nodes)
    return Summary(
        texts=set(copies.texts(nodes)),
        function_bodies=set(copies.functions(tree)),
        long_functions=list(functions.long_functions(text, tree)),
        unexplained_exemptions=functions.COMPLEX.findall(text),
        rules=homes.rules_in(list(python_pieces(tree))),
        declared_names=list(unused.declared(tree)),
        read_names=read_names,
        foreign_names=foreign_names,
        imports=set(unused.imported(tree)),
    )
