"""Only an instructor can fetch the solution of a lab."""

import gzip
import io
import zipfile

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.models import Assignment, Cluster
from core.teaching.authoring.uploads import install, remove
from core.teaching.exercise_format.loading.registry import lab_named, uploads_folder
from core.teaching.parsing.pictures import BadPicture, Picture
from tests.support.hostile.packs import SOUND, packed

pytestmark = pytest.mark.django_db(transaction=True)

SECRET = "only-in-the-solution"
ZIP = "/own-labs/pack.zip"


@pytest.fixture
def folder(settings):
    settings.IS_SHARED = True
    install(packed(SOUND | {"01-mine/solution.txt": f"# {SECRET}\n> next\n"}), "pack.zip")
    yield uploads_folder() / "pack" / "01-mine"
    remove("pack")


def test_only_an_instructor_gets_the_solution(client, folder):
    client.force_login(User.objects.create_user("instructor", is_staff=True))
    with zipfile.ZipFile(io.BytesIO(client.get(ZIP).content)) as archive:
        assert SECRET in archive.read("01-mine/solution.txt").decode()

    client.post("/class/", {"lab": lab_named("mine").name})
    student, account = Client(), Client()
    student.post("/join/", {"code": Assignment.objects.get().code, "name": "Student"})
    account.force_login(User.objects.create_user("learner"))
    assert [each.get(ZIP).status_code for each in (student, account, Client())] == [403, 403, 302]

    cluster = f"/clusters/{Cluster.objects.get().name}"
    for path in ("lab/", "lab/step", "lab/hand-in", "file"):
        response = student.get(f"{cluster}/{path}")
        assert response.status_code == 200, path
        content = response.getvalue()
        assert SECRET.encode() not in (gzip.decompress(content) if content.startswith(b"\x1f\x8b") else content), path
    for path in ("solution.txt", "pictures/solution.txt", f"pictures/{Picture(folder, 'solution.txt').key}"):
        assert student.get(f"{cluster}/lab/{path}").status_code in (403, 404), path


def test_a_lesson_cannot_show_the_solution_as_a_picture(folder):
    with pytest.raises(BadPicture, match="extensions"):
        Picture(folder, "solution.txt").read()
