"""Stores the configuration of each kit in UTF-8, because a kit is parsed each time that it is loaded.

A kit keeps its digest, which classes, clusters and home directories refer to. Its other files keep their bytes.
"""

import codecs
import json
import posixpath
import tomllib
import zlib
from contextlib import suppress
from fnmatch import fnmatchcase
from io import BytesIO
from typing import Any

from django.db import migrations

CONFIG = "kit.toml"
MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE, codecs.BOM_UTF32_BE)  # the mark of UTF-32 LE starts like the first


def in_utf8(content: bytes) -> bytes:
    return content.decode(json.detect_encoding(content)).encode() if content.startswith(MARKS) else content


def configuration_paths(files: dict[str, bytes]) -> set[str]:
    text = in_utf8(files.get(CONFIG, b"")).decode().replace("\ufeff", "")
    images = tomllib.loads(text.replace("\r\n", "\n").replace("\r", "\n")).get("images", {})
    listed = {posixpath.normpath(path.replace("\\", "/")) for path in images.values() if isinstance(path, str)}
    in_root = {path for path in files if "/" not in path and fnmatchcase(path, "image.*.toml")}
    return {CONFIG, *listed, *in_root} & files.keys()


def converted(stored: bytes) -> bytes | None:
    """Return the new content of a row, or None if it needs no change."""
    packed = BytesIO(zlib.decompress(stored))
    index = json.loads(packed.readline())
    files = {path: packed.read(size) for path, size in index["sizes"].items()}
    changed = {path: in_utf8(files[path]) for path in configuration_paths(files) if files[path].startswith(MARKS)}
    if not changed:
        return None
    files |= changed
    index["sizes"] = {path: len(content) for path, content in files.items()}
    return zlib.compress(b"".join([json.dumps(index).encode(), b"\n", *files.values()]), 3)


def convert_kits(apps: Any, editor: Any) -> None:
    kits = apps.get_model("core", "StoredKit").objects.using(editor.connection.alias)
    for digest in list(kits.values_list("pk", flat=True)):
        with suppress(zlib.error, ValueError):  # a damaged kit must not stop the upgrade
            if content := converted(kits.get(pk=digest).content):
                kits.filter(pk=digest).update(content=content)


class Migration(migrations.Migration):
    dependencies = [
        ("core", "0094_one_worker_role"),
    ]

    operations = [
        migrations.RunPython(convert_kits, migrations.RunPython.noop),
    ]
