"""Builds ZIP archives of labs."""

import io
import zipfile
from collections.abc import Callable

CARD = """title: Mine
about: Of nothing.
minutes: 1
concepts: []
misconceptions: []
members: 1
workers: 0
"""
LESSON = """---
kind: explain
title: Hello
---
Text.
"""
SOUND = {"01-mine/lab.yaml": CARD, "01-mine/lesson.md": LESSON}


def packed(files: dict[str, str | bytes], change: Callable[[zipfile.ZipInfo], None] | None = None) -> io.BytesIO:
    """A zip with these files, each as `change` leaves it."""
    found = io.BytesIO()
    with zipfile.ZipFile(found, "w", zipfile.ZIP_DEFLATED) as made:
        for name, content in files.items():
            info = zipfile.ZipInfo(name)
            info.compress_type = zipfile.ZIP_DEFLATED
            if change:
                change(info)
            made.writestr(info, content)
    found.seek(0)
    return found
