"""A machine with the clusters that a file of tests names in its fixture `stories`."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import requests
from django.core.management import call_command

from core.lib.instance.public import EMBED_ORIGINS
from core.models import Cluster
from core.simulator.engine.history.clusterfile import Header, write
from core.simulator.engine.lifecycle.checkpoint import take
from tests.support.machine import Machine
from tests.support.web.dashboard.pictures.states import Story, slug


@pytest.fixture(scope="module")
def files(
    stories: dict[str, Story], django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory
) -> dict[Story, Path]:
    """What each story left behind, as the file of a cluster that stands still. All are told before there is a browser, for
    beside its loop nobody may ask the database."""
    folder, told = tmp_path_factory.mktemp("stories"), {}
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)  # there are tables only where another file's tests want them
        for name, story in stories.items():
            if story not in told:
                world = story()
                Cluster.objects.filter(pk=world.cluster.pk).update(paused=True)
                told[story] = folder / f"{slug(name)}.cvz"
                told[story].write_bytes(write(take(world.cluster, now=world.now), Header(slug(name))))
                world.cluster.delete()
    return told


@pytest.fixture(scope="module")
def album_machine(files: dict[Story, Path]) -> Iterator[Machine]:
    """A machine that has these clusters."""
    with Machine("--no-demo", environment={EMBED_ORIGINS: "https://slides.example"}) as machine:
        for file in files.values():
            address = f"http://127.0.0.1:{machine.port}/api/clusters/{file.stem}/file"
            packed = {"Content-Type": "application/gzip"}
            requests.post(address, file.read_bytes(), headers=packed, timeout=120).raise_for_status()
        yield machine


@pytest.fixture(scope="module")
def album(album_machine: Machine) -> str:
    """The address of that machine."""
    return f"http://127.0.0.1:{album_machine.port}/"
