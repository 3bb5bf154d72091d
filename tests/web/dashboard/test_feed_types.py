"""The JSDoc types of the feed have the fields that the server sends."""

import re

import pytest

from core.web.dashboard.feed.snapshot import snapshot_then
from tests.support.machine import ROOT
from tests.support.web.dashboard.recorder import Recorder
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

TYPES = (ROOT / "static/js/model/feed-types.js").read_text()


def declared(name):
    """Return the required and the optional fields of a type."""
    block = TYPES.partition(f"@typedef {{object}} {name}\n")[2].partition("*/")[0]
    fields = re.findall(r"@property \{.*\} (\[?)(\w+)", block)
    required = {field for bracket, field in fields if not bracket}
    optional = {field for bracket, field in fields if bracket}
    return required, optional


def test_snapshots_have_the_declared_fields():
    world = World("typed", workers=1)
    world.run(30.0)
    required, optional = declared("Snapshot")
    assert set(Recorder(world).snapshot) == required
    assert set(snapshot_then(world.host.server, world.now - 5)) == required | optional


def test_batches_have_the_declared_fields():
    recorder = Recorder(World("typed", workers=1))
    recorder.run(1.0)
    recorder.kill_leader()
    required, optional = declared("Batch")
    assert recorder.batches
    for recorded in recorder.batches:
        fields = {*recorded["batch"], "n"}  # the broadcast numbers them
        assert required <= fields <= required | optional
