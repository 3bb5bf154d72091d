"""A class on a shared instance, with a browser for each staff member."""

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from core.teaching.authoring import uploads
from tests.support.hostile.packs import packed
from tests.support.teaching.classroom.assignments import Assigned

STAFF = {"role-grace": "owner", "role-colleague": "co-teacher", "role-assistant": "assistant", "is_private": "on"}


@pytest.fixture(autouse=True)
def shared(settings):
    settings.IS_SHARED = True
    yield
    uploads.remove("mine")


def login(name, *, teaches=True):
    browser = Client()
    browser.force_login(User.objects.create_user(name, is_staff=teaches, is_superuser=teaches))
    return browser


def staffed(activity="lab/why-three"):
    work, browsers = Assigned(activity), [login(name) for name in ("colleague", "assistant", "outsider")]
    work.teacher.post(f"{work.base}staff/", STAFF)
    work.open()
    return work, *browsers


def upload(browser, files):
    return browser.post("/own-labs/", {"labs": SimpleUploadedFile("mine.zip", packed(files).read())})
