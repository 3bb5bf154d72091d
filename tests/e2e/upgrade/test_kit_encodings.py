"""Earlier releases stored a kit whose configuration was not in UTF-8."""

import json
import zlib
from importlib import import_module

import pytest
from django.apps import apps
from django.db import connection

from core.models import StoredKit
from core.terminal.kits.storage import load

pytestmark = [pytest.mark.quick, pytest.mark.django_db]

TEXTS = {
    "kit.toml": '[urls]\r\n"https://example.com/a.yaml" = "ä.yaml"\r\n[images]\r\ncart = "./images/cart.txt"\r\n',
    "image.shop.toml": "# Grüße\nports = [80]\n",
    "images/cart.txt": "ports = [81]\n",
    "ä.yaml": "a: ä\n",
}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"])
def test_the_kit_opens_under_its_digest(encoding):
    files = {path: f"\ufeff{text}".encode(encoding) for path, text in TEXTS.items()}
    sizes = {path: len(content) for path, content in files.items()}
    index = {"name": "course", "sizes": sizes, "executables": [], "left_out": [], "origin": ""}
    content = zlib.compress(b"".join([json.dumps(index).encode(), b"\n", *files.values()]))
    StoredKit.objects.create(pk="damaged", created=0, used=0, content=content[:-9])
    StoredKit.objects.create(pk=encoding, created=0, used=0, content=content)
    import_module("core.migrations.0095_kits_in_utf8").convert_kits(apps, connection.schema_editor())
    kit = load(encoding)
    assert kit.config.images == {"shop": TEXTS["image.shop.toml"], "cart": TEXTS["images/cart.txt"]}
    assert kit.files[kit.path_of("https://example.com/a.yaml")] == files["ä.yaml"]
