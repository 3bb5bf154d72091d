"""An upload and `lab check` name each file that looks like a part of a lab, but is not read."""

import io

import pytest
from django.core.management import call_command

from tests.support.hostile.packs import SOUND
from tests.support.teaching.classroom.staff import login, shared, upload

__all__ = ["shared"]

pytestmark = pytest.mark.django_db(transaction=True)

LAB = next(iter(SOUND)).partition("/")[0]
READ = f"{LAB}/image.cart.toml"
UNREAD = [f"{LAB}/{name}" for name in ("image.shop.toml.txt", "images/image.shop.toml", "scripts.txt.txt")]


def test_an_upload_names_them():
    browser, unread = login("grace"), [*UNREAD, "image.db.toml", "second/lab.yaml.txt"]
    response = upload(browser, SOUND | dict.fromkeys([READ, *unread], "ports = [80]"))
    page = browser.get(response.url).text
    assert [path for path in (READ, *SOUND, *unread) if path in page] == unread


def test_lab_check_names_them(tmp_path):
    output, unread = io.StringIO(), [*UNREAD, f"{LAB}/Image.db.toml", f"{LAB}/image.toml"]
    for path, text in (SOUND | dict.fromkeys([READ, *unread], "ports = [80]")).items():
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text)
    call_command("lab", "check", str(tmp_path / LAB), stderr=output)
    assert [path for path in (READ, *SOUND, *unread) if path in output.getvalue()] == unread
