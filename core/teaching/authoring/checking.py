"""Finds all errors of a lab in one pass, for `lab check` and for uploads."""

from collections.abc import Iterator
from http import HTTPStatus
from pathlib import Path

from core.lib.kube.cluster_options import BadCluster
from core.lib.kube.errors import ApiError
from core.lib.kube.node_pools import addon_objects, is_pool
from core.lib.kube.objects import clone
from core.simulator.engine.creation.node_pools import first_pools
from core.teaching.authoring.check import check_of
from core.teaching.authoring.solution_file import SOLUTION, has_solution, read_solution
from core.teaching.authoring.static_checks import static_problems
from core.teaching.exercise_format.loading.loader import CARD, read_leniently
from core.teaching.exercise_format.loading.registry import CATALOGUE
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.exercise_format.worlds.server import Server
from core.teaching.parsing.fields import text_of
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.sections import split_card
from core.terminal.kubectl.manifest.documents import InvalidManifest, read
from core.terminal.kubectl.manifest.resources import requests_for


def check_lab(folder: Path, *, is_trusted: bool = False) -> tuple[Lab | None, list[BadLab]]:
    """Return the lab, as far as it can be read, and its errors. A trusted lab skips the checks that run something."""
    problems = Problems()
    lab = read_leniently(folder, problems)
    if lab is not None:
        problems += lab.translations.problems
    if lab is not None and lab.prepares:
        with problems.collecting():
            _check_solution(folder, lab)
    if lab is not None and not is_trusted:
        problems += static_problems(lab)
        if not check_of(lab).has_own_trial:
            problems += _rejections(folder, lab)
    return lab, problems.in_order()


def is_built_in(folder: Path) -> bool:
    """Return whether a lab is in the catalog, whose tests run the checks that a trusted lab skips."""
    return folder.resolve().parent == CATALOGUE.resolve()


def _check_solution(folder: Path, lab: Lab) -> None:
    if not has_solution(folder) or needs_server(read_solution(folder), lab.requires):
        raise BadLab(CARD, 1, f"'prepare' needs a {SOLUTION} that runs no program from 'requires'")


def _rejections(folder: Path, lab: Lab) -> Iterator[BadLab]:
    """Create the lab's objects in an API server that needs no database, and yield the errors of its validation."""
    _, manifest, first = split_card(text_of(folder / CARD))
    try:
        documents = read(manifest)
    except InvalidManifest:  # the loader has reported it
        return
    server = Server(lambda change: None)
    if lab.beginning.options.autoscale:
        server.execute(*requests_for([clone(addon_objects()[0])]))
    for document in documents:
        if not isinstance(document.obj.get("metadata"), dict):
            document.obj["metadata"] = {}
    for document, request in zip(documents, requests_for(each.obj for each in documents), strict=True):
        try:
            pools = first_pools(lab.beginning.options, lab.beginning.workers, [document.obj])
            server.execute(pools[-1] if is_pool(document.obj) else request)
        except BadCluster as error:
            yield BadLab(CARD, first + document.line - 1, str(error))
        except ApiError as error:
            if error.code == HTTPStatus.UNPROCESSABLE_ENTITY or is_pool(document.obj):  # others depend on the cluster
                yield BadLab(CARD, first + document.line - 1, f"the API server rejects this object: {error.message}")
