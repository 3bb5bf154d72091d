"""Viewers share a document until one of its inputs changes, and never get that of another kind of viewer."""

from dataclasses import replace
from unittest.mock import Mock, patch

import orjson
import pytest

from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.lib.language import speaking
from core.web.common.access.rights import Permission
from core.web.dashboard.application import cache
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.inspect.panel_access import as_seen
from tests.support.analysis.references.generator import application, edited
from tests.support.traffic.clusters import add_client, kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db
QUERY = Query(["object/configmaps/default/settings", "pod/default/*"])


@pytest.mark.soak
def test_an_idle_cluster_builds_no_document_and_reads_no_node():
    world = World(members=1, workers=1)
    kubectl(world, "run web --image=nginx:1.27 --port=80 --expose")
    world.run(20)
    first, read = cache.document_json(view_of(world), QUERY), Mock(return_value={})
    world.run(20)
    assert cache.document_json(replace(view_of(world), listener_rows=read), QUERY) is first
    read.assert_not_called()


def test_a_cached_document_follows_files_and_failed_lookups():
    world = application()
    world.patch("configmaps", "default", "settings", {"data": {"GREETING": "bonjour"}})
    kubectl(world, "taint nodes --all team-")
    add_client(world, "typo", "http://wbe")
    for _ in range(20):
        view = view_of(world)
        with patch("core.analysis.references.table._results", {}):
            expected = orjson.dumps(document_of(view, QUERY))
        assert cache.document_json(view, QUERY) == expected
        world.run(5)


def test_each_kind_of_viewer_gets_its_own_document():
    view = view_of(edited())
    exercises = [replace(view, hidden={key: "hidden"}) for key in (CAUSES, EXPLANATIONS)]
    for each in (view, as_seen(view, frozenset({Permission.LOOK})), *exercises):
        for language in ("en", "de"):
            with speaking(language):
                assert cache.document_json(each, QUERY) == orjson.dumps(document_of(each, QUERY))


@pytest.mark.soak
def test_an_event_that_no_mark_reads_builds_no_document():
    world = World(members=1, workers=1)
    first = cache.document_json(view_of(world), QUERY)
    about = {"kind": "Pod", "name": "web", "namespace": "default"}
    world.create("events", {"metadata": {"name": "note", "namespace": "default"}, "involvedObject": about})
    assert cache.document_json(view_of(world), QUERY) is first
