"""The files of the program, as their imports order them."""

from graphlib import TopologicalSorter

import pytest
from grimp import build_graph

PACKAGES = ("core", "cluster_viz")


def imports(**options):
    graph = build_graph(*PACKAGES, cache_dir=None, **options)
    return {(one, other) for one in graph.modules for other in graph.find_modules_directly_imported_by(one)}


@pytest.fixture(scope="module")
def at_run_time():
    return imports(exclude_type_checking_imports=True)


def test_no_file_imports_itself_by_way_of_others(at_run_time):
    order = TopologicalSorter()
    for one, other in at_run_time:
        order.add(one, other)
    order.prepare()  # CycleError names the files of a cycle


def test_no_import_is_for_types_alone(at_run_time):
    """`if TYPE_CHECKING:` hides a cycle: two files that cannot be read apart."""
    assert imports() == at_run_time
