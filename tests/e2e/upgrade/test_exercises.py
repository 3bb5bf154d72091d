"""The field `release` is a label: it refuses a newer file, and selects no behavior."""

import io
import re
import shutil

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse

from core.lib.releases import CURRENT_RELEASE
from core.teaching.authoring import uploads
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab
from tests.support.upgrade.clusters import FIXTURES

pytestmark = pytest.mark.django_db

OWN_SELECTOR = """
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  selector: {matchLabels: {app: once}}
  template:
    metadata: {labels: {app: once}}
    spec: {restartPolicy: Never, containers: [{name: once, image: busybox}]}
"""
WEBHOOK_DRILL = FIXTURES / "aea12f78-webhook-drill"
CARD = "title: Own\nabout: A lab.\nminutes: 5\nconcepts: []\nmembers: 1\nworkers: 1\n"
MISSPELLED = """
---
kind: act
title: Run
wants:
  - {say: A Pod runs., that: "objects.pods.exists(p, p.status.phaze == 'Running')"}
---
Run a Pod.
"""


def lab_files(text="Read this.", release="", objects=""):
    card = CARD + (f"release: {release}\n" if release else "") + f"---\n{objects}"
    return {"lab.yaml": card, "lesson.md": f"---\nkind: explain\ntitle: Read\n---\n{text}\n"}


def write_lab(folder, *arguments, **options):
    for name, text in lab_files(*arguments, **options).items():
        (folder / name).write_text(text)
    return folder


def copy_with_release(source, parent, release):
    folder = shutil.copytree(source, parent / source.name)
    card = re.sub(r"(?m)^release:.*\n", "", (folder / "lab.yaml").read_text())
    (folder / "lab.yaml").write_text(f"release: {release}\n{card}" if release else card)
    return folder


@pytest.fixture
def upload(client, settings, tmp_path):
    settings.DATA_DIR = tmp_path

    def post(files):
        archive = uploads.zipped({f"own/{name}": text.encode() for name, text in files.items()})
        return client.post(reverse("material"), {"labs": SimpleUploadedFile("own.zip", archive)}, follow=True)

    return post


@pytest.mark.parametrize("release", ["0.10.0", "9.0.0"])
@pytest.mark.parametrize("feature", ["", "new_field: 1", "ticket: []\nkind: new"])
def test_a_newer_release_is_the_only_error_and_names_both_numbers(tmp_path, release, feature):
    with pytest.raises(BadLab) as raised:
        read_lab(write_lab(tmp_path, release=f"{release}\n{feature}"))
    message = f"this file is for cluster-viz {release}, but you have {CURRENT_RELEASE}; upgrade cluster-viz"
    assert str(raised.value) == f"lab.yaml:7: {message}"


def test_the_release_is_no_part_of_the_edition(tmp_path):
    assert read_lab(copy_with_release(WEBHOOK_DRILL, tmp_path, "0.1.0")).edition == read_lab(WEBHOOK_DRILL).edition


@pytest.mark.parametrize("release", ["0.2.5", "0.1", "[0.1.0]", "''"])
def test_an_unknown_release_is_refused(tmp_path, release):
    with pytest.raises(BadLab, match=r"lab\.yaml:7: .*release"):
        read_lab(write_lab(tmp_path, release=release))


@pytest.mark.parametrize("release", ["", "0.1.0", CURRENT_RELEASE])
def test_every_upload_gets_the_same_checks(upload, release):
    refused = upload(lab_files(MISSPELLED, release, OWN_SELECTOR))
    assert refused.status_code == 400
    assert "phaze" in refused.text
    assert "the API server rejects this object" in refused.text


def test_lab_check_asks_for_no_release(tmp_path):
    remarks = io.StringIO()
    call_command("lab", "check", str(write_lab(tmp_path)), stdout=io.StringIO(), stderr=remarks)
    assert remarks.getvalue() == f"{tmp_path.name}: not played, because it has no solution.txt\n"
