"""Plays the story with the given name. Starting a thread or importing a part of the installed product fails."""

import asyncio
import sys
from importlib import import_module

from tests.support.seams.installed import INSTALLED_ONLY, LIBRARIES


def forbid_threads(event, arguments):
    assert not event.startswith("_thread.start"), "a second thread"


def create_database():
    from django.conf import settings
    from django.db import connection

    from core.models.schema import create_schema

    if not settings.EMPTY_DATABASE.exists():
        create_schema()
        settings.EMPTY_DATABASE.write_bytes(connection.connection.serialize())


sys.addaudithook(forbid_threads)
sys.modules.update(dict.fromkeys(LIBRARIES))
page, stories = (import_module(f"{__package__}.{name}") for name in ("page", "stories"))
create_database()
page.server.serve("", None, page.relay, page.receive)
story = page.server.loop.create_task(asyncio.wait_for(getattr(stories, sys.argv[1])(), 240))
while not story.done():
    page.relay(page.server.tick())
story.result()
loaded = [name for name in sys.modules if f"{name}.".startswith(INSTALLED_ONLY)]
assert not loaded, loaded
