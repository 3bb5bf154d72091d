"""Reads a file of Chaos Mesh objects, so that it can run as a chaos experiment without the add-on."""

import re
from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery.decode import decode_body
from core.lib.apimachinery.yamlstream import pieces
from core.lib.chaos_mesh import check, is_chaos_mesh, is_litmus
from core.lib.chaos_mesh.experiment import is_paused
from core.lib.chaos_mesh.kinds import PAUSE
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted

TEXT_MAX, DOCUMENTS_MAX = 32_768, 30
MANIFEST = re.compile(r"""^[ ]{0,40}(\{|["']?(apiVersion|kind)["']?:)""", re.MULTILINE)

TOO_LARGE = noted("a Chaos Mesh file can have at most {documents} objects and {characters} characters")
OTHER_OBJECT = noted("this is not a Chaos Mesh object; apply other objects with kubectl")
IS_PAUSED = noted("the experiment is paused; remove the annotation {name}")


def is_manifest(text: str) -> bool:
    """Return whether a text holds Kubernetes objects. No line of the simulator's own format begins like them."""
    return MANIFEST.search(text, 0, TEXT_MAX) is not None


def read_documents(text: str) -> tuple[list[Obj], list[tuple[int, str]]]:
    """Return the objects of a file, and each error with the first line of its document."""
    too_large = [(1, TOO_LARGE.format(documents=DOCUMENTS_MAX, characters=TEXT_MAX))]
    if len(text) > TEXT_MAX:
        return [], too_large
    documents: list[Obj] = []
    problems: list[tuple[int, str]] = []
    for before, piece in pieces(text):
        try:
            found = _objects("\n" * before + piece)  # so that a syntax error has its line in the file
        except ApiError as error:
            return [], [(before + 1, error.message)]
        documents += found
        if len(documents) > DOCUMENTS_MAX:
            return [], too_large
        problems += [(before + 1, message) for each in found for message in problems_of(each)]
    return documents, problems if documents else [(1, OTHER_OBJECT)]


def problems_of(document: Any) -> Iterator[str]:
    """Yield why a document cannot be started."""
    if not isinstance(document, dict) or not (is_chaos_mesh(document) or is_litmus(document)):
        yield OTHER_OBJECT
    elif errors := check(document):
        yield from errors
    elif is_paused(document):
        yield IS_PAUSED.format(name=PAUSE)


def _objects(piece: str) -> list[Any]:
    value = decode_body(piece.encode(errors="replace"), "application/yaml").value
    items = value.get("items") if isinstance(value, dict) else None
    return items if isinstance(items, list) else [value]
