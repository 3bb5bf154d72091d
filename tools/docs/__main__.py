"""`make docs`: regenerate the parts of the manual that come from the code."""

import os

import django

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_viz.settings")
django.setup()

from tools.docs.written import ROOT, WRITTEN  # noqa: E402 — the journal's words are those of the models

for path, write in WRITTEN.items():
    file = ROOT / path
    before = file.read_text() if file.exists() else ""
    after = write(before)
    if after != before:
        file.write_text(after)
        print(f"updated {path}")
