"""Fixtures for a running, registered learning platform."""

from io import StringIO

import pytest
from django.core.management import call_command
from django.test import Client

from core.teaching.campus import id_tokens, registration
from tests.support.teaching.campus.course_total import shared_key
from tests.support.teaching.campus.platform import Platform, running_platform


def manage(*arguments):
    """Run a command, and return its output."""
    output = StringIO()
    call_command(*arguments, stdout=output)
    return output.getvalue()


@pytest.fixture
def mode():
    return Platform


@pytest.fixture
def platform(mode, monkeypatch):
    monkeypatch.setattr(registration, "_new_key", shared_key)
    id_tokens._key_client.cache_clear()  # an earlier platform may have had the same port
    with running_platform("http://testserver", mode) as started:
        call_command(*started.registration)
        started.tool_keys = Client().get("/campus/lti/keys").json()
        started.lti.tool_jwt.keyset_url = f"{started.url}/tool-keys"
        started.configure(manage)
        yield started
