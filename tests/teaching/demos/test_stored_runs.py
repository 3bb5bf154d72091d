"""Runs of a demo whose script has changed since they began."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection

from core.models import ArchivedRun, Cluster, DemoRun
from core.teaching.demos.kind import DemoRules
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import DemoScene, Script, read_script
from core.teaching.demos.script_registry import script_named
from core.teaching.scripts.cluster_driver import ClusterDriver
from tests.support.upgrade.clusters import FIXTURES

pytestmark = pytest.mark.django_db


def migrate():
    import_module("core.migrations.0068_demo_editions").mark_runs(apps, SimpleNamespace(connection=connection))


@pytest.fixture
def url(client):
    return client.post("/scripts/prevote/").url


@pytest.mark.parametrize(
    ("act", "started", "status"), [(4, "123", "passed"), (2, "1234", "passed"), (3, "123", "started")]
)
def test_upgrade_keeps_the_status(url, act, started, status):
    DemoRun.objects.update(edition="", act=act, acts={scene: {} for scene in started})
    ArchivedRun.archive(Cluster.objects.get().pk, 0)
    migrate()
    assert [DemoRules().status_of(model.objects.get().as_run()) for model in (DemoRun, ArchivedRun)] == [status] * 2


def test_completed_demo_stays_completed_when_it_gets_more_scenes(url):
    row, scenes = DemoRun.objects.get(), (DemoScene((), "One."), DemoScene((), "Two."))
    shorter = Script("prevote", "", "", script_named("prevote").beginning, scenes)
    Playback(row, shorter, ClusterDriver(row.cluster)).go_on(0)
    assert DemoRules().status_of(DemoRun.objects.get().as_run()) == "passed"


def test_run_of_an_earlier_script_offers_a_new_start(client, url):
    assert "Start the new version" not in client.get(url).text
    DemoRun.objects.update(edition="", act=2)
    migrate()
    assert "Start the new version" in client.get(url).text
    assert client.post("/clusters/prevote/showing/do/finish", {"act": 2}).status_code == 409
    assert DemoRun.objects.get().act == 2


def test_polling_keeps_the_detailed_journal_on(client, url):
    Cluster.objects.update(watched_until=0)
    client.post("/clusters/prevote/showing/do/follow", {"act": 0})
    assert Cluster.objects.get().watched_until > 0


def test_upgrade_does_not_complete_a_demo_that_became_shorter(url):
    DemoRun.objects.update(script="quorum", edition="", act=11, acts={str(scene): {} for scene in range(12)})
    ArchivedRun.archive(Cluster.objects.get().pk, 0)
    migrate()
    assert {DemoRules().status_of(model.objects.get().as_run()) for model in (DemoRun, ArchivedRun)} == {"started"}


def test_edition_of_a_script_is_the_one_that_earlier_runs_have_stored():
    assert read_script(FIXTURES / "209844bf-demo.txt").edition == "aa6864e4b0afa2f6"
