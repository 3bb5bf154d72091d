"""Request body limits, through the dashboard's ASGI application."""

import base64
import errno
import json
import random
from itertools import repeat

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart

from cluster_viz import asgi
from core.lib.instance.usage import SharedCounts
from core.models import Cluster
from core.simulator.engine.history import forks
from core.teaching.applications.views.urls import UPLOAD
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.web.common import body_limits
from core.web.common.body_limits import MIB
from tests.support.hosting.asgi import request
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

TOKEN = "a" * 32
BROWSER = {"Cookie": f"csrftoken={TOKEN}", "X-CSRFToken": TOKEN}
FORM = BROWSER | {"Content-Type": "application/x-www-form-urlencoded"}
MULTIPART = BROWSER | {"Content-Type": MULTIPART_CONTENT}
GZIP = {"Content-Type": "application/gzip"}
CHUNK = bytes(MIB // 4)


def endless():
    return repeat(CHUNK, 4000)


def large_cluster_file():
    world = World("big", workers=0)
    for number in range(4):
        data = {"a": base64.b64encode(random.Random(number).randbytes(750_000)).decode()}
        metadata = {"name": f"c{number}", "namespace": "default"}
        world.create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data})
    return forks.pack(Cluster.objects.get())


@pytest.mark.soak
async def test_large_cluster_file_is_imported_by_the_api_and_the_home_page():
    file = await sync_to_async(large_cluster_file)()
    assert len(file) > 2.5 * MIB
    assert (await request("POST", "/api/clusters/one/file", GZIP, file)).status == 201
    form = encode_multipart(BOUNDARY, {"file": SimpleUploadedFile("two.cvz", file)})
    assert (await request("POST", "/open", MULTIPART, form, chunked=True)).headers["location"] == "/clusters/two/"


async def test_oversized_body_is_refused_unread_in_the_format_of_its_route():
    for path, headers, content_type, limit in (
        ("/api/clusters/a/file", GZIP, "application/json", "256 MiB"),
        ("/api/clusters", {}, "application/json", "1 MiB"),
        ("/editor/check", FORM, "application/json", "8 MiB"),
        ("/open", MULTIPART, "text/html", "256 MiB"),
        ("/own-labs/", MULTIPART, "text/html", "4 MiB"),
        ("/join/", FORM | {"Accept-Language": "de"}, "text/html", "Grenze liegt bei 1 MiB"),
        ("/no-such-page", FORM, "text/html", "1 MiB"),
        ("/clusters/a/do/apply", FORM | {"HX-Request": "true"}, "text/plain", "8 MiB"),
    ):
        response = await request("POST", path, headers, endless(), length=1000 * MIB)
        assert (response.status, response.bytes_read) == (413, 0), path
        assert response.headers["content-type"].startswith(content_type), path
        assert limit in response.text, path
    assert "8 MiB" in json.loads(response.headers["hx-trigger"])["said"]["message"]


async def test_limit_is_exact_and_ends_a_chunked_body():
    for size, status in ((MIB, 400), (MIB + 1, 413)):
        for chunked in (False, True):
            headers = {"Content-Type": "application/json"}
            assert (await request("POST", "/api/clusters", headers, b"x" * size, chunked=chunked)).status == status
    response = await request("POST", "/editor/check", FORM, endless(), chunked=True)
    assert (response.status, response.bytes_read) == (413, 8 * MIB + len(CHUNK))
    assert asgi.pages.reserved.total() == 0


def session_of_a_member():
    client = Client()
    client.force_login(User.objects.create_user("ada"))
    return {"Cookie": f"sessionid={client.cookies['sessionid'].value}; csrftoken={TOKEN}"}


async def test_only_visitors_who_may_use_a_route_get_its_limit(settings):
    settings.IS_SHARED = True
    member = await sync_to_async(session_of_a_member)()
    for path, headers, status, text in (
        ("/api/clusters/a/file", GZIP, 401, "log in"),
        ("/login/", FORM, 413, "16 KiB"),
        ("/own-labs/", MULTIPART | member, 403, "You do not have access"),
    ):
        response = await request("POST", path, headers, endless(), chunked=True)
        assert (response.status, response.bytes_read) == (status, len(CHUNK)), path
        assert text in response.text
    response = await request("POST", "/api/clusters/a/file", BROWSER | GZIP | member, bytes(3 * MIB))
    assert (response.status, response.bytes_read) == (400, 3 * MIB)


def session_in_two_classes():
    client, names = Client(), []
    for _ in range(2):
        code = roster.open_class(lab_named("why-three")).code
        client.get("/join/")
        names.append(client.post("/join/", {"code": code, "name": "Ada"}).url.split("/")[2])
    return {"Cookie": f"sessionid={client.cookies['sessionid'].value}; csrftoken={TOKEN}"}, names


async def test_student_gets_the_editors_limit_in_each_class(settings):
    settings.IS_SHARED = True
    session, names = await sync_to_async(session_in_two_classes)()
    for name in names:
        response = await request("POST", f"/clusters/{name}/do/apply", FORM | session, endless(), length=9 * MIB)
        assert (response.status, "8 MiB" in response.text) == (413, True)


async def test_uploads_share_one_budget(monkeypatch):
    monkeypatch.setattr(asgi.pages, "reserved", SharedCounts("bodies"))
    asgi.pages.reserved.add(None, body_limits.UPLOADS_MAX - MIB)
    assert (await request("POST", "/api/clusters/a/file", GZIP, bytes(2 * MIB))).status == 503
    assert (await request("POST", "/api/clusters/a/file", GZIP, bytes(MIB))).status == 400


@pytest.mark.parametrize(
    "step", ["tempfile.SpooledTemporaryFile.rollover", "django.core.files.temp.NamedTemporaryFile"]
)
async def test_full_disk_is_reported(monkeypatch, step):
    def full(*args, **kwargs):
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(step, full)
    form = encode_multipart(BOUNDARY, {"file": SimpleUploadedFile("a.cvz", bytes(UPLOAD.in_memory))})
    response = await request("POST", "/open", MULTIPART, form)
    assert (response.status, "no disk space" in response.text) == (507, True)


@pytest.mark.parametrize("path", ["/open", "/resilience/start"])
async def test_manifests_reach_no_temporary_file(monkeypatch, path):
    written = []
    monkeypatch.setattr("tempfile.SpooledTemporaryFile.rollover", written.append)
    monkeypatch.setattr("django.core.files.temp.NamedTemporaryFile", lambda **options: written.append(options))
    form = encode_multipart(BOUNDARY, {"files": SimpleUploadedFile("a.yaml", bytes(3 * MIB)), "paths": ""})
    response = await request("POST", path, MULTIPART, form)
    assert (response.status in (302, 400), written) == (True, [])


async def test_limits_of_forms_are_named():
    response = await request("POST", "/join/", FORM, b"a=&" * 1001)
    assert (response.status, "at most 1000 fields" in response.text) == (413, True)
    response = await request("POST", "/open", FORM, b"a" * 9 * MIB)
    assert (response.status, "8 MiB" in response.text) == (413, True)
