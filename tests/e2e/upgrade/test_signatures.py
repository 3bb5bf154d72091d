"""Salts and Celery task names look like module paths, but a move must not change them."""

import re

import pytest

from core.simulator.processes.celery_app import app
from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

SOURCE = "".join(path.read_text() for path in (ROOT / "core").rglob("*.py"))


def test_the_released_salts_are_unchanged():
    assert set(re.findall(r'^SALT = "(.+)"', SOURCE, re.MULTILINE)) >= {
        "core.campus.lti",
        "core.classroom.courses",
        "core.classroom.runs",
        "core.classroom.sessions",
        "core.dashboard.people.links",
        "core.labs.handing",
        "core.labs.parsing.pictures",
    }


def test_no_salt_depends_on_the_path_of_its_module():
    assert re.findall(r"(?:salt=|SALT = |salted_hmac\()\W*f?\W*__\w+__", SOURCE) == []


def test_a_worker_knows_the_tasks_that_a_release_has_queued():
    app.loader.import_default_modules()
    released = {f"core.processes.tasks.{name}" for name in ("drive_queue", "sweep")}
    assert set(app.tasks) >= released | {"core.campus.tasks.send_scores"}
